package ledger_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestHeadsSealsOwnLogsOfEveryIncarnationButNeverAPeers(t *testing.T) {
	m := newMachine(t)
	earlierLog, otherScope := ownLog, ownLog
	earlierLog.Incarnation[0], otherScope.Scope = 1, testkit.ProvinceScope
	own, earlier := m.hold(newHistory(ownLog, 3), 1), m.hold(newHistory(earlierLog, 2))
	peer := m.hold(newHistory(peerLog, 3), 2)
	m.hold(newHistory(otherScope, 1), 1)
	testkit.Equal(t, "what is sent before", m.sends(ownLog, 0), "1..1")

	want := map[crdt.LogID]crdt.Head{ownLog: own.head(3), earlierLog: earlier.head(2), peerLog: peer.head(2)}
	testkit.Equal(t, "the heads", m.heads(), want)
	testkit.Equal(t, "what is sent afterwards", m.sends(ownLog, 0), "1..3")
}

func TestALogIsSealedOnceASegmentsWorthIsUnsealed(t *testing.T) {
	large := strings.Repeat("x", 30<<10)
	for name, h := range map[string]history{
		"256 entries": newHistory(ownLog, 256),
		"128 KiB":     newHistory(ownLog, 1).then(5, "lan", large),
	} {
		m, n := newMachine(t), uint64(len(h.raw))
		m.hold(history{ownLog, h.raw[:n-1]})
		m.withLog(ownLog, m.SealIfLong)
		testkit.Equal(t, "sealed one entry before "+name, m.state(ownLog).Sealed.Seq, 0)
		m.hold(h)
		m.withLog(ownLog, m.SealIfLong)
		testkit.Equal(t, "sealed at "+name, m.state(ownLog).Sealed, h.head(n))
	}
}

func TestADamagedSealOfThisDeviceIsSignedAgain(t *testing.T) {
	for _, seq := range []uint64{2, 4} {
		m := newMachine(t)
		h := m.hold(newHistory(ownLog, 4), 2, 4)
		m.damage(sealItem, ownLog, seq)
		testkit.Check(t, m.MendSeals())
		testkit.Equal(t, "the seal", testkit.Must(m.Segment(ownLog, 0, seq)).Seal, h.segment(1, seq).Seal)
	}
}

func TestAPeersDamagedSealIsDroppedIfANewerOneCoversIt(t *testing.T) {
	m := newMachine(t)
	m.hold(newHistory(peerLog, 4), 2, 4)
	m.damage(sealItem, peerLog, 2)
	testkit.Check(t, m.MendSeals())
	m.withLog(peerLog, func(tx *store.Tx, l *store.Log) error {
		_, err := tx.SealAt(*l, 2)
		testkit.Equal(t, "reading the seal", err, store.ErrNoSeal)
		return nil
	})
	testkit.Equal(t, "what is sent", m.sends(peerLog, 0), "1..4")
}

func TestAPeersNewestSealIsRestoredOnlyFromASegmentWithThatSeal(t *testing.T) {
	m := newMachine(t)
	h := m.hold(newHistory(peerLog, 4), 2, 4)
	m.damage(sealItem, peerLog, 4)
	testkit.Check(t, m.MendSeals())
	testkit.Equal(t, "the head on offer", m.heads()[peerLog], h.head(2))

	testkit.Equal(t, "filled from a fork", testkit.Must(m.FillSeal(h.fork(3, 1).segment(4, 4))), false)
	testkit.Equal(t, "filled", testkit.Must(m.FillSeal(h.segment(4, 4))), true)
	testkit.Equal(t, "filled again", testkit.Must(m.FillSeal(h.segment(4, 4))), false)
	testkit.Equal(t, "the head on offer afterwards", m.heads()[peerLog], h.head(4))
}
