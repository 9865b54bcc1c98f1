package privacy

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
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

func TestASearchQuotesAnOwnFormOnlyToWhoeverMayOpenIt(t *testing.T) {
	o := newOffice(t)
	document := o.record(o.add("documents", map[string]any{"TrichYeu": "V/v xác minh"}))
	desk := &reports.Desk{Engine: o.box, Pack: o.cfg.Pack, Now: o.Now}
	order := reports.Order{
		Template: testkit.Must(stock.Bytes("BIỂU\n!TT|Họ và tên|Địa chỉ\n|1||")),
		Title:    "Biểu", From: "2026-11-01", To: "2026-11-30",
	}
	source := reports.FormSource{Collection: "documents", Record: document.ID.String(), File: "f1"}
	id := testkit.Must(desk.AddOwn(t.Context(), "Hoa", order, source))
	check(t, desk.Type(t.Context(), id, testkit.Must(form.Decode("B3="+name+"|C3=cuối dốc"))))
	check(t, desk.Send(t.Context(), "Hoa", id, testkit.Must(desk.Open(t.Context(), id, "", 0)).Version, false))
	dossier := o.dossier(name)
	for _, mayOpen := range []bool{true, false} {
		caller := route.Caller{Records: visible.New(visible.Config{
			Unfiltered: o.box.Engine, Pack: o.cfg.Pack,
			HasCaller:   func(context.Context) bool { return true },
			Limits:      func(context.Context) visible.Limits { return visible.Limits{} },
			BeyondToken: func(_ context.Context, c *schema.Collection) bool { return c.ID == "documents" && !mayOpen },
			Saw:         func(context.Context, bool, ...*engine.View) {},
			Hid:         func(context.Context, crdt.RecordID, string) {},
		})}
		found := testkit.Must(o.Holdings(t.Context(), dossier, o.sightOf(t.Context(), caller)))
		if len(found) != 2 || strings.Contains(asJSON(found), "cuối dốc") != mayOpen {
			t.Errorf("she may open it: %t, and finds %s", mayOpen, asJSON(found))
		}
	}
}
