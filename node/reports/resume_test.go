package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/reports"
	"github.com/vungxa/vungxa/node/reports/stock"
	"github.com/vungxa/vungxa/node/schema"
)

func TestAnInterruptedRequestAndItsClosingAreCompletedByRetriesAfterRestarts(t *testing.T) {
	t.Parallel()
	w, ctx := testkit.NewWorld(t), t.Context()
	province, box := w.Province("00001", "00002"), w.Box("00002")
	desk := func(n *testkit.Node) *reports.Desk {
		return &reports.Desk{Engine: n, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: w.Now}
	}
	restarted := func() *reports.Desk {
		province.Restart()
		d := desk(province)
		d.SaveIn = province.SaveIn
		return d
	}
	order := reports.Order{
		Template: must(stock.Monthly(2026, 11)), Title: "Tháng 11", From: "2026-10-15", To: "2026-11-14",
		Due: w.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/00001", "c/00002"},
	}
	province.FailAfter(3) // The second commune has the template, but not the request.
	_, err := restarted().Request(ctx, "Lan", order)
	testkit.Equal(t, "the first attempt", err, testkit.ErrInterrupted)
	d := restarted()
	id := must(d.Request(ctx, "Lan", order))
	testkit.Equal(t, "reports", len(must(d.List())), 1)
	testkit.Equal(t, "communes", must(d.List())[0].Communes, 2)
	testkit.Equal(t, "commits", must(province.Applied()), 4)
	w.Sync(province, box)
	testkit.Equal(t, "the second commune can fill it in", must(desk(box).Open(ctx, id, "", 0)).Editing, true)

	province.FailAfter(1)
	testkit.Equal(t, "the first closing", d.Close(ctx, "Lan", id, true), testkit.ErrInterrupted)
	testkit.Equal(t, "closed half way", must(d.List())[0].Closed, false)
	d = restarted()
	check(d.Close(ctx, "Lan", id, true))
	testkit.Equal(t, "closed", must(d.List())[0].Closed, true)
}
