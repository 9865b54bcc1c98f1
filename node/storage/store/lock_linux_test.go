package store

import (
	"os"
	"slices"
	"strconv"
	"testing"

	"golang.org/x/sys/unix"
)

// A child process has copies of all of the node's descriptors until it runs its program.
func TestAStoreReopensWhileAStartingChildHoldsItsFiles(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(dir, testOptions())
	if err != nil {
		t.Fatal(err)
	}
	inherit(t, s.gen, s.path(fileLock))
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	open(t, dir)
}

// inherit duplicates each of this process's descriptors for the paths until the test ends, as a fork does.
func inherit(t *testing.T, paths ...string) {
	t.Helper()
	copies := 0
	for fd := range 1024 {
		target, err := os.Readlink("/proc/self/fd/" + strconv.Itoa(fd))
		if err != nil || !slices.Contains(paths, target) {
			continue
		}
		// The copy gets a number above those that the loop visits.
		duplicate, err := unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, 1024)
		if err != nil {
			t.Fatal(err)
		}
		copies++
		t.Cleanup(func() {
			if err := unix.Close(duplicate); err != nil {
				t.Error(err)
			}
		})
	}
	if copies == 0 {
		t.Fatal("the open store holds none of these files:", paths)
	}
}
