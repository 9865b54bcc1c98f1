package figures_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// afterCrash opens the figures from what the province's store holds now, and reports whether they counted the records.
func afterCrash(t *testing.T, w *testkit.World, province *testkit.Node) (f *figures.Figures, counted bool) {
	f = testkit.Must(figures.Open(views.Source{
		Store: province.Store, Pack: testkit.Pack(t), Scopes: []crdt.Scope{"p/04", "c/00001", "c/00002"},
		NowMS: func() int64 { return w.Now().UnixMilli() }, Tell: func() {},
		Read: func(*store.Tx, *crdt.Record) (views.Record, error) {
			counted = true
			return views.Record{}, nil
		},
	}))
	f.Wait()
	return f, counted
}

func sameFigures(t *testing.T, got, want *figures.Figures) {
	t.Helper()
	testkit.Equal(t, "the sums", testkit.Must(got.DailySums()), testkit.Must(want.DailySums()))
	sameSplits(t, got, want)
	testkit.Equal(t, "the monthly figures",
		testkit.Must(got.Answer(0)).Sets, testkit.Must(want.Answer(0)).Sets)
}

func sameSplits(t *testing.T, got, want *figures.Figures) {
	t.Helper()
	q := figures.Query{Range: november, By: "kind"}
	for _, id := range []string{received, "petitions.overdue"} {
		testkit.Equal(t, id+" by kind",
			testkit.Must(got.Split(t.Context(), q, id)), testkit.Must(want.Split(t.Context(), q, id)))
	}
}

func TestAProvinceReadsNoRecordForItsFiguresAfterACrash(t *testing.T) {
	w, box := newBox(t)
	province := w.Province("00001", "00002")
	first := receive(box, "waste", w.Now())
	w.Push(box, province)
	for round := range 3 { // The table is stored under each of its names.
		province.Restart()
		late := receive(box, "waste", w.Now().AddDate(0, 0, -40))
		box.Edit("petitions", late, map[string]any{"HanGiaiQuyet": w.Now().Add(time.Hour).UnixMilli()})
		w.Push(box, province)
		box.Edit("petitions", first, map[string]any{"NgayTiepNhan": w.Now().AddDate(0, 0, -round).UnixMilli()})
		box.Edit("petitions", late, map[string]any{"LinhVuc": nil})
		gone := receive(box, "waste", w.Now())
		w.Push(box, province)
		box.Write(engine.Change{Collection: "petitions", Record: &gone, Delete: true})
		w.Push(box, province)
		w.Advance(48 * time.Hour)

		resumed, counted := afterCrash(t, w, province)
		testkit.Equal(t, "records were counted", counted, false)
		sameFigures(t, resumed, province.Figures())
		sameSplits(t, resumed, box.Figures())
	}

	// An older program changes records without logging that.
	testkit.Check(t, province.Store.Update(func(tx *store.Tx) error {
		_, err := views.Advance(tx)
		return err
	}))
	receive(box, "waste", w.Now())
	w.Push(box, province)
	_, counted := afterCrash(t, w, province)
	testkit.Equal(t, "records were counted after a gap", counted, true)
}

func TestALongLogIsReplacedByTheTable(t *testing.T) {
	w, box := newBox(t)
	province := w.Province("00001", "00002")
	receive(box, "waste", w.Now())
	w.Push(box, province)
	province.Figures().PretendLongLog()
	receive(box, "waste", w.Now())
	w.Push(box, province)
	province.Figures().AwaitKeeper()

	items := 0
	testkit.Check(t, province.Store.View(func(tx *store.Tx) error {
		return tx.Locals("view-log", func(string, []byte) error { items++; return nil })
	}))
	testkit.Equal(t, "items of the log", items, 0)
	resumed, counted := afterCrash(t, w, province)
	testkit.Equal(t, "records were counted", counted, false)
	sameFigures(t, resumed, province.Figures())
}
