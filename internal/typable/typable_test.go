package typable

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
)

const crockford = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

func TestEveryTypableSymbolIsEquallyLikely(t *testing.T) {
	var everyByte []byte
	for b := range 256 {
		everyByte = append(everyByte, byte(255-b))
	}
	code, err := Draw(bytes.NewReader(everyByte), crockford, 27*9)
	if err != nil {
		t.Fatal(err)
	}
	for _, symbol := range "0123456789BCFGHJKMNPQRSTVXZ" {
		if n := strings.Count(code, string(symbol)); n != 9 {
			t.Errorf("%c was drawn %d times, want 9", symbol, n)
		}
	}
}

func TestCodesThatAnInputMethodChangesAreNotTypable(t *testing.T) {
	for _, code := range []string{"EF77", "AS23", "DD23", "D923", "W234", "Y123", "U723", "OO23", "IX23"} {
		if Is(code) {
			t.Errorf("%s counts as typable", code)
		}
	}
}

func TestDrawFailsWithoutRandomness(t *testing.T) {
	if _, err := Draw(strings.NewReader("ab"), crockford, 3); !errors.Is(err, io.EOF) {
		t.Errorf("got %v", err)
	}
}
