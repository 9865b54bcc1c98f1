package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestAReportSaysHowManyOfItsRecordsAreUndecided(t *testing.T) {
	w := newApart(t)
	w.a.Undecided = findings.Undecided(w.a.node.Engine, w.a.Pack(), nil)
	id := w.a.node.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": "2", "NgayTiepNhan": w.nodes.Now().UnixMilli(),
	})
	uncounted := w.a.node.Create("hamlets", map[string]any{"Ten": "Nà Pò"})
	w.ask(must(stock.Monthly(2026, 12)), false)
	for name, p := range map[string]peer{"Một": w.a, "Hai": w.b} {
		p.node.Edit("dossiers", id, map[string]any{"ChuHoSo": name})
		p.node.Edit("hamlets", uncounted, map[string]any{"Ten": name})
	}
	w.meet()
	w.same("in the draft", w.page(w.a).Undecided, 1)
	w.play("a, meet")
	w.a.node.Edit("dossiers", id, map[string]any{"ChuHoSo": "Hai"})
	w.same("as it was sent", w.page(w.a).Undecided, 1)
	w.same("in the total", w.page(w.hub).Undecided, 1)
	w.play("a, meet")
	w.same("after sending it again", w.page(w.hub).Undecided, 0)
}
