package hub

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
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
	old := must(filepath.Glob(filepath.Join(dir, "raft", dirLog, "*.wal")))
	old = append(old, must(filepath.Glob(filepath.Join(dir, "raft", dirSnapshots, "*")))...)
	if len(old) < 2 {
		t.Fatalf("before the scrub there are only %v", old)
	}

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

func TestSnapshotsCanFollowEachOtherAtOnce(t *testing.T) {
	n := start(t, t.TempDir(), nil)
	n.propose(newTestLog(1).next(t))
	store := must(raft.NewFileSnapshotStore(t.TempDir(), snapshotsKept, io.Discard))
	synctest.Test(t, func(t *testing.T) { // Writing takes no time here.
		for range 2 {
			snapshot := must(n.fsm.Snapshot())
			if err := snapshot.Persist(must(store.Create(1, n.Index(), 1, raft.Configuration{}, 0, nil))); err != nil {
				t.Fatal(err)
			}
			snapshot.Release()
		}
	})
}

// A program from before markers reads the snapshot if commandAbove says so, and would refuse to start.
func TestAnOlderProgramNeedsNothingFromAMarker(t *testing.T) {
	dir, log := t.TempDir(), newTestLog(1)
	n := start(t, dir, nil)
	n.propose(log.next(t))
	if err := n.Scrub(t.Context()); err != nil { // Its marker ends with a barrier, which is no command.
		t.Fatal(err)
	}
	marker := must(must(raft.NewFileSnapshotStore(filepath.Join(dir, "raft"), 1, io.Discard)).List())[0]
	if applied := must(n.store.Applied()); must(n.commandAbove(applied, marker.Index)) {
		t.Errorf("the store is at index %d, and the marker at %d", applied, marker.Index)
	}
	n.propose(log.next(t))
	n.holds(2)
}

func TestScrubRemovesWhatAFailedSnapshotHasLeft(t *testing.T) {
	dir := t.TempDir()
	n := start(t, dir, nil)
	n.propose(newTestLog(1).next(t))
	left := filepath.Join(dir, "raft", dirSnapshots, "1-2-3.tmp")
	if err := errors.Join(os.Mkdir(left, 0o700), os.WriteFile(filepath.Join(left, "state.bin"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := n.Scrub(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(left); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the unfinished snapshot is still there: %v", err)
	}
}

// A member may take a snapshot of its own while it receives one.
func TestANewSnapshotRemovesAFailedOneAndSparesOneThatIsBeingWritten(t *testing.T) {
	dir := t.TempDir()
	store := must(openSnapshots(dir, hclog.NewNullLogger()))
	create := func(index uint64) raft.SnapshotSink {
		return must(store.Create(1, index, 1, raft.Configuration{}, 0, nil))
	}
	open, failed := create(3), create(1)
	obstacle := filepath.Join(dir, dirSnapshots, failed.ID())
	if err := os.MkdirAll(filepath.Join(obstacle, "taken"), 0o700); err != nil {
		t.Fatal(err)
	}
	if failed.Close() == nil {
		t.Fatal("a snapshot was moved to a name that is taken")
	}
	if err := errors.Join(create(2).Cancel(), open.Close()); err != nil {
		t.Fatal(err)
	}
	if left := must(filepath.Glob(filepath.Join(dir, dirSnapshots, "*.tmp"))); len(left) > 0 {
		t.Errorf("still there: %v", left)
	}
}
