package ledger_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/testkit"
)

// newLog returns a machine that has saved three times. It has sealed the first save alone, and the others together.
func newLog(t *testing.T) (w *testkit.World, writer *testkit.Node, log crdt.LogID) {
	t.Parallel()
	w = testkit.NewWorld(t)
	writer = w.Laptop("00001")
	id := writer.Create("petitions", map[string]any{"NoiDung": "A"})
	writer.Log() // Asking for the heads seals them.
	writer.Edit("petitions", id, map[string]any{"NoiDung": "B"})
	writer.Edit("petitions", id, map[string]any{"NoiDung": "C"})
	return w, writer, writer.Log()
}

func ledgerOf(n *testkit.Node) *ledger.Ledger { return &ledger.Ledger{Store: n.Store} }

func TestASegmentEndsOnlyAtASeal(t *testing.T) {
	_, writer, log := newLog(t)
	for limits, want := range map[[2]uint64]string{
		{0, 0}: "1..3", {0, 2}: "1..1", {1, 0}: "2..3", {2, 3}: "3..3", {1, 2}: "none", {3, 0}: "none",
	} {
		got := "none"
		if s := testkit.Must(ledgerOf(writer).Segment(log, limits[0], limits[1])); s != nil {
			got = fmt.Sprint(s.First, "..", s.Last())
		}
		testkit.Equal(t, fmt.Sprintf("after %d and up to %d", limits[0], limits[1]), got, want)
	}
}

func TestASegmentFitsOnlyWithoutAGapAndMayOverlapWhatIsHeld(t *testing.T) {
	w, writer, log := newLog(t)
	box := w.Box("00001")
	first, rest := testkit.Must(writer.Segment(log, 0, 1)), testkit.Must(writer.Segment(log, 1, 0))
	testkit.Equal(t, "the rest alone", ledgerOf(box).Fits(rest), ledger.ErrGap)
	testkit.Check(t, box.Ingest(t.Context(), []*wire.Segment{first}))
	for _, s := range []*wire.Segment{first, rest, testkit.Must(writer.Segment(log, 0, 0))} {
		testkit.Check(t, ledgerOf(box).Fits(s))
		testkit.Equal(t, fmt.Sprint("holds up to ", s.Last()), testkit.Must(ledgerOf(box).Holds(s)), s == first)
	}
}

func TestASegmentOfAnotherHistoryIsAFork(t *testing.T) {
	_, writer, log := newLog(t)
	segment := testkit.Must(writer.Segment(log, 2, 0))
	other := testkit.Must(wire.DecodeEntry(segment.Entries[0]))
	other.Officer = "minh"
	segment.Entries[0] = testkit.Must(wire.EncodeEntry(other))
	testkit.Equal(t, "another third entry", ledgerOf(writer).Fits(segment), ledger.ErrFork)
}

func TestEachEntryNamesTheHashOfTheOneBeforeAndNothingLiesPastTheHead(t *testing.T) {
	_, writer, log := newLog(t)
	led := ledgerOf(writer)
	hash, _, err := led.HashAt(log, 2)
	testkit.Check(t, err)
	testkit.Equal(t, "the third entry's predecessor",
		testkit.Must(wire.DecodeEntry(testkit.Must(led.Entry(log, 3)))).Prev, hash)
	for _, seq := range []uint64{0, 4} {
		_, held, err := led.HashAt(log, seq)
		if held || err != nil || testkit.Must(led.Entry(log, seq)) != nil {
			t.Errorf("entry %d is held: %v, %v", seq, held, err)
		}
	}
}

func TestAnEntryNamesEachOfItsRecordsOnce(t *testing.T) {
	ref := newHistory(peerLog, 1).ref()
	petition, task := crdt.Op{Collection: "petitions", Record: ref}, crdt.Op{Collection: "tasks", Record: ref}
	got := ledger.RecordsOf(&crdt.Entry{Ops: []crdt.Op{petition, petition, task, petition}})
	testkit.Equal(t, "the records", got, []ledger.RecordName{ledger.RecordOf(&petition), ledger.RecordOf(&task)})
}
