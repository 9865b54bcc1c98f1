package boxkey

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// newBox returns a box that only its recovery sheet opens, and that has neither a TPM nor a drive.
func newBox(t *testing.T) (b Box, sheet keyring.Secret) {
	b = Box{Dir: t.TempDir(), TPM: filepath.Join(t.TempDir(), "none"), Drives: drives(), Rand: rand.Reader}
	code, err := keyring.NewSheet(rand.Reader)
	testkit.Check(t, err)
	sheet, err = keyring.SheetSecret(code)
	testkit.Check(t, err)
	_, err = keyring.Create(b.Dir, sheet, "2026-12-26", rand.Reader)
	testkit.Check(t, err)
	return b, sheet
}

func drives(paths ...string) func() []string { return func() []string { return paths } }

// give opens the box with its sheet, and adds the key that store makes.
func give(t *testing.T, b Box, sheet keyring.Secret, store func() (Key, error)) {
	t.Helper()
	key, err := store()
	testkit.Check(t, err)
	ring, err := keyring.Open(b.Dir, rand.Reader, sheet)
	testkit.Check(t, err)
	testkit.Check(t, key.AddTo(ring))
}

func startsAlone(b Box) bool {
	secrets, _ := b.Secrets()
	_, err := keyring.Open(b.Dir, rand.Reader, secrets...)
	return err == nil
}

func item(t *testing.T, b Box) protection.ChecklistItem {
	t.Helper()
	items, err := b.Checklist(true)
	if err != nil || len(items) != 1 {
		t.Fatalf("the checklist has %+v, %v", items, err)
	}
	return items[0]
}

func TestDriveOpensTheBoxUntilAnotherReplacesIt(t *testing.T) {
	b, sheet := newBox(t)
	if startsAlone(b) || item(t, b).Done {
		t.Fatal("a box without a key starts, or its checklist is content")
	}
	first, second := t.TempDir(), t.TempDir()
	for _, drive := range []string{first, second} {
		b.Drives = drives(drive)
		give(t, b, sheet, func() (Key, error) { return b.WriteToDrive(drive) })
		if !startsAlone(b) || !item(t, b).Done {
			t.Error("the box doesn't start with its drive")
		}
	}
	for name, plugged := range map[string]func() []string{"no drive": drives(), "the replaced drive": drives(first)} {
		if b.Drives = plugged; startsAlone(b) {
			t.Errorf("the box starts with %s", name)
		}
	}
	if b.Drives = drives(first, second); !startsAlone(b) {
		t.Error("the replaced drive hides the right one")
	}
}

func TestKeyIsNotWrittenBesideDailyBackups(t *testing.T) {
	for _, folder := range []string{"vungxa-daily", "sao lưu/vungxa-daily"} {
		b, _ := newBox(t)
		drive := t.TempDir()
		b.Drives = drives(drive)
		testkit.Check(t, os.MkdirAll(filepath.Join(drive, folder), 0o700))
		if _, err := b.WriteToDrive(drive); err != ErrBackupDrive || len(testkit.Must(os.ReadDir(drive))) != 1 {
			t.Errorf("with %s on the drive: %v", folder, err)
		}
	}
}

func TestKeyGoesOnlyWhereTheBoxCanFindIt(t *testing.T) {
	b, _ := newBox(t)
	if _, err := b.WriteToDrive(t.TempDir()); node.CodeOf(err) != node.Invalid {
		t.Errorf("a folder that is no drive: %v", err)
	}
	if _, err := b.SealToTPM(); node.CodeOf(err) != node.Unavailable {
		t.Errorf("without a TPM: %v", err)
	}
	testkit.Check(t, os.WriteFile(b.TPM, []byte("a file"), 0o600))
	if _, err := b.SealToTPM(); node.CodeOf(err) != node.Unavailable {
		t.Errorf("with a file in place of the TPM: %v", err)
	}
	if items, err := b.Checklist(false); items != nil || err != nil {
		t.Errorf("a PC's checklist has %+v, %v", items, err)
	}
}

func TestLockedBoxOpensWhenItsDriveIsPluggedIn(t *testing.T) {
	b, sheet := newBox(t)
	drive := t.TempDir()
	b.Drives = drives(drive)
	give(t, b, sheet, func() (Key, error) { return b.WriteToDrive(drive) })
	synctest.Test(t, func(t *testing.T) {
		var plugged atomic.Bool
		b.Drives = func() []string { return map[bool][]string{true: {drive}}[plugged.Load()] }
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if secrets := b.Await(ctx); secrets != nil {
			t.Error("it has found a key without the drive")
		}
		time.AfterFunc(time.Minute, func() { plugged.Store(true) })
		if secrets := b.Await(t.Context()); len(secrets) != 1 {
			t.Errorf("it has found %v", secrets)
		}
	})
}

func TestDriveOpensABoxThatWasRestoredWithIt(t *testing.T) {
	old, sheet := newBox(t)
	other, otherSheet := newBox(t)
	drive := t.TempDir()
	old.Drives, other.Drives = drives(drive), drives(drive)
	give(t, other, otherSheet, func() (Key, error) { return other.WriteToDrive(drive) })
	give(t, old, sheet, func() (Key, error) { return old.WriteToDrive(drive) })
	restored := Box{Dir: t.TempDir(), Drives: drives(drive), Rand: rand.Reader}
	testkit.Must(keyring.Create(restored.Dir, testkit.Must(old.Secrets())[0], labelDrive, rand.Reader))
	if !startsAlone(restored) {
		t.Error("the restored box doesn't start with the drive")
	}
	if err := restored.CheckBackupPlace(filepath.Join(drive, "backups")); node.CodeOf(err) != node.Invalid {
		t.Errorf("a backup to the key's drive: %v", err)
	}
}
