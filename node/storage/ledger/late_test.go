package ledger_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) noteLate(entry *crdt.Entry) {
	m.update(func(tx *store.Tx) error { return ledger.NoteLate(tx, entry, 0) })
}

// inbox returns the late operations that nobody has dismissed, by name.
func (m *machine) inbox() map[string]ledger.Late {
	all := map[string]ledger.Late{}
	m.update(func(tx *store.Tx) error {
		return ledger.EachLate(tx, func(name string, item ledger.Late) error { all[name] = item; return nil })
	})
	return all
}

func TestADismissedOperationStaysLateAndDoesNotReturnToTheInbox(t *testing.T) {
	m := newMachine(t)
	entry := m.hold(newHistory(peerLog, 2)).entry(2)
	check := func(when string, late, unseen bool) {
		t.Helper()
		m.update(func(tx *store.Tx) error {
			testkit.Equal(t, "late "+when, testkit.Must(ledger.IsLate(tx, entry, 0)), late)
			return nil
		})
		testkit.Equal(t, "in the inbox "+when, len(m.inbox()) == 1, unseen)
	}
	check("at first", false, false)
	m.noteLate(entry)
	check("once it is noted", true, true)
	name := m.items(ledger.KindLate)[0]
	m.update(func(tx *store.Tx) error { return ledger.DismissLate(tx, name) })
	m.noteLate(entry)
	check("once it is dismissed and merged again", true, false)
	m.update(func(tx *store.Tx) error { return ledger.DropLates(tx, entry) })
	check("once its entry is removed", false, false)
}

func TestLateEntriesAreListedByScopeWithoutCompactedOrDamagedOnes(t *testing.T) {
	m := newMachine(t)
	otherScope := crdt.LogID{Device: peerLog.Device, Scope: testkit.ProvinceScope}
	h, other := m.hold(newHistory(peerLog, 4), 4), m.hold(newHistory(otherScope, 2))
	for _, entry := range []*crdt.Entry{h.entry(2), h.entry(3), h.entry(4), other.entry(2)} {
		m.noteLate(entry)
	}
	m.compact(peerLog, 2)
	m.damage(entryItem, peerLog, 3)
	var got []crdt.Pos
	m.update(func(tx *store.Tx) error {
		return ledger.EachLateEntry(tx, peerLog.Scope, func(entry *crdt.Entry, _ int) {
			got = append(got, entry.Pos())
		})
	})
	testkit.Equal(t, "the entries", got, []crdt.Pos{{Log: peerLog, Seq: 4}})
}

func TestARepairRebuildsAnUnreadableLateItemFromItsNameAndEntry(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 2))
	m.noteLate(h.entry(2))
	want := m.inbox()
	m.noteLate(h.then(1, "lan", "A").entry(3)) // The repair doesn't get this entry back.

	for _, name := range m.items(ledger.KindLate) {
		partial := ledger.ReadableLate(name, []byte{0xff})
		m.update(func(tx *store.Tx) error { return tx.PutLocal(ledger.KindLate, name, partial) })
		testkit.Check(t, m.CheckLate(name, partial))
	}
	testkit.Equal(t, "the inbox", m.inbox(), want)
	testkit.Equal(t, "an item with an unreadable name", ledger.ReadableLate("a/b", []byte{0xff}), []byte(nil))
}

func TestTheCreationOfARecordIsNeverLate(t *testing.T) {
	m := newMachine(t)
	creation := m.hold(newHistory(peerLog, 1)).entry(1)
	m.noteLate(creation)
	m.update(func(tx *store.Tx) error {
		testkit.Equal(t, "late", testkit.Must(ledger.IsLate(tx, creation, 0)), false)
		return nil
	})
}
