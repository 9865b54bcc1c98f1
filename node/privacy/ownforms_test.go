package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestErasingADocumentErasesTheFormThatWasMadeOfItsFile(t *testing.T) {
	o := newOffice(t)
	document := o.add("documents", map[string]any{"TrichYeu": "V/v xác minh hoàn cảnh bà " + name})
	desk := &reports.Desk{Engine: o.box, Pack: o.cfg.Pack, Now: o.Now}
	order := reports.Order{
		Template: testkit.Must(stock.Bytes("BIỂU\n!Chỉ tiêu|Số lượng\n|Trâu|\n|Bò|")),
		Title:    "Biểu", From: "2026-11-01", To: "2026-11-30",
	}
	source := reports.FormSource{Collection: "documents", Record: o.record(document).ID.String(), File: "f1"}
	testkit.Must(desk.AddOwn(t.Context(), "Hoa", order, source))
	check(t, o.erase("theo đơn", document))
	for range 2 {
		check(t, desk.FollowSources(t.Context(), o.box, o.cfg.Erasures))
	}
	equal(t, "the forms", len(testkit.Must(desk.OwnForms(t.Context(), true))), 0)
	equal(t, "the orders for the document, the copy and the form", len(testkit.Must(o.Overview(t.Context())).Orders), 3)
}
