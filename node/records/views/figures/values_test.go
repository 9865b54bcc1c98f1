package figures_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

const received, onTime = "petitions.received", "petitions.on_time"

var november = testkit.Must(tally.ParseRange("2026-11-01..2026-11-30"))

func newBox(t *testing.T) (*testkit.World, *testkit.Node) {
	t.Parallel()
	w := testkit.NewWorld(t)
	return w, w.Box("00001")
}

func receive(n *testkit.Node, topic any, at time.Time) crdt.RecordID {
	return n.Create("petitions", map[string]any{"NoiDung": "A", "LinhVuc": topic, "NgayTiepNhan": at.UnixMilli()})
}

func value(t *testing.T, n *testkit.Node, q figures.Query, id string) formula.Value {
	return testkit.Must(n.Figures().Values(t.Context(), q, id))[0]
}

func TestACountFollowsSavesByTheDayInVietnamAndSurvivesARestart(t *testing.T) {
	_, box := newBox(t)
	q, midnight := figures.Query{Range: november}, november.From.Start(testkit.Pack(t).Zone())
	october, first := receive(box, "waste", midnight.Add(-time.Millisecond)), receive(box, "waste", midnight)
	testkit.Equal(t, "at first", value(t, box, q, received), formula.Exactly(1))
	box.Edit("petitions", october, map[string]any{"NgayTiepNhan": midnight.UnixMilli()})
	testkit.Equal(t, "after a correction", value(t, box, q, received), formula.Exactly(2))
	box.Write(engine.Change{Collection: "petitions", Record: &first, Delete: true})
	box.Restart()
	testkit.Equal(t, "after a deletion and a restart", value(t, box, q, received), formula.Exactly(1))
}

func TestNoRecordsGiveZeroNoShareAndInTheFutureNothing(t *testing.T) {
	_, box := newBox(t)
	q := figures.Query{Range: november}
	testkit.Equal(t, "a count", value(t, box, q, received), formula.Exactly(0))
	testkit.Equal(t, "a share", value(t, box, q, onTime).State, formula.NotApplicable)
	q.Range = testkit.Must(tally.ParseRange("2026-11-24..2026-11-30"))
	testkit.Equal(t, "a count from tomorrow", value(t, box, q, received).State, formula.Unknown)
}

func TestUnsentSavesBoundACountUnlessOneMayChangeManyRecords(t *testing.T) {
	w, box := newBox(t)
	receive(box, "waste", w.Now())
	q := figures.Query{Range: november, Unsent: 3}
	testkit.Equal(t, "three single saves", value(t, box, q, received), formula.Between(1, 0, 4))
	q.Unbounded = true
	testkit.Equal(t, "an import", value(t, box, q, received), formula.Unbounded(1))
}

func TestAProvinceSplitsAFigureAsAnOfficeDoesAndListsItsRecords(t *testing.T) {
	w, box := newBox(t)
	other, province := w.Box("00002"), w.Province("00001", "00002")
	for _, topic := range []any{"waste", "roads", "waste", nil} {
		receive(box, topic, w.Now())
	}
	receive(other, "water", w.Now())
	w.Push(box, province)
	w.Push(other, province)

	q := figures.Query{Range: november, Scopes: []string{"c/00001"}, By: "kind"}
	want := []figures.Part{
		{Key: "", Value: formula.Exactly(1)}, {Key: "roads", Value: formula.Exactly(1)},
		{Key: "waste", Value: formula.Exactly(2)},
	}
	testkit.Equal(t, "at the office", testkit.Must(box.Figures().Split(t.Context(), q, received)), want)
	testkit.Equal(t, "at the province", testkit.Must(province.Figures().Split(t.Context(), q, received)), want)
	q.Keys = []string{"waste"}
	rows := 0
	testkit.Check(t, province.Figures().Rows(t.Context(), q, received,
		func(*views.Record) bool { rows++; return true }))
	testkit.Equal(t, "the records behind one part", rows, 2)
}

func TestAnUnknownFigureOrDimensionIsRefused(t *testing.T) {
	_, box := newBox(t)
	_, err := box.Figures().Values(t.Context(), figures.Query{Range: november}, "none")
	testkit.Refused(t, "an unknown figure", err, node.NotFound)
	_, err = box.Figures().Values(t.Context(), figures.Query{Range: november, By: "none"}, received)
	testkit.Refused(t, "an unknown dimension", err, node.Invalid)
}

func TestNoFigureIsSplitByAKindThatAnErasureRemoves(t *testing.T) {
	for id, counted := range testkit.Pack(t).Counted {
		if kind, ok := counted.FieldFor("kind"); ok && slices.Contains(counted.Collection.PersonalFields(), kind) {
			t.Errorf("the sums of %s are kept by %s", id, kind.Name)
		}
	}
}
