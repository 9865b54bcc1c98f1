package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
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

func TestAFormOfOnlyHeadingsIsPreviewedAndSentAsAList(t *testing.T) {
	t.Parallel()
	w, ctx := testkit.NewWorld(t), t.Context()
	province, box := w.Province("00001"), w.Box("00001")
	pack := func() *schema.Pack { return testkit.Pack(t) }
	asking := &reports.Desk{Engine: province, Pack: pack, Now: w.Now, SaveIn: province.SaveIn}
	order := reports.Order{
		Template: must(must(stock.Draw("DANH SÁCH\n!STT|Họ và tên|Số tiền")).WriteToBuffer()).Bytes(), Title: "Hỗ trợ",
		From: "2026-10-15", To: "2026-11-14", Due: w.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/00001"},
	}
	testkit.Equal(t, "the preview's table", must(asking.Try(ctx, order)).Tying.Lines[0].Shape, "list")
	id := must(asking.Request(ctx, "Lan", order))
	w.Sync(province, box)
	office := &reports.Desk{Engine: box, Pack: pack, Now: w.Now}
	typed := must(form.Decode("B3=An|B5+1=Ba|C3=5"))
	check(office.Type(ctx, id, typed, form.Ref{}))
	filled := must(must(office.Open(ctx, id, "", 0)).Workbook())
	taken := must(must(form.ReadStored(must(form.WithListRows(order.Template)), nil)).Take(filled))
	for ref, want := range typed {
		testkit.Equal(t, ref.String(), taken[ref], want)
	}
}
