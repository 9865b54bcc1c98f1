//go:build unix

package founding

import (
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/store/keyring"
)

func TestTheKeyOfAnEarlierAttemptIsOverwritten(t *testing.T) {
	dir := t.TempDir()
	if err := Begin(dir); err != nil {
		t.Fatal(err)
	}
	if _, err := keyring.Create(dir, keyring.BesideSecret(), "", rand.Reader); err != nil {
		t.Fatal(err)
	}
	var freed []*os.File // They stand for the disk's free blocks.
	for _, name := range []string{keyring.FileName, keyring.CopyName} {
		f, err := os.Open(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		freed = append(freed, f)
	}
	if err := Create(dir, func() error { return nil }); err != nil {
		t.Fatal(err)
	}
	for _, f := range freed {
		if left, err := io.ReadAll(f); err != nil || !bytes.Equal(left, make([]byte, 512)) {
			t.Errorf("the removed file %s holds %x, %v", f.Name(), left, err)
		}
	}
}
