//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
)

// testBox is a box whose paths all lie in a temporary directory, and which mounts nothing. Tests must not call what
// leads to halt, to the installer, to setSystemClock or to watchdog.start, which act on the real machine. See
// firmware/disk for those.
type testBox struct {
	*box
	t        *testing.T
	root     string
	mountErr error // what each mount answers
	writable bool  // whether the slots were last mounted for writing
}

func newBox(t *testing.T) *testBox {
	b := &testBox{t: t, root: t.TempDir()}
	for name, path := range map[string]*string{
		"office": &officeDir, "boot": &bootDir, "media": &mediaDir, "block": &blockDir, "efivars": &efiVariables,
		"fault": &faultFile, "vungxa": &program, "running.efi": &runningImage, "key": &keyInMemory,
	} {
		*path = filepath.Join(b.root, name)
	}
	slots = disk.Slots(filepath.Join(bootDir, "EFI", "Linux"))
	for _, dir := range []string{officeDir, mediaDir, blockDir, string(slots)} {
		check(t, os.MkdirAll(dir, 0o700))
	}
	nodeUser = nil
	chown = func(string, int, int) error { return nil }
	mount = func(_, _, _ string, flags uintptr, _ string) error {
		b.writable = b.mountErr == nil && flags&unix.MS_RDONLY == 0
		return b.mountErr
	}
	terminal, err := os.Create(filepath.Join(b.root, "screen"))
	check(t, err)
	t.Cleanup(func() { check(t, terminal.Close()) })
	s := &screen{terminals: []*os.File{terminal}, lines: make(chan string, 10)}
	s.english.Store(true)
	b.box = &box{screen: s, watchdog: &watchdog{}, devices: &devices{screen: s, changed: make(chan struct{})}}
	return b
}

func (b *testBox) write(file, content string) {
	b.t.Helper()
	check(b.t, os.MkdirAll(filepath.Dir(file), 0o700))
	check(b.t, os.WriteFile(file, []byte(content), 0o600))
}

func (b *testBox) shown() string { return sysfs(b.root, "screen") }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equal(t *testing.T, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// contains checks that got contains want, or that both are empty.
func contains(t *testing.T, what string, got any, want string) {
	t.Helper()
	if text := fmt.Sprint(got); !strings.Contains(text, want) || want == "" && text != "" {
		t.Errorf("%s: got %q, want %q in it", what, text, want)
	}
}
