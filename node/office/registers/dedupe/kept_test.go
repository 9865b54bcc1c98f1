package dedupe

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// receive saves some dossiers of different people, who are numbered from first on.
func receive(t *testing.T, n *testkit.Node, first, count int) (ids []crdt.RecordID) {
	var all []engine.Change
	for i := range count {
		all = append(all, engine.Change{Collection: "dossiers", Values: with(dossier, values{
			"MaDoiTuong": fmt.Sprintf("004190%06d", first+i), "NgayTiepNhan": testkit.Start.UnixMilli(),
		})})
	}
	for some := range slices.Chunk(all, 25) {
		save := engine.Save{Officer: "Hoa", Class: crdt.ClassRecords, Changes: some}
		ids = append(ids, testkit.Must(n.Save(t.Context(), save))...)
	}
	return ids
}

// figureOf returns a function that gives a figure's undecided records, and how many reads that took.
func figureOf(t *testing.T, n *testkit.Node, atProvince bool) func() (undecided, reads int) {
	n.Figures().Wait()
	m, desk := newMachine(t, n), testkit.Must(overview.Open(n, testkit.Pack(t), nil))
	m.service.CountsOnly = atProvince
	desk.Undecided = findings.Undecided(n.Engine, testkit.Pack(t), m.service.Part().Counted)
	return func() (undecided, reads int) {
		reads = n.Reads(func() {
			q := testkit.Must(desk.Query(overview.Question{}))
			undecided = testkit.Must(desk.Explain(t.Context(), q, "dossiers.received")).Reach.Undecided
		})
		return undecided, reads
	}
}

func TestAFigureReadsNoPairAgainThatHasNotChanged(t *testing.T) {
	const pairs, fewReads = 60, 25
	w := testkit.NewWorld(t)
	a, b, province := w.Box("03646"), w.Laptop("03646"), w.Province("03646")
	_, withoutPairs := figureOf(t, a, false)()
	ids := receive(t, a, 0, pairs)
	receive(t, b, 0, pairs)
	nodes := map[string]*testkit.Node{"office": a, "province": province}
	expect := func(when string, want, furtherReads int) {
		t.Helper()
		mostReads := withoutPairs + furtherReads
		w.Sync(a, b)
		w.Sync(a, province)
		for name, n := range nodes {
			if got, reads := figureOf(t, n, n == province)(); got != want || reads > mostReads {
				t.Errorf("%s, %s: %d undecided with %d reads, want %d with at most %d",
					name, when, got, reads, want, mostReads)
			}
		}
	}
	expect("at first", 2*pairs, 30*pairs)
	receive(t, a, 1000, 600)
	expect("after a large sync", 2*pairs, fewReads)
	a.Restart()
	province.Restart()
	expect("after a start", 2*pairs, fewReads)
	a.Edit("dossiers", ids[0], values{"NgayTiepNhan": testkit.Start.AddDate(-1, 0, 0).UnixMilli()})
	expect("after a copy has moved to another year", 2*pairs-1, fewReads)
	a.Edit("dossiers", ids[1], values{"MaDoiTuong": "004190999999"})
	expect("after a correction", 2*pairs-3, pairs+fewReads)
	receive(t, b, 2000, 1)
	receive(t, a, 2000, 1)
	w.Sync(a, b)
	w.Sync(a, province)
	a.Restart()
	province.Restart()
	expect("after a new pair and a start", 2*pairs-1, pairs+fewReads)
}
