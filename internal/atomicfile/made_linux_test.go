package atomicfile

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// A directory that is made is in the one above it after a power cut too, and so is one that
// somebody made just before. The kernel tells: what isn't opened afterwards isn't synced.
func TestMakeDirStays(t *testing.T) {
	at := t.TempDir()
	if err := os.Mkdir(filepath.Join(at, "there"), 0o700); err != nil {
		t.Fatal(err)
	}
	for what, do := range map[string]func() error{
		"new":           func() error { return MakeDir(filepath.Join(at, "new")) },
		"two":           func() error { return MakeDir(filepath.Join(at, "two", "levels")) },
		"there":         func() error { return MakeDir(filepath.Join(at, "there")) },
		"a file's, new": func() error { return WriteFile(filepath.Join(at, "in", "a"), nil) },
	} {
		opened := opens(t, at)
		if err := do(); err != nil {
			t.Fatal(err)
		}
		if !opened() {
			t.Errorf("%s: the directory above wasn't synced", what)
		}
	}
}

// opens watches a directory: opened says whether it was opened after the last was made in it.
func opens(t *testing.T, dir string) (opened func() bool) {
	t.Helper()
	fd, err := unix.InotifyInit1(unix.IN_NONBLOCK)
	if err == nil {
		_, err = unix.InotifyAddWatch(fd, dir, unix.IN_OPEN|unix.IN_CREATE)
	}
	if err != nil {
		t.Fatal(err)
	}
	return func() (opened bool) {
		b := make([]byte, 4096)
		n, err := unix.Read(fd, b)
		if err := unix.Close(fd); err != nil {
			t.Fatal(err)
		}
		if err != nil { // nothing was
			return false
		}
		for b = b[:n]; len(b) > 0; {
			mask, name := binary.NativeEndian.Uint32(b[4:]), binary.NativeEndian.Uint32(b[12:])
			opened = name == 0 || opened && mask&unix.IN_CREATE == 0 // without a name: the directory itself
			b = b[unix.SizeofInotifyEvent+int(name):]
		}
		return opened
	}
}
