package slipcode

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestParseForgivesHowACodeIsTyped(t *testing.T) {
	const random = "012568VK7QM4XPC"
	code := Code(random + string(checkOf(random)))
	for _, typed := range []string{
		code.String(), strings.ToLower(string(code)), " " + strings.ReplaceAll(code.String(), "-", " – "),
		"olzs gbu" + string(code[7:]), "DI" + string(code[2:]),
		code.Link("https://tracuu.example.org/a") + "&lang=en", strings.ToUpper(code.Link("https://example.org")),
	} {
		if got, err := Parse(typed); got != code {
			t.Errorf("%q is read as %q, %v", typed, got, err)
		}
	}
	for typed, want := range map[string]error{
		"": ErrLength, "BL-261223-1007": ErrLength, string(code[1:]): ErrLength, string(code) + "0": ErrLength,
		"A" + string(code[1:]): ErrMistyped, "Đ" + string(code[1:]): ErrMistyped,
	} {
		if _, err := Parse(typed); !errors.Is(err, want) {
			t.Errorf("%q: got %v, want %v", typed, err, want)
		}
	}
}

func TestEveryWrongCharacterAndEverySwapIsNoticed(t *testing.T) {
	random := rand.NewChaCha8([32]byte{1})
	for range 50 {
		code, err := New(random)
		testkit.Check(t, err)
		check := func(typed []byte) {
			if _, err := Parse(string(typed)); (err == nil) != (Code(typed) == code) {
				t.Fatalf("%s, typed as %s: %v", code, typed, err)
			}
		}
		for i := range length {
			for _, other := range []byte(alphabet) {
				typed := []byte(code)
				typed[i] = other
				check(typed)
			}
			for j := range i {
				typed := []byte(code)
				typed[i], typed[j] = typed[j], typed[i]
				check(typed)
			}
		}
	}
}

func TestEveryCharacterIsEquallyLikely(t *testing.T) {
	var everyByte strings.Builder // as often as a code has random characters, so that none is left over
	for i := range 256 * (length - 1) {
		everyByte.WriteByte(byte(i))
	}
	source, counts := strings.NewReader(everyByte.String()), map[rune]int{}
	for code, err := New(source); err == nil; code, err = New(source) {
		for _, character := range code[:length-1] {
			counts[character]++
		}
	}
	for _, character := range alphabet {
		if want := 256 / len(alphabet) * (length - 1); counts[character] != want {
			t.Errorf("%c was drawn %d times, want %d", character, counts[character], want)
		}
	}
}
