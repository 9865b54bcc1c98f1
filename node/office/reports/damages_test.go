package reports_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/testkit"
)

func (w *apart) listMissing(p peer, head string, missing int64) crdt.RecordID {
	return p.node.Create("damages", map[string]any{"ChuHo": head, "Ngay": w.page(p).Report.From, "MatTich": missing})
}

// draftCell reopens the report, and returns one of its inputs.
func (w *apart) draftCell(p peer, ref string) reports.ReportInput {
	w.enter(p, "")
	return w.shownInput(p, ref)
}

func (w *apart) shownInput(p peer, ref string) (input reports.ReportInput) {
	for _, block := range w.page(p).Blocks {
		for _, row := range block.Rows {
			for _, c := range row.Cells {
				if c.Ref == ref {
					input = *c.Input
				}
			}
		}
	}
	return input
}

func (w *apart) wantOffer(p peer, ref, value, counted string) {
	w.Helper()
	c := w.draftCell(p, ref)
	testkit.Equal(w.T, "the value and the count of "+ref, []string{c.Value, c.Counted}, []string{value, counted})
}

func TestHouseholdsFillEmptyCellsAndNeverReplaceAQuickTotal(t *testing.T) {
	w, missing := newStorm(t), must(form.ParseRef("D9"))
	w.play("a D9=2 người, meet")
	w.acknowledge(w.emergencies()[0])
	w.listMissing(w.a, "Lò Văn Hòa", 1)
	w.listMissing(w.b, "lo van hoa", 1)
	w.meet()
	for _, p := range []peer{w.a, w.b} {
		w.wantOffer(p, "D9", "2", "1")
		w.wantOffer(p, "D11", "1", "1")
		w.wantOffer(p, "D8", "", "")
	}
	testkit.Equal(t, "records behind the cell", len(must(w.a.Rows(t.Context(), w.id, missing))), 1)

	check(w.a.Type(t.Context(), w.id, nil, missing))
	w.play("a, meet")
	w.wantOffer(w.b, "D9", "1", "1")
	testkit.Equal(t, "alerts after one was found", len(w.emergencies()), 0)
}

func TestAMissingPersonWhoIsFoundDeadAlertsAgain(t *testing.T) {
	w := newStorm(t)
	id := w.listMissing(w.a, "Lò Văn Hòa", 1)
	w.play("a, meet")
	w.acknowledge(w.emergencies()[0])
	w.a.node.Edit("damages", id, map[string]any{"MatTich": int64(0), "Chet": int64(1)})
	w.wantOffer(w.a, "D9", "0", "0")
	w.play("a, meet")
	testkit.Equal(t, "the alert", w.emergencies()[0].Summary.EN, "1 dead")
}

func TestTheListOffersNoZeroForWhatNobodyEntered(t *testing.T) {
	w := newStorm(t)
	w.play("a D8=1|D15=1|E15=1, meet")
	w.listMissing(w.a, "Lò Văn Hòa", 1)
	for _, ref := range []string{"D8", "D15", "E15"} {
		check(w.a.Type(t.Context(), w.id, nil, must(form.ParseRef(ref))))
		w.wantOffer(w.a, ref, "1", "")
	}
}

func TestAnUnsentCellFollowsTheListAfterItsOfferIsTaken(t *testing.T) {
	w := newStorm(t)
	w.enter(w.a, "D11=12")
	w.listMissing(w.a, "Lò Văn Hòa", 0)
	check(w.a.Type(t.Context(), w.id, nil, must(form.ParseRef("D11"))))
	w.listMissing(w.a, "Vàng A Chu", 0)
	w.wantOffer(w.a, "D11", "2", "2")
}

func TestEachDisasterCountsItsOwnHouseholds(t *testing.T) {
	w := newStorm(t)
	first := w.id
	w.listMissing(w.a, "Lò Văn Hòa", 1)
	w.nodes.Advance(10 * 24 * time.Hour)
	w.id = must(w.a.BeginDisasterOf(t.Context(), "Hoa", "", w.nodes.Now(), nil))
	w.wantOffer(w.a, "D9", "", "")
	w.listMissing(w.a, "Lò Văn Hòa", 3)
	w.wantOffer(w.a, "D9", "3", "3")
	w.id = first
	w.wantOffer(w.a, "D9", "1", "1")
}

func TestANumberMayBeTypedWithItsCellsOwnUnit(t *testing.T) {
	w := newStorm(t)
	for _, c := range []struct{ ref, typed, want string }{
		{"D8", "2 người", "2"}, {"D8", "02 Nguoi", "2"}, {"D15", "1 nhà", "1"}, {"D21", "1,5ha", "1,5"},
		{"D28", "1.200 m", "1200"}, {"E15", "450 triệu", "450"}, {"E15", "450 triệu đồng", "450"},
		{"D8", "2 hộ", ""}, {"D21", "3 sào", ""}, {"D28", "2 km", ""}, {"D28", "5 m²", ""}, {"D28", "2,000 m", ""},
		{"E15", "1 nhà", ""}, {"E15", "2 tỷ", ""}, {"E15", "450.000.000 đồng", ""},
	} {
		w.enter(w.a, c.ref+"="+c.typed)
		if got := w.draftCell(w.a, c.ref); (got.Fault != nil) != (c.want == "") || c.want != "" && got.Value != c.want {
			t.Errorf("%q in %s became %q, %v", c.typed, c.ref, got.Value, got.Fault)
		}
	}
}

func TestDongInAColumnOfMillionsAreQuestionedButSent(t *testing.T) {
	w := newStorm(t)
	w.play("a E15=450.000.000|E28=120.000|D25=600.000, meet")
	w.enter(w.a, "")
	for _, p := range []peer{w.a, w.hub} {
		if found := w.page(p).Findings; len(found) != 1 || found[0].Ref != "E15" {
			t.Errorf("got %+v, want a question about E15", found)
		}
	}
}

func TestAHouseInTwoClassesIsPointedOutUntilItsRowIsSettled(t *testing.T) {
	w := newStorm(t)
	for class, p := range map[string]peer{"3": w.a, "5": w.b} {
		p.node.Create("damages", map[string]any{"ChuHo": "Lò Văn Hòa", "Ngay": w.page(p).Report.From, "Nha": class})
	}
	w.play("a, b, meet")
	testkit.Equal(t, "marked beside the total", w.page(w.hub).Communes[0].Merged, true)
	workbook := func() *excelize.File {
		return must(excelize.OpenReader(bytes.NewReader(must(w.page(w.hub).Workbook()))))
	}
	testkit.Equal(t, "named in the workbook", must(workbook().GetRows("Chưa thống nhất"))[2:],
		[][]string{{w.page(w.hub).Communes[0].Name, "Số liệu gộp từ các máy chưa đồng bộ, nên có thể tính trùng"}})
	sent := w.shownInput(w.a, "D17")
	testkit.Equal(t, "the sent value and the count", []string{sent.Value, sent.Counted}, []string{"1", "0"})
	for _, entry := range w.a.node.All("damages") {
		w.a.node.Edit("damages", entry.ID, map[string]any{"Nha": "5"})
	}
	w.play("a, meet")
	w.shows(w.page(w.hub), "D15=1|D17=0")
	testkit.Equal(t, "marked after an update", w.page(w.hub).Communes[0].Merged, false)
	testkit.Equal(t, "that sheet after an update", must(workbook().GetSheetIndex("Chưa thống nhất")), -1)
}
