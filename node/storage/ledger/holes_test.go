package ledger_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNothingFromAHoleOnIsOfferedOrSent(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(ownLog, 6), 2, 5)
	m.damage(entryItem, ownLog, 4)
	head, gap, err := m.Head(ownLog)
	testkit.Equal(t, "the head and the gap", []any{head, gap, err}, []any{h.head(6), 4, nil})
	testkit.Equal(t, "the head on offer", m.heads()[ownLog], h.head(2))
	testkit.Equal(t, "what is sent", m.sends(ownLog, 0), "1..2")

	testkit.Check(t, m.SealBelow(ownLog, gap))
	testkit.Equal(t, "the head on offer with a seal below the hole", m.heads()[ownLog], h.head(3))
	testkit.Equal(t, "what is sent then", m.sends(ownLog, 0), "1..3")
}

func TestASnapshotFailsAtAHoleAndWakesTheConnections(t *testing.T) {
	m := newMachine(t)
	m.hold(newHistory(peerLog, 4), 2, 4)
	m.damage(entryItem, peerLog, 3)
	testkit.Refused(t, "all segments", m.Segments(func(*wire.Segment) error { return nil }), node.Damaged)
	testkit.Equal(t, "wake-ups", m.woken, 1)
}

func TestALostEntryIsVouchedForByTheNextEntryOrByASeal(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 7), 3, 7)
	for seq := uint64(2); seq <= 5; seq++ {
		m.damage(entryItem, peerLog, seq)
	}
	for last, want := range map[uint64]int{2: 0, 3: 2, 4: 2, 5: 4} {
		_, n, err := m.Vouched(h.segment(2, last))
		testkit.Equal(t, fmt.Sprint("proven entries of 2..", last), []any{n, err}, []any{want, nil})
	}
	_, _, err := m.Vouched(h.fork(4, 1).segment(2, 5))
	testkit.Equal(t, "another fifth entry", err, ledger.ErrFork)
}

func TestAHoleIsFilledFromItsFirstEntryOnAndOnlyFromTheSameHistory(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 4), 4)
	m.damage(entryItem, peerLog, 2)
	m.damage(entryItem, peerLog, 3)
	fill := func(h history, seq uint64) (bool, error) {
		return m.FillEntry(m.state(peerLog), h.entry(seq), h.raw[seq-1])
	}

	testkit.Equal(t, "a sound entry is rewritten", testkit.Must(fill(h, 1)), false)
	testkit.Equal(t, "the hole's second entry is filled first", testkit.Must(fill(h, 3)), false)
	_, err := fill(h.fork(0, 2), 2)
	testkit.Equal(t, "an entry of another history", err, ledger.ErrFork)
	testkit.Equal(t, "filled in order", testkit.Must(fill(h, 2)) && testkit.Must(fill(h, 3)), true)
	testkit.Equal(t, "the entries", testkit.Must(m.Segment(peerLog, 0, 0)).Entries, h.raw)
	testkit.Equal(t, "the head on offer", m.heads()[peerLog], h.head(4))
}

func TestALostEntryIsNotHeld(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 4), 4)
	m.damage(entryItem, peerLog, 2)
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		for seq, want := range map[uint64][]any{2: {crdt.Hash{}, false, nil}, 4: {h.hash(4), true, nil}} {
			hash, held, err := ledger.HashHeld(tx, *l, seq)
			testkit.Equal(t, fmt.Sprint("entry ", seq), []any{hash, held, err}, want)
		}
		return nil
	})
}

func TestASegmentThatEndsInsideAHoleIsNoFork(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 5), 5)
	m.damage(entryItem, peerLog, 2)
	m.damage(entryItem, peerLog, 3)
	testkit.Check(t, m.Fits(h.segment(1, 2)))
}

func TestDamageIsClearedOnceTheLastEntryOfALogIsBack(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 3), 3)
	m.damage(entryItem, peerLog, 3)
	testkit.Must(m.FillEntry(m.state(peerLog), h.entry(3), h.raw[2]))
	testkit.Equal(t, "what is still wanted", len(m.Store.Wants()), 0)
}
