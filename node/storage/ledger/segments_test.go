package ledger_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestSegmentsCoverEverySealedEntryInPiecesOfLimitedSize(t *testing.T) {
	m := newMachine(t)
	m.hold(newHistory(ownLog, 1).then(9, "lan", strings.Repeat("x", 30<<10)), 4, 7, 8, 9)
	m.hold(newHistory(peerLog, wire.MaxSegmentEntries+1), 1, wire.MaxSegmentEntries, wire.MaxSegmentEntries+1)
	var got []string
	testkit.Check(t, m.Segments(func(s *wire.Segment) error {
		got = append(got, fmt.Sprint(s.First, "..", s.Last()))
		return nil
	}))
	testkit.Equal(t, "the segments", got, "[1..7 8..9 1..1024 1025..1025]")
}

func TestCompactedEntriesAreRefusedAndTheRestIsSent(t *testing.T) {
	m := newMachine(t)
	m.hold(newHistory(peerLog, 4), 4)
	m.compact(peerLog, 2)
	_, err := m.Segment(peerLog, 1, 0)
	testkit.Equal(t, "refused as compacted", errors.Is(err, reconcile.ErrCompacted), true)
	testkit.Equal(t, "the rest", m.sends(peerLog, 2), "3..4")
	testkit.Equal(t, "a compacted entry", testkit.Must(m.Entry(peerLog, 2)), []byte(nil))
}

func TestACompactedEntrysHashIsKnownOnlyAtASealOrAtTheEnd(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 4), 2, 4)
	m.compact(peerLog, 3)
	other := h.fork(0, 3)
	for seq, want := range map[uint64]crdt.Hash{1: reconcile.Gone, 2: h.hash(2), 3: h.hash(3)} {
		hash, held, err := m.HashAt(peerLog, seq)
		testkit.Equal(t, fmt.Sprint("the hash at ", seq), []any{hash, held, err}, []any{want, true, nil})
		testkit.Check(t, m.Fits(h.segment(1, seq)))
		noticed := errors.Is(m.Fits(other.segment(1, seq)), ledger.ErrFork)
		testkit.Equal(t, fmt.Sprint("a fork is noticed at ", seq), noticed, want != reconcile.Gone)
	}
}

func TestASegmentThatFollowsAnotherHeadIsAFork(t *testing.T) {
	m := newMachine(t)
	other := m.hold(newHistory(peerLog, 3), 3).fork(2, 2)
	testkit.Equal(t, "fits", m.Fits(other.segment(4, 4)), ledger.ErrFork)
	testkit.Equal(t, "holds", testkit.Must(m.Holds(other.segment(3, 3))), false)
}

func TestSweepingRemovesOnlyWhatASnapshotHasMadeObsolete(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 2))
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		return errors.Join(tx.PutHistory(h.ref().ID(), *l, 2), tx.GoOn(l, h.head(2), crdt.Cite{}))
	})
	m.hold(h.then(1, "lan", "A"))
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		testkit.Equal(t, "more after the first call", testkit.Must(ledger.SweepSome(tx)), true)
		testkit.Equal(t, "more after the second", testkit.Must(ledger.SweepSome(tx)), false)
		testkit.Equal(t, "the first entry left", testkit.Must(tx.NextEntry(*l, 0)), 3)
		testkit.Equal(t, "the history row is left", testkit.Must(tx.HasHistory(h.ref().ID(), *l, 2)), false)
		return nil
	})
}

func TestADeviceHasCitedTheNewestCheckpointOfAnyOfItsLogsInTheScope(t *testing.T) {
	m := newMachine(t)
	later, otherScope := ownLog, ownLog
	later.Incarnation[0], otherScope.Scope = 1, testkit.ProvinceScope
	for i, log := range []crdt.LogID{ownLog, later, otherScope, peerLog} {
		m.withLog(log, func(tx *store.Tx, l *store.Log) error {
			l.Cite = crdt.Cite{Epoch: 1, Index: []uint64{7, 5, 9, 2}[i]}
			return tx.Append(l, newHistory(log, 1).raw[0])
		})
	}
	want := map[crdt.Device]crdt.Cite{ownLog.Device: {Epoch: 1, Index: 7}, peerLog.Device: {Epoch: 1, Index: 2}}
	testkit.Equal(t, "cited", testkit.Must(m.Cited(testkit.CommuneScope)), want)
}

func TestStagedEntriesBecomeASegmentAndOnlyUnsealedOnesAreSigned(t *testing.T) {
	m, own, peer := newMachine(t), newHistory(ownLog, 3), newHistory(peerLog, 3)
	theirs := peer.segment(2, 3)
	theirs.Seal.Signature[0]++ // It differs from what this device would sign.
	m.update(ledger.Stage(ownLog, 2, own.raw[1:]).Put)
	m.update(ledger.Stage(peerLog, 2, theirs.Entries, theirs.Seal).Put)
	testkit.Equal(t, "staged logs", len(testkit.Must(m.Staged())), 2)
	for _, want := range []*wire.Segment{own.segment(2, 3), theirs} {
		m.update(func(tx *store.Tx) error {
			got, err := ledger.StagedSegment(testkit.Must(tx.Local(ledger.KindStaged, want.Log.String())), sign)
			testkit.Equal(t, "the segment", got, want)
			return err
		})
	}

	m.update(func(tx *store.Tx) error { return tx.PutLocal(ledger.KindStaged, ownLog.String(), []byte{0xff}) })
	_, err := m.Staged()
	testkit.Refused(t, "an unreadable item", err, node.Damaged)
}
