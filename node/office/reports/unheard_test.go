package reports_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestADraftNamesTheMachinesThatWereNotHeardSinceItsPeriodEnded(t *testing.T) {
	w := newApart(t)
	midnight := time.Date(2026, 9, 30, 17, 0, 0, 0, time.UTC).UnixMilli() // in Vietnam
	colleagues := []roster.Colleague{{Name: "before", HeardMS: midnight - 1}, {Name: "after", HeardMS: midnight}}
	w.a.Colleagues = func() ([]roster.Colleague, error) { return colleagues, nil }
	w.id = must(w.hub.Request(w.Context(), "Lan", reports.Order{
		Template: must(stock.Monthly(2026, 9)), Title: "Báo cáo", From: "2026-09-01", To: "2026-09-30",
		Due: w.nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/" + communeCode},
	}))
	w.meet()
	w.same("in the draft", w.page(w.a).Unheard, colleagues[:1])
}
