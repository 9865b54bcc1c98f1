package backup

import (
	"encoding/binary"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// The set's own directory is there after a power cut too: the one above it is synced, and
// so opened, which the kernel tells.
func TestANewSetStays(t *testing.T) {
	above := t.TempDir()
	fd, err := unix.InotifyInit1(unix.IN_NONBLOCK)
	if err == nil {
		_, err = unix.InotifyAddWatch(fd, above, unix.IN_OPEN)
	}
	if err != nil {
		t.Fatal(err)
	}
	add(t, filepath.Join(above, "set"), content{"a": "b"})
	b := make([]byte, 64<<10)
	n, err := unix.Read(fd, b)
	if err != nil {
		t.Fatal(err)
	}
	itself := false
	for b = b[:n]; len(b) > 0; b = b[unix.SizeofInotifyEvent+binary.NativeEndian.Uint32(b[12:]):] {
		itself = itself || binary.NativeEndian.Uint32(b[12:]) == 0 // the length of what in it was opened
	}
	if !itself {
		t.Error("the directory above was never synced")
	}
	if err := unix.Close(fd); err != nil {
		t.Error(err)
	}
}
