package store

import (
	"os"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// `make 32-bit` runs this: an amd64 machine runs programs of 32 bits, too.
func TestNoStoreIsOpenedWith32Bits(t *testing.T) {
	dir := t.TempDir()
	_, opened := Open(dir, testOptions())
	_, older := OpenAs(dir, testOptions(), 1)
	_, salvaged := Salvage(t.Context(), dir, testOptions())
	for _, err := range []error{opened, older, salvaged} {
		if node.CodeOf(err) != node.Unavailable {
			t.Errorf("error %v; want a refusal", err)
		}
	}
	if made, err := os.ReadDir(dir); err != nil || len(made) > 0 {
		t.Errorf("%d files were made, %v", len(made), err)
	}
}
