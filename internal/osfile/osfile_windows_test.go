package osfile

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// os.Open shares no right to delete, just as a scanner may not.
func TestRenameOutlastsAnotherHandle(t *testing.T) {
	for _, held := range []string{"from", "to"} {
		dir := flatTempDir(t)
		from, to := filepath.Join(dir, "from"), filepath.Join(dir, "to")
		for _, name := range []string{from, to} {
			if err := os.WriteFile(name, []byte(name), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		scanner, err := os.Open(filepath.Join(dir, held))
		if err != nil {
			t.Fatal(err)
		}
		pauses := 0
		err = retry(func() error { return os.Rename(from, to) }, func(time.Duration) {
			if pauses++; pauses == 3 {
				_ = scanner.Close() // nothing was written
			}
		})
		if b, _ := os.ReadFile(to); err != nil || pauses < 3 || string(b) != from {
			t.Errorf("with %q open: %v after %d pauses, and the file holds %q", held, err, pauses, b)
		}
	}
}

func TestADirectoryIsFlushed(t *testing.T) {
	if err := flushDir(flatTempDir(t)); err != nil {
		t.Error(err)
	}
}

// flatTempDir is t.TempDir for a directory that holds only files. Wine 8 lacks a call that os.RemoveAll makes.
func flatTempDir(t *testing.T) string {
	dir, err := os.MkdirTemp("", "osfile")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		files, err := os.ReadDir(dir)
		for _, file := range files {
			err = errors.Join(err, os.Remove(filepath.Join(dir, file.Name())))
		}
		if err := errors.Join(err, os.Remove(dir)); err != nil {
			t.Error(err)
		}
	})
	return dir
}
