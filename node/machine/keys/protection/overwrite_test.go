//go:build unix

package protection

import (
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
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

// A version that no step reports isn't overwritten, and leaves the old key in the disk's free blocks.
func TestConversionReportsEveryVersionOfTheKeyFile(t *testing.T) {
	const revisionOffset = 25 // in a block of the key file
	n := &recovery.Node{}
	n.Dir, n.Now = t.TempDir(), testkit.Now
	n.Ring = testkit.Must(keyring.Create(n.Dir, keyring.BesideSecret(), "", rand.Reader))
	var revisions []int
	n.OnRotation = func(string) {
		file := testkit.Must(os.ReadFile(filepath.Join(n.Dir, keyring.FileName)))
		revisions = append(revisions, int(file[revisionOffset]))
	}
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	testkit.Check(t, addSlots(n, Conversion{Sheet: sheet, Shared: true, Password: "một mật khẩu dài", Stamp: "1"}))
	testkit.Equal(t, "reported revisions", revisions, []int{2, 3, 4})
}

// A later attempt can't reach the versions that are replaced here, and they have the same key in the clear.
func TestUndoingAConversionOverwritesTheReplacedKeyFile(t *testing.T) {
	dir := t.TempDir()
	ring := testkit.Must(keyring.Create(dir, keyring.BesideSecret(), "", rand.Reader))
	testkit.Check(t, os.WriteFile(filepath.Join(dir, fileMarker), fingerprint(ring), 0o600))
	testkit.Must(ring.Add(testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader)))), ""))
	freed := testkit.Must(os.Open(filepath.Join(dir, keyring.FileName)))
	defer freed.Close()
	testkit.Check(t, Settle(dir, ring))
	testkit.Equal(t, "it is overwritten", bytes.Equal(testkit.Must(io.ReadAll(freed)), make([]byte, 2*512)), true)
	testkit.Equal(t, "the slots that are left", len(testkit.Must(keyring.Read(dir)).Slots), 1)
}
