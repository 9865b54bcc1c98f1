package hub

import (
	"os"
	"path/filepath"
	"testing"
)

func TestScrubRemovesTheLogsFilesAndTheOldSnapshot(t *testing.T) {
	dir, log := t.TempDir(), newTestLog(1)
	n := start(t, dir, nil)
	n.propose(log.take(t, 3)...)
	if err := n.Snapshot(); err != nil {
		t.Fatal(err)
	}
	n.propose(log.next(t))
	n.close()
	old := must(filepath.Glob(filepath.Join(dir, dirLog, "*.wal")))
	old = append(old, must(filepath.Glob(filepath.Join(dir, "snapshots", "*")))...)

	n = start(t, dir, nil)
	if err := n.Scrub(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, name := range old {
		if _, err := os.Stat(name); err == nil {
			t.Errorf("%s is still there", name)
		}
	}
	n.propose(log.next(t))
	n.holds(5)
}
