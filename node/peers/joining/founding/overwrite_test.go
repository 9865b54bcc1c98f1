//go:build unix

package founding

import (
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheKeyOfAnEarlierAttemptIsOverwritten(t *testing.T) {
	dir := t.TempDir()
	testkit.Check(t, Begin(dir))
	if _, err := keyring.Create(dir, keyring.BesideSecret(), "", rand.Reader); err != nil {
		t.Fatal(err)
	}
	var freed []*os.File // They stand for the disk's free blocks.
	for _, name := range []string{keyring.FileName, keyring.CopyName} {
		f, err := os.Open(filepath.Join(dir, name))
		testkit.Check(t, err)
		defer f.Close()
		freed = append(freed, f)
	}
	testkit.Check(t, Create(dir, func() error { return nil }))
	for _, f := range freed {
		if left, err := io.ReadAll(f); err != nil || !bytes.Equal(left, make([]byte, 512)) {
			t.Errorf("the removed file %s holds %x, %v", f.Name(), left, err)
		}
	}
}
