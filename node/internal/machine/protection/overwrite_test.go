//go:build unix

package protection

import (
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/store/keyring"
)

func TestReplacedKeyFileIsOverwrittenAndTheCurrentOneIsNot(t *testing.T) {
	files := keyFiles{dir: t.TempDir()}
	ring, err := keyring.Create(files.dir, keyring.BesideSecret(), "", rand.Reader)
	testkit.Check(t, err)
	freed, err := os.Open(filepath.Join(files.dir, keyring.FileName)) // It stands for the disk's free blocks.
	testkit.Check(t, err)
	defer freed.Close()
	files.hold()
	if _, err := ring.Add(keyring.BesideSecret(), ""); err != nil {
		t.Fatal(err)
	}
	files.hold()
	testkit.Check(t, files.overwrite())
	if left, err := io.ReadAll(freed); err != nil || !bytes.Equal(left, make([]byte, 512)) {
		t.Errorf("the replaced file holds %x, %v", left, err)
	}
	if slots, err := keyring.Read(files.dir); err != nil || slots.Damaged || len(slots.Slots) != 2 {
		t.Errorf("the current file has %+v, %v", slots, err)
	}
}
