package join

import (
	"bytes"
	"crypto/rand"
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/sync/identity"
)

func TestCheckedCodeNoticesEveryWrongLetterAndSwap(t *testing.T) {
	text, err := NewCheckedCode(rand.Reader)
	if _, parsing := ParseCheckedCode(strings.ToLower(text)); err != nil || parsing != nil {
		t.Fatal(err, parsing)
	}
	code := strings.ReplaceAll(text, "-", "")
	refuses := func(typed []byte) {
		if _, err := ParseCheckedCode(string(typed)); string(typed) != code && !errors.Is(err, ErrMistyped) {
			t.Errorf("%s is taken for %s", typed, code)
		}
	}
	for i := range len(code) {
		for _, letter := range []byte(letters) {
			typed := []byte(code)
			typed[i] = letter
			refuses(typed)
		}
		for j := range i {
			typed := []byte(code)
			typed[i], typed[j] = typed[j], typed[i]
			refuses(typed)
		}
	}
	refuses([]byte(code[:Short]))
}

func TestAccessInAnAnswerIsReadableOnlyByItsMachine(t *testing.T) {
	machine, err := identity.NewAgreementKey(rand.Reader)
	finder, other := identity.NewAgreementKey(rand.Reader)
	access := Access{SheetKey: [32]byte{7}, SheetDay: "2026-12-27", Credentials: []byte("salts and public keys")}
	answer := MachineAnswer{Others: [][]byte{[]byte("certificate")}}
	if err := errors.Join(err, other, answer.AddAccess(access, machine.PublicKey())); err != nil {
		t.Fatal(err)
	}
	if _, err := answer.TakeAccess(finder); err == nil || bytes.Contains(answer.Others[1], access.Credentials) {
		t.Error("whoever finds the answer can read the credentials")
	}
	got, err := answer.TakeAccess(machine)
	if err != nil || got.SheetKey != access.SheetKey || !bytes.Equal(got.Credentials, access.Credentials) {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := new(MachineAnswer).TakeAccess(machine); err == nil || len(answer.Others) != 1 {
		t.Errorf("an empty answer: %v; %d certificates are left", err, len(answer.Others))
	}
}
