package hub

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// fullSnapshot is one with segments, as a leader sends it and as earlier programs took all of theirs.
func fullSnapshot(f *fsm) *snapshot {
	s := must(f.Snapshot()).(*snapshot)
	s.header.Domain = snapshotDomain
	return s
}

// snapshotInFull takes a snapshot, and replaces the marker with a full one.
func (n *node) snapshotInFull() error {
	if err := n.Snapshot(); err != nil {
		return err
	}
	dir := filepath.Join(n.dir, "raft")
	snapshots := must(raft.NewFileSnapshotStore(dir, 1, io.Discard))
	m := must(snapshots.List())[0]
	if err := os.RemoveAll(filepath.Join(dir, dirSnapshots, m.ID)); err != nil {
		return err
	}
	sink := must(snapshots.Create(m.Version, m.Index, m.Term, m.Configuration, m.ConfigurationIndex, n.transport))
	return fullSnapshot(n.fsm).Persist(sink)
}

func TestSnapshotFillsAnEmptyStore(t *testing.T) {
	dir, log := t.TempDir(), newTestLog(1)
	log.size = 50_000 // more than one batch of Restore
	n := start(t, dir, nil)
	n.propose(log.take(t, 22)...)
	if err := n.snapshotInFull(); err != nil {
		t.Fatal(err)
	}
	n.propose(log.take(t, 2)...) // in the log alone
	index := n.Index()
	n.close()

	n = start(t, dir, nil)
	if _, calls := n.store.counted(); calls != 0 {
		t.Errorf("a store that lacks nothing got %d commands", calls)
	}
	n.close()

	if err := os.Remove(filepath.Join(dir, "store")); err != nil {
		t.Fatal(err)
	}
	n = start(t, dir, nil)
	n.holds(24)
	if n.Index() != index {
		t.Errorf("index %d; want %d", n.Index(), index)
	}
	n.propose(log.next(t))
	n.holds(25)
}

// What a snapshot holds is kept nowhere else: what is erased from the store would stay there.
func TestASnapshotEmptiesTheLog(t *testing.T) {
	dir, log := t.TempDir(), newTestLog(1)
	n := start(t, dir, nil)
	n.propose(log.take(t, 3)...)
	if err := n.Snapshot(); err != nil {
		t.Fatal(err)
	}
	if first := must(n.wal.FirstIndex()); first != 0 {
		t.Errorf("raft's log still begins at %d", first)
	}
	n.propose(log.next(t))
	n.close()
	n = start(t, dir, nil)
	n.propose(log.next(t))
	n.holds(5)
}

// sink is a snapshot in memory.
type sink struct {
	bytes.Buffer
	cancelled bool
}

func (s *sink) ID() string    { return "test" }
func (s *sink) Cancel() error { s.cancelled = true; return nil }
func (s *sink) Close() error  { return nil }

func testFSM(t *testing.T, segments []*wire.Segment) *fsm {
	t.Helper()
	store := must(openFileStore(filepath.Join(t.TempDir(), "store")))
	t.Cleanup(func() { store.file.Close() })
	f := must(newFSM(store, testSealer(1)))
	f.epoch = 1
	for i, s := range segments {
		if answer := f.Apply(&raft.Log{Index: uint64(i + 3), Data: sealedCommand([]*wire.Segment{s})}); answer != nil {
			t.Fatal(answer)
		}
	}
	return f
}

