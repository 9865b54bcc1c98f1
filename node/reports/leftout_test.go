package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/portallists"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/reports/stock"
)

func TestAReportSaysHowManyRowsOfThePortalItLacks(t *testing.T) {
	w := newApart(t)
	const code = "H04.1-261201-0001"
	testkit.Check(t, portallists.NoteRows(t.Context(), w.a.node, "Lan", portallists.List{Rows: []portallists.Row{
		{Code: code, From: "2026-12-01", Until: "2026-12-02"},
		{Code: "H04.1-251001-0001", From: "2025-10-01", Until: "2025-10-02"},
	}}))
	w.ask(must(stock.Monthly(2026, 12)), false)
	w.same("in the draft", w.page(w.a).LeftOut, 1)
	w.play("a, meet")
	w.a.node.Create("dossiers", map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "MaTrenCong": code})
	w.same("as it was sent", w.page(w.a).LeftOut, 1)
	w.same("in the total", w.page(w.hub).LeftOut, 1)
	wantFootnote(t, w.page(w.a), "còn thiếu 1 dòng")
	wantFootnote(t, w.page(w.hub), "còn thiếu 1 dòng")
	w.play("a, meet")
	w.same("after sending it again", w.page(w.hub).LeftOut, 0)
}
