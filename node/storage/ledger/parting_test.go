package ledger_test

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestAForkIsFoundAfterTheLastSharedEntry(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 5), 5)
	for first := uint64(1); first <= 3; first++ {
		p := testkit.Must(m.Leaves(h.fork(2, 2).segment(first, 4)))
		testkit.Equal(t, "the fork", []any{p.LogID(), p.At, p.First}, []any{peerLog, 2, h.hash(3)})
	}
	testkit.Equal(t, "a continuation forks", testkit.Must(m.Leaves(h.fork(5, 1).segment(4, 6))) != nil, false)
}

func TestAMachineThatCannotRebuildItsRecordsRefusesToGiveWay(t *testing.T) {
	for name, spoil := range map[string]func(*machine){
		"damage":                       func(m *machine) { m.damage(entryItem, ownLog, 1) },
		"compaction of another log":    func(m *machine) { m.compact(ownLog, 1) },
		"compaction of the forked log": func(m *machine) { m.compact(peerLog, 2) },
	} {
		m := newMachine(t)
		m.hold(newHistory(ownLog, 2), 2)
		h := m.hold(newHistory(peerLog, 4), 4)
		spoil(m)
		_, err := m.Leaves(h.fork(3, 1).segment(1, 4))
		if refusal, ok := errors.AsType[*reconcile.Refusal](err); !ok || refusal.Code != reconcile.Fork {
			t.Errorf("after %s: got %v, want the refusal of a fork", name, err)
		}
	}
}

func TestRollingBackSetsEveryLosingEntryAsideAndMarksItsRecord(t *testing.T) {
	m := newMachine(t)
	const length = 2*ledger.OffEntries + 3 // It takes several transactions.
	h := m.hold(newHistory(peerLog, length), 2, length)
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		return errors.Join(
			ledger.NoteLate(tx, h.entry(2), 0), ledger.NoteLate(tx, h.entry(3), 0), tx.PutHistory(h.ref().ID(), *l, 3),
		)
	})
	winner := h.fork(2, 1).segment(3, 3)
	p := testkit.Must(m.Leaves(winner))
	m.update(func(tx *store.Tx) error { return ledger.PutParting(tx, peerLog, *p) })

	for range 2 { // After a crash, the stored fork point is used again.
		testkit.Check(t, m.TakeOff(testkit.Must(m.Partings())[0]))
		testkit.Equal(t, "the head", m.state(peerLog).Head, h.head(2))
		m.checkAsides(h, 2)
	}
	testkit.Check(t, m.Fits(winner))
	testkit.Equal(t, "records to rebuild", m.toRebuild(), []string{h.record()})
	testkit.Equal(t, "late operations", len(m.items(ledger.KindLate)), 1)
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		testkit.Equal(t, "the history row is left", testkit.Must(tx.HasHistory(h.ref().ID(), *l, 3)), false)
		return nil
	})
}

func TestRollingBackDropsASpansSaltOnlyWithItsFirstEntry(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(ownLog, wire.SpanEntries+2))
	m.update(func(tx *store.Tx) error {
		return errors.Join(
			tx.PutLocal(ledger.KindSalt, ledger.SaltName(ownLog, 0), firstSalt[:]),
			tx.PutLocal(ledger.KindSalt, ledger.SaltName(ownLog, 1), firstSalt[:]),
		)
	})
	steps := []struct{ shared, salts int }{{wire.SpanEntries + 1, 2}, {wire.SpanEntries, 1}, {1, 1}, {0, 0}}
	for _, step := range steps {
		next := uint64(step.shared + 1)
		testkit.Check(t, m.TakeOff(*testkit.Must(m.Leaves(h.fork(step.shared, 1).segment(next, next)))))
		testkit.Equal(t, fmt.Sprint("salts with ", step.shared, " entries"), len(m.items(ledger.KindSalt)), step.salts)
	}
}

func TestSegmentsOfALosingHistoryAreSetAsideAsOneAndLeaveTheLogAlone(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 3), 3)
	lost := h.fork(2, 3)
	for _, s := range []*wire.Segment{lost.segment(1, 4), lost.segment(5, 5), lost.segment(1, 5)} {
		testkit.Check(t, m.SetAside(s))
		m.checkAsides(history{peerLog, lost.raw[:s.Last()]}, 2)
	}
	testkit.Equal(t, "the head", m.state(peerLog).Head, h.head(3))
}

func TestAnOfficerHasASaveAsideUntilItIsSavedAgain(t *testing.T) {
	m := newMachine(t)
	testkit.Check(t, m.SetAside(m.hold(newHistory(peerLog, 2), 2).fork(1, 1).segment(1, 2)))
	testkit.Equal(t, "its author has one", testkit.Must(m.HasAside("minh")), true)
	testkit.Equal(t, "another officer has one", testkit.Must(m.HasAside("lan")), false)

	a, again := m.asides()[0], crdt.Pos{Log: ownLog, Seq: 9}
	a.Entry, a.Into = nil, testkit.Must(wire.EncodePositions([]crdt.Pos{again}))
	m.update(a.Put)
	testkit.Equal(t, "its author still has one", testkit.Must(m.HasAside("minh")), false)
	testkit.Equal(t, "saved at", m.asides()[0].SavedAt(), again)
}

func TestOfAnOlderProgramsTwoHistoriesTheOneWithTheSmallerHashStays(t *testing.T) {
	winner := newHistory(peerLog, 4)
	loser := winner.fork(2, 2)
	if w, l := winner.hash(3), loser.hash(3); bytes.Compare(w[:], l[:]) > 0 {
		winner, loser = loser, winner
	}
	for _, arrived := range [][2]history{{winner, loser}, {loser, winner}} {
		m, branch := newMachine(t), arrived[1]
		m.hold(arrived[0], 4)
		name := crdt.BranchName(peerLog, branch.hash(3))
		m.withLog(name, func(tx *store.Tx, l *store.Log) error {
			log, none := []any{peerLog.Device, peerLog.Incarnation, peerLog.Class}, crdt.Hash{}
			note := testkit.Must(wire.Marshal([]any{peerLog.Scope, log, none, 3, branch.hash(3), none, none, 0}))
			return errors.Join(
				tx.GoOn(l, branch.head(2), crdt.Cite{}), tx.Append(l, branch.raw[2]), tx.Append(l, branch.raw[3]),
				tx.Seal(l, branch.segment(3, 4).Seal), tx.PutLocal(ledger.KindFork, name.String(), note),
			)
		})
		for range 2 { // A crash before ForgetForks repeats the conversion.
			testkit.Equal(t, "it had forks", testkit.Must(m.JoinForks()), true)
			testkit.Equal(t, "the entries", testkit.Must(m.Segment(peerLog, 0, 0)).Entries, winner.raw)
			m.checkAsides(loser, 2)
		}
		m.update(ledger.ForgetForks)
		testkit.Equal(t, "the notes of forks", len(m.items(ledger.KindFork)), 0)
		testkit.Equal(t, "it still has forks", testkit.Must(m.JoinForks()), false)
		testkit.Equal(t, "the heads", m.heads(), map[crdt.LogID]crdt.Head{peerLog: winner.head(4)})
	}
}
