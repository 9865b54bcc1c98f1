package ledger_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) drawSalt(span uint64) wire.Salt {
	m.t.Helper()
	testkit.Check(m.t, m.DrawSalt(ownLog))
	return *testkit.Must(m.Salt(ownLog, span))
}

// receiveSalt offers a salt for a span with the entries of a history, and returns what is stored afterwards.
func (m *machine) receiveSalt(h history, span uint64, salt wire.Salt) *wire.Salt {
	s := h.segment(1, 2)
	s.Salts = map[uint64]wire.Salt{span: salt}
	if put := testkit.Must(m.NewSalts(s, []*crdt.Entry{h.entry(1), h.entry(2)})); put != nil {
		m.update(put)
	}
	return testkit.Must(m.Salt(h.log, span))
}

func TestEachSpanGetsOneSaltWhichTravelsWithItsEntries(t *testing.T) {
	m := newMachine(t)
	first := m.drawSalt(0)
	h := m.hold(newHistory(ownLog, wire.SpanEntries-1))
	testkit.Equal(t, "the salt of the span's last entry", m.drawSalt(0), first)
	h = m.hold(h.then(1, "lan", "A"))
	second := m.drawSalt(1)
	testkit.Equal(t, "the next span has the same salt", second == first, false)

	m.hold(h.then(1, "lan", "A"), wire.SpanEntries+1)
	for after, want := range map[uint64]map[uint64]wire.Salt{0: {0: first, 1: second}, wire.SpanEntries: {1: second}} {
		testkit.Equal(t, "the salts sent", testkit.Must(m.Segment(ownLog, after, 0)).Salts, want)
	}
}

func TestASaltDrawnAfterAnErasureIsUsedButNeverSent(t *testing.T) {
	m := newMachine(t)
	erased := m.drawSalt(0)
	m.hold(newHistory(ownLog, 2), 2)
	m.update(func(tx *store.Tx) error {
		testkit.Check(t, ledger.DropSalt(tx, crdt.Pos{Log: ownLog, Seq: 1}))
		_, err := ledger.SaltAt(tx, ownLog, 3)
		testkit.Equal(t, "the erased salt can be read", err == nil, false)
		return nil
	})
	second := m.drawSalt(0)
	testkit.Equal(t, "the erased salt is back", second == erased, false)
	m.update(func(tx *store.Tx) error {
		testkit.Equal(t, "the next entry's salt", testkit.Must(ledger.SaltAt(tx, ownLog, 3)), second)
		return nil
	})
	testkit.Equal(t, "salts sent", len(testkit.Must(m.Segment(ownLog, 0, 0)).Salts), 0)
}

func TestAReceivedSaltIsStoredOnlyIfItOpensItsEntriesAndWasNeverErased(t *testing.T) {
	m, h := newMachine(t), newHistory(peerLog, 2)
	testkit.Equal(t, "a wrong salt", m.receiveSalt(h, 0, wire.Salt{9}), nil)
	testkit.Equal(t, "a salt without entries", m.receiveSalt(h, 1, firstSalt), nil)
	testkit.Equal(t, "the right salt", m.receiveSalt(h, 0, firstSalt), &firstSalt)
	m.update(func(tx *store.Tx) error { return ledger.DropSalt(tx, crdt.Pos{Log: peerLog, Seq: 2}) })
	testkit.Equal(t, "the right salt after an erasure", m.receiveSalt(h, 0, firstSalt), nil)
}
