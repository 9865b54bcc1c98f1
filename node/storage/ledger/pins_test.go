package ledger_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// await notes that an entry of ownLog pins an entry of a history.
func (m *machine) await(by uint64, h history, seq uint64) {
	m.update(func(tx *store.Tx) error {
		return ledger.AwaitPin(tx, crdt.Pos{Log: ownLog, Seq: by}, crdt.Pin{Log: h.log, Seq: seq, Hash: h.hash(seq)})
	})
}

func TestAPinWaitsForItsEntryAndMarksRecordsOnlyIfItIsRefuted(t *testing.T) {
	pinned := newHistory(peerLog, 3)
	for name, c := range map[string]struct {
		arrives   history
		compacted int
		rebuilt   bool
	}{
		"the pinned history":         {pinned, 0, false},
		"another history":            {pinned.fork(1, 2), 0, true},
		"another history, compacted": {pinned.fork(1, 2), 2, false},
	} {
		m := newMachine(t)
		own := m.hold(newHistory(ownLog, 1))
		m.await(1, pinned, 2)
		m.hold(history{peerLog, pinned.raw[:1]})
		testkit.Equal(t, "it waits before "+name, testkit.Must(m.CheckPins()), true)
		m.hold(c.arrives)
		m.compact(peerLog, c.compacted)
		testkit.Equal(t, "it waits after "+name, testkit.Must(m.CheckPins()), false)
		var want []string
		if c.rebuilt {
			want = []string{own.record()}
		}
		testkit.Equal(t, "records to rebuild after "+name, m.toRebuild(), want)
	}
}

func TestAMissingEntryHoldsUpNoPinsOfOtherLogs(t *testing.T) {
	m := newMachine(t)
	thirdLog := crdt.LogID{Device: crdt.Device{3}, Scope: testkit.CommuneScope}
	missing, arrived := newHistory(peerLog, 1), m.hold(newHistory(thirdLog, 1))
	m.await(1, missing, 1)
	for by := range uint64(200) { // They fill exactly two transactions.
		m.await(by+1, arrived, 1)
	}
	testkit.Equal(t, "pins remain", testkit.Must(m.CheckPins()), true)
	testkit.Equal(t, "how many", len(m.items("pin")), 1)
}
