package join

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestNewCodesHaveNoLetterThatAnInputMethodChanges(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for range 200 {
		short, errShort := NewCode(random, Short, func([4]byte) bool { return false })
		checked, errChecked := NewCheckedCode(random)
		_, errRead := ParseCheckedCode(strings.ToLower(checked))
		err := errors.Join(errShort, errChecked, errRead)
		if err != nil || strings.ContainsAny(short+checked, "ADEUWY") {
			t.Fatalf("the codes %s and %s: %v", short, checked, err)
		}
	}
	if _, err := ParseCode("ADEU-WY23"); err != nil {
		t.Errorf("a code that was printed earlier: %v", err)
	}
}
