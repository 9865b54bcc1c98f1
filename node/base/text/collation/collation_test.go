package collation

import (
	"bytes"
	"strings"
	"testing"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"
)

// characters returns ASCII's printable characters, and every Vietnamese letter with every tone in both cases.
func characters() (all []string) {
	for r := ' '; r <= '~'; r++ {
		all = append(all, string(r))
	}
	for _, vowel := range "aăâeêioôơuưy" {
		for _, tone := range []string{"", "\u0300", "\u0309", "\u0303", "\u0301", "\u0323"} {
			letter := norm.NFC.String(string(vowel) + tone)
			all = append(all, letter, strings.ToUpper(letter))
		}
	}
	return append(all, "đ", "Đ", "ƀ", "Ƀ", "č", "\t", "\n")
}

func TestEveryPairOfCharactersSortsAsInCLDR(t *testing.T) {
	cldr := collate.New(language.Vietnamese)
	for _, a := range characters() {
		for _, b := range characters() {
			if got, want := bytes.Compare(Key(a), Key(b)), cldr.CompareString(a, b); got != want {
				t.Errorf("%q and %q compare as %d, want %d", a, b, got, want)
			}
		}
	}
}

func TestTextsSortAsInCLDR(t *testing.T) {
	cldr := collate.New(language.Vietnamese)
	rapid.Check(t, func(t *rapid.T) {
		// With few characters, many texts differ only in their tones or their case.
		few := rapid.SampledFrom([][]string{{"a", "á", "à", "A", "Á"}, {"ộ", "ô", "Ồ", "ọ", "n"}, characters()})
		text := rapid.SliceOfN(rapid.SampledFrom(few.Draw(t, "characters")), 0, 5)
		for range 30 {
			a, b := strings.Join(text.Draw(t, "a"), ""), strings.Join(text.Draw(t, "b"), "")
			if got, want := bytes.Compare(Key(a), Key(b)), cldr.CompareString(a, b); got != want {
				t.Fatalf("%q and %q compare as %d, want %d", a, b, got, want)
			}
		}
	})
}

func TestNumericKeysCompareNumbers(t *testing.T) {
	ascending := []string{"-", "0", "1", "01", "1a", "2", "9", "10", "99999999999999999999", "a", "G09.2", "G9.20", "G10"}
	for i := 1; i < len(ascending); i++ {
		if bytes.Compare(NumericKey(ascending[i-1]), NumericKey(ascending[i])) >= 0 {
			t.Errorf("%q doesn't sort before %q", ascending[i-1], ascending[i])
		}
	}
}

func TestNoKeyIsTheBeginningOfAnother(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.String().Draw(t, "text") + string(rapid.SliceOf(rapid.Byte()).Draw(t, "bytes"))
		for _, key := range [][]byte{Key(text), NumericKey(text)} {
			if bytes.Count(key, []byte{0}) != 3 || key[len(key)-1] != 0 {
				t.Fatalf("the key %x doesn't consist of three levels", key)
			}
		}
	})
}

func TestSpellingsOfOneTextShareAKey(t *testing.T) {
	want := Key("Nguyễn Thị Lộc")
	for _, text := range []string{norm.NFD.String("Nguyễn Thị Lộc"), "Nguyễn\u200b Thị Lộc\x00"} {
		if !bytes.Equal(Key(text), want) {
			t.Errorf("%q has another key", text)
		}
	}
	if prefix := WithoutCase(Key("nguyễn thị LỘC")); !bytes.HasPrefix(want, prefix) {
		t.Error("the letter case counts")
	} else if bytes.HasPrefix(Key("Nguyễn Thị Lốc"), prefix) {
		t.Error("the tone doesn't count")
	}
}

func BenchmarkKey(b *testing.B) {
	const name = "Nguyễn Thị Minh Ánh"
	b.Run("here", func(b *testing.B) {
		for b.Loop() {
			Key(name)
		}
		b.ReportMetric(float64(len(Key(name))), "B/key")
	})
	b.Run("x/text", func(b *testing.B) {
		cldr, buffer := collate.New(language.Vietnamese), &collate.Buffer{}
		for b.Loop() {
			buffer.Reset()
			cldr.KeyFromString(buffer, name)
		}
		b.ReportMetric(float64(len(cldr.KeyFromString(buffer, name))), "B/key")
	})
}
