package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func TestRetryWaitsOnlyForAFileInUse(t *testing.T) {
	for _, c := range []struct {
		name      string
		refusal   error
		lasts     time.Duration
		succeeds  bool
		waitedMax time.Duration
	}{
		{"in use for a second", syscall.EBUSY, time.Second, true, time.Second + longestPause},
		{"denied for a moment", fs.ErrPermission, 5 * time.Millisecond, true, 10 * time.Millisecond},
		{"denied for good", fs.ErrPermission, time.Hour, false, maxWait + longestPause},
		{"missing", fs.ErrNotExist, time.Second, false, 0},
	} {
		var waited time.Duration
		err := retry(func() error {
			if waited < c.lasts {
				return &os.LinkError{Op: "rename", Err: c.refusal}
			}
			return nil
		}, func(d time.Duration) { waited += d })
		if c.succeeds && err != nil || !c.succeeds && !errors.Is(err, c.refusal) || waited > c.waitedMax {
			t.Errorf("%s: %v after %v", c.name, err, waited)
		}
	}
}

func TestSyncDirReportsAMissingDirectory(t *testing.T) {
	dir := t.TempDir()
	if err := SyncDir(dir); err != nil {
		t.Error(err)
	}
	if err := SyncDir(filepath.Join(dir, "missing")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing directory: %v", err)
	}
}
