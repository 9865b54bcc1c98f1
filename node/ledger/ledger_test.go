package ledger_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/ledger"
)

// newLog returns a machine that has saved three times. It has sealed the first save alone, and the others together.
func newLog(t *testing.T) (w *enginetest.World, writer *enginetest.Node, log crdt.LogID) {
	t.Parallel()
	w = enginetest.New(t)
	writer = w.Laptop("00001")
	id := writer.Create("petitions", map[string]any{"NoiDung": "A"})
	writer.Log() // Asking for the heads seals them.
	writer.Edit("petitions", id, map[string]any{"NoiDung": "B"})
	writer.Edit("petitions", id, map[string]any{"NoiDung": "C"})
	return w, writer, writer.Log()
}

func ledgerOf(n *enginetest.Node) *ledger.Ledger { return &ledger.Ledger{Store: n.Store} }

func TestASegmentEndsOnlyAtASeal(t *testing.T) {
	_, writer, log := newLog(t)
	for limits, want := range map[[2]uint64]string{
		{0, 0}: "1..3", {0, 2}: "1..1", {1, 0}: "2..3", {2, 3}: "3..3", {1, 2}: "none", {3, 0}: "none",
	} {
		got := "none"
		if s := enginetest.Must(ledgerOf(writer).Segment(log, limits[0], limits[1])); s != nil {
			got = fmt.Sprint(s.First, "..", s.Last())
		}
		enginetest.Equal(t, fmt.Sprintf("after %d and up to %d", limits[0], limits[1]), got, want)
	}
}

func TestASegmentFitsOnlyWithoutAGapAndMayOverlapWhatIsHeld(t *testing.T) {
	w, writer, log := newLog(t)
	box := w.Box("00001")
	first, rest := enginetest.Must(writer.Segment(log, 0, 1)), enginetest.Must(writer.Segment(log, 1, 0))
	enginetest.Equal(t, "the rest alone", ledgerOf(box).Fits(rest), ledger.ErrGap)
	enginetest.Check(t, box.Ingest(t.Context(), []*wire.Segment{first}))
	for _, s := range []*wire.Segment{first, rest, enginetest.Must(writer.Segment(log, 0, 0))} {
		enginetest.Check(t, ledgerOf(box).Fits(s))
		enginetest.Equal(t, fmt.Sprint("holds up to ", s.Last()), enginetest.Must(ledgerOf(box).Holds(s)), s == first)
	}
}

func TestASegmentOfAnotherHistoryIsAFork(t *testing.T) {
	_, writer, log := newLog(t)
	segment := enginetest.Must(writer.Segment(log, 2, 0))
	other := enginetest.Must(wire.DecodeEntry(segment.Entries[0]))
	other.Officer = "minh"
	segment.Entries[0] = enginetest.Must(wire.EncodeEntry(other))
	enginetest.Equal(t, "another third entry", ledgerOf(writer).Fits(segment), ledger.ErrFork)
}

func TestEachEntryNamesTheHashOfTheOneBeforeAndNothingLiesPastTheHead(t *testing.T) {
	_, writer, log := newLog(t)
	led := ledgerOf(writer)
	hash, _, err := led.HashAt(log, 2)
	enginetest.Check(t, err)
	enginetest.Equal(t, "the third entry's predecessor",
		enginetest.Must(wire.DecodeEntry(enginetest.Must(led.Entry(log, 3)))).Prev, hash)
	for _, seq := range []uint64{0, 4} {
		_, held, err := led.HashAt(log, seq)
		if held || err != nil || enginetest.Must(led.Entry(log, seq)) != nil {
			t.Errorf("entry %d is held: %v, %v", seq, held, err)
		}
	}
}
