package testkit

import (
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
)

// OtherDisk returns a temporary directory on another disk than t.TempDir, as a node demands for its daily backups. Its
// name has spaces and accents, as a USB drive's may. The test is skipped if the machine has no such disk.
func OtherDisk(t testing.TB) string {
	t.Helper()
	for _, parent := range []string{"/dev/shm", "/var/tmp"} {
		if dir, err := os.MkdirTemp(parent, "USB của chị Lan"); err == nil {
			t.Cleanup(func() { Check(t, os.RemoveAll(dir)) })
			if !datadir.SameDisk(t.TempDir(), dir) {
				return dir
			}
		}
	}
	t.Skip("SKIPPED daily backups: they need /dev/shm and /var/tmp on different disks")
	return ""
}

// MakeUnprotected turns the node in dir, which is for practice or awaits protection, into a real one that isn't
// protected, as releases before 1.4.0 founded them.
func MakeUnprotected(t testing.TB, dir string) {
	t.Helper()
	config, err := datadir.ReadConfig(dir)
	Check(t, err)
	if config.Practice || config.AwaitsProtection {
		config.Practice, config.AwaitsProtection = false, false
		Check(t, config.Write(dir))
	}
}
