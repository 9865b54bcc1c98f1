package search_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/testkit"
)

// The pages are short, so that the bitmaps are used as they are in a large province.
func TestAProvincesListsHaveTheRightRecordsInOrder(t *testing.T) {
	type dossier struct {
		id       crdt.RecordID
		scope    crdt.Scope
		name     string
		received int64
	}
	w := testkit.NewWorld(t)
	province := w.Province("00001", "00002")
	var all []dossier
	for office, commune := range []string{"00001", "00002"} {
		box := w.Box(commune)
		for first := 0; first < 150; first += 30 {
			save := engine.Save{Officer: "lan", Class: crdt.ClassRecords}
			for i := first; i < first+30; i++ {
				save.Changes = append(save.Changes, engine.Change{Collection: "dossiers", Values: map[string]any{
					"MaTTHC": "1.001193", "ChuHoSo": []string{"Sùng", "Sùng", "Giàng"}[i%3],
					"NgayTiepNhan": w.Now().UnixMilli() - int64(2*i+office)*60_000,
				}})
			}
			testkit.Must(box.Save(t.Context(), save))
		}
		box.Write(engine.Change{Collection: "dossiers", Record: &box.All("dossiers")[0].ID, Delete: true})
		w.Push(box, province)
	}
	for _, r := range province.All("dossiers") {
		all = append(all, dossier{r.ID, r.Scope, r.Values["ChuHoSo"].(string), r.Values["NgayTiepNhan"].(int64)})
	}
	slices.SortFunc(all, func(a, b dossier) int { return cmp.Compare(b.received, a.received) })
	since := all[200].received
	recent := []search.Filter{{Field: "NgayTiepNhan", Op: search.From, Value: since}}
	for _, q := range []search.Query{
		{Scope: "c/00001"}, {Scope: "c/00002", Text: "Giàng"}, {Text: "Sùng"}, {Scope: "c/00002", Filters: recent},
		{Scope: "c/00001", SortField: "NgayTiepNhan"}, {Scope: "c/00001", Text: "Vàng"},
	} {
		var want, got []crdt.RecordID
		for _, d := range all {
			if cmp.Or(q.Scope, d.scope) == d.scope && cmp.Or(q.Text, d.name) == d.name &&
				(q.Filters == nil || d.received >= since) {
				want = append(want, d.id)
			}
		}
		if q.SortField != "" {
			slices.Reverse(want)
		}
		q.Collection, q.Limit = "dossiers", 2
		for more := true; more; more = q.Cursor != "" {
			page := testkit.Must(province.Search(t.Context(), q))
			testkit.Equal(t, fmt.Sprint("the total of ", q), page.Total, len(want))
			for _, item := range page.Items {
				got = append(got, item.ID)
			}
			q.Cursor = page.Next
		}
		testkit.Equal(t, fmt.Sprint("the records of ", q), got, want)
	}
}

// boxWithOldNamesakes returns a machine with n dossiers, of which the older half are of people called Sùng.
func boxWithOldNamesakes(t testing.TB, n int) *testkit.Node {
	w := testkit.NewWorld(t)
	box := w.Box("00001")
	for first := 0; first < n; first += 30 {
		save := engine.Save{Officer: "lan", Class: crdt.ClassRecords}
		for i := first; i < first+30; i++ {
			save.Changes = append(save.Changes, engine.Change{Collection: "dossiers", Values: map[string]any{
				"MaTTHC": "1.001193", "ChuHoSo": []string{"Giàng", "Sùng"}[2*i/n],
				"NgayTiepNhan": w.Now().UnixMilli() - int64(i)*60_000,
			}})
		}
		testkit.Must(box.Save(t.Context(), save))
	}
	return box
}

// There are enough dossiers for the walk to end at a long gap, before its budget does.
func TestMatchesFarDownTheOrderAreFound(t *testing.T) {
	const n = 1200
	box := boxWithOldNamesakes(t, n)
	page := testkit.Must(box.Search(t.Context(), search.Query{Collection: "dossiers", Text: "Sùng", Limit: 2}))
	testkit.Equal(t, "the total", page.Total, n/2)
	testkit.Equal(t, "the length of the page", len(page.Items), 2)
	newest := testkit.Start.UnixMilli() - n/2*60_000
	testkit.Equal(t, "the first match's time", page.Items[0].Values["NgayTiepNhan"], newest)
}

func BenchmarkMatchesFarDownTheOrder(b *testing.B) {
	box := boxWithOldNamesakes(b, 12_000)
	b.ReportAllocs()
	for b.Loop() {
		testkit.Must(box.Search(b.Context(), search.Query{Collection: "dossiers", Text: "Sùng", Limit: 2}))
	}
}
