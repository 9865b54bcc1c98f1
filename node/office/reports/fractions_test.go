package reports_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestADoubtfulFractionIsShownAtTheCommuneAndTheProvince(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes("!Việc|Số người|Dân số|Kênh (km)|Lúa (ha)|Gà (nghìn con)\n|Một|{#,##0}||||")), false)
	questioned := func(p peer) string {
		var cells []string
		for _, found := range w.page(p).Findings {
			cells = append(cells, found.Ref)
		}
		return strings.Join(cells, " ")
	}
	w.enter(w.a, "B2=4,25|C2=4,255|D2=2,125|E2=4,25|F2=4,25")
	w.same("at the commune", questioned(w.a), "B2 C2 D2")
	w.play("a, meet")
	w.same("at the province", questioned(w.hub), "B2 C2 D2")
}

func TestCasualtiesAreWholeAndNotNegative(t *testing.T) {
	w := newStorm(t)
	for _, cell := range []string{"D8", "D9", "D10"} {
		for _, value := range []string{"1,5", "-2"} {
			w.enter(w.a, cell+"="+value)
			err := w.a.Send(t.Context(), "Hoa", w.id, w.page(w.a).Version, false)
			w.same(cell+"="+value, node.CodeOf(err), node.Invalid)
		}
		w.submit(w.a, cell+"=Đang thống kê")
	}
}