func TestSnapshotRoundTrip(t *testing.T) {
	segments := append(newTestLog(1).take(t, 20), newTestLog(2).take(t, 20)...)
	full := testFSM(t, segments)
	snapshot := fullSnapshot(full)
	var s sink
	if err := snapshot.Persist(&s); err != nil {
		t.Fatal(err)
	}
	snapshot.Release()
	for name, start := range map[string]int{"empty": 0, "behind": 25, "equal": 40} {
		t.Run(name, func(t *testing.T) {
			f := testFSM(t, segments[:start])
			if err := f.Restore(io.NopCloser(bytes.NewReader(s.Bytes()))); err != nil {
				t.Fatal(err)
			}
			applied, err := f.store.Applied()
			if err != nil || applied != full.applied.Load() || f.applied.Load() != applied {
				t.Errorf("applied %d and %d, %v; want %d", applied, f.applied.Load(), err, full.applied.Load())
			}
			if n, _ := f.store.(*fileStore).counted(); n != 40 {
				t.Errorf("%d segments; want 40", n)
			}
		})
	}
	// Cut anywhere, changed in its frame, or with something behind it: refused, and
	// the index hasn't moved.
	bad := map[string][]byte{"a byte more": append(bytes.Clone(s.Bytes()), 0), "empty": nil}
	for _, cut := range []int{1, 3, 4, 20, 100, s.Len() / 2, s.Len() - 12, s.Len() - 8, s.Len() - 1} {
		bad[fmt.Sprintf("cut at %d", cut)] = s.Bytes()[:cut]
	}
	for _, at := range []int{0, 4, 10, s.Len() - 12, s.Len() - 1} {
		b := bytes.Clone(s.Bytes())
		b[at] ^= 0x40
		bad[fmt.Sprintf("byte %d changed", at)] = b
	}
	for name, b := range bad {
		f := testFSM(t, nil)
		if err := f.Restore(io.NopCloser(bytes.NewReader(b))); !errors.Is(err, ErrSnapshot) {
			t.Errorf("%s: got %v; want ErrSnapshot", name, err)
		}
		if applied, err := f.store.Applied(); applied != 0 || err != nil {
			t.Errorf("%s: the index moved to %d (%v)", name, applied, err)
		}
	}
	elsewhere := testFSM(t, nil)
	elsewhere.epoch = 2
	if err := elsewhere.Restore(io.NopCloser(bytes.NewReader(s.Bytes()))); !errors.Is(err, ErrSnapshot) {
		t.Errorf("a snapshot of another epoch: %v; want ErrSnapshot", err)
	}
}

func TestSnapshotOfADamagedStore(t *testing.T) {
	f := testFSM(t, newTestLog(1).take(t, 3))
	store := f.store.(*fileStore)
	store.set(func() { store.fail = errDisk })
	var s sink
	if err := fullSnapshot(f).Persist(&s); !errors.Is(err, errDisk) || !s.cancelled {
		t.Errorf("got %v, cancelled %v; want the store's error", err, s.cancelled)
	}
	if err := <-f.fatal; !errors.Is(err, errDisk) {
		t.Errorf("fatal: %v", err)
	}
}

// A member that was filled from a store with a hole would silently lack the rest of that log.
func TestNoFullSnapshotIsMadeOfAStoreWithAHole(t *testing.T) {
	f := testFSM(t, newTestLog(1).take(t, 3))
	store := f.store.(*fileStore)
	store.set(func() { store.hole = fmt.Errorf("entry 2 can't be read: %w", ErrHole) })
	var s sink
	err := fullSnapshot(f).Persist(&s)
	if err == nil || !strings.Contains(err.Error(), "until a peer or `vungxa repair` has filled it") || !s.cancelled {
		t.Errorf("a snapshot of a store with a hole: %v; want the sentence", err)
	}
	store.set(func() { store.hole = nil })
	if err := fullSnapshot(f).Persist(&sink{}); err != nil {
		t.Errorf("a snapshot when the hole is filled: %v", err)
	}
}

func TestRoutineSnapshotReadsNoSegmentsAndFillsNobody(t *testing.T) {
	f := testFSM(t, newTestLog(1).take(t, 20))
	store := f.store.(*fileStore)
	store.set(func() { store.fail = errDisk })
	var marker sink
	if err := must(f.Snapshot()).Persist(&marker); err != nil || marker.Len() > 256 {
		t.Fatalf("a marker of %d bytes: %v", marker.Len(), err)
	}
	empty := testFSM(t, nil)
	if err := empty.Restore(io.NopCloser(&marker)); !errors.Is(err, ErrSnapshot) || empty.applied.Load() != 0 {
		t.Errorf("restoring a marker: index %d, %v; want ErrSnapshot", empty.applied.Load(), err)
	}
}

func TestSingleServerRefusesAnOldStoreAndAcceptsARebuiltOne(t *testing.T) {
	dir, log := t.TempDir(), newTestLog(1)
	store := filepath.Join(dir, "store")
	n := start(t, dir, nil)
	segments := log.take(t, 2)
	n.propose(segments[0])
	old := must(os.ReadFile(store))
	index := n.propose(segments[1])
	if err := n.Snapshot(); err != nil {
		t.Fatal(err)
	}
	n.close()
	if err := os.WriteFile(store, old, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := open(t, dir, nil); !errors.Is(err, ErrStoreBehind) {
		t.Errorf("an old store: %v; want ErrStoreBehind", err)
	}
	if err := os.Remove(store); err != nil {
		t.Fatal(err)
	}
	n = start(t, dir, nil)
	if again := n.propose(segments...); again <= index {
		t.Errorf("what an office sends again has index %d, after %d", again, index)
	}
	n.holds(2)
}
