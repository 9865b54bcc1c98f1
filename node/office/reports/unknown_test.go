package reports_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

func birthBy(channel any, receivedMS int64) map[string]any {
	return map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "NgayTiepNhan": receivedMS,
	}
}

func textsAt(page *reports.ReportPage, refs ...string) (texts []string) {
	shown := map[string]string{}
	for _, block := range page.Blocks {
		for _, row := range block.Rows {
			for _, cell := range row.Cells {
				shown[cell.Ref] = cell.Text
			}
		}
	}
	for _, ref := range refs {
		texts = append(texts, shown[ref])
	}
	return texts
}

func TestADossierWithoutAChannelIsInTheTotalAndInNoChannel(t *testing.T) {
	o := newLoneOffice(t)
	for _, channel := range []any{"1", "2", "3", nil, nil, nil} {
		o.Create("dossiers", birthBy(channel, onDay(2, 8)))
	}
	o.Create("dossiers", birthBy(nil, onDay(0, 8)))
	o.certify(5)
	page := must(o.desk.Open(t.Context(), "dossiers"+november, "", 0))
	testkit.Equal(t, "total, online, in person, carried over, unknown",
		textsAt(page, "C7", "D7", "E7", "F7", "C25"), []string{"7", "1", "2", "1", "3"})
	testkit.Equal(t, "the books' entries, in person", textsAt(page, "E8"), []string{"3"})
	testkit.Equal(t, "the note", page.NoChannel, 3)
	check(o.desk.Type(t.Context(), "dossiers"+november, must(form.Decode("F7=5"))))
	typed := must(o.desk.Open(t.Context(), "dossiers"+november, "", 0))
	testkit.Equal(t, "the total after a part was typed over", textsAt(typed, "C7"), []string{"11"})
	testkit.Equal(t, "rows that don't add up", len(page.Doubts), 0)
}

func TestTheProvinceLearnsHowManyDossiersHadNoChannel(t *testing.T) {
	w := newApart(t)
	for _, channel := range []any{"1", "2", nil} {
		w.a.node.Create("dossiers", birthBy(channel, w.nodes.Now().UnixMilli()))
	}
	w.ask(must(stock.Monthly(2026, 12)), false)
	testkit.Equal(t, "the share online", textsAt(w.page(w.a), "D13"), []string{"50,0"})
	w.play("a, meet")
	w.same("as it was sent", w.page(w.a).NoChannel, 1)
	w.same("in the total", w.page(w.hub).NoChannel, 1)
}

func TestAReportIsEmptyBeforeTheFirstRecordAndZeroInAQuietMonth(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", birthBy("2", onDay(2, 8)))
	for id, want := range map[string][]string{
		"dossiers_2026-10-01_2026-10-31":  {"", "2026-11-02"},
		"dossiers_2026-10-01_2026-12-31":  {"1", "2026-11-02"},
		"dossiers_2026-12-01_2026-12-31":  {"0", ""},
		"petitions_2026-12-01_2026-12-31": {"0", ""},
	} {
		page := must(o.desk.Open(t.Context(), id, "", 0))
		testkit.Equal(t, id, append(textsAt(page, "D7"), page.RecordsBegin), want)
	}
}

// wantFootnote checks that a report says something both on its page and on its workbook's first sheet.
func wantFootnote(t *testing.T, page *reports.ReportPage, want string) {
	t.Helper()
	file := must(excelize.OpenReader(bytes.NewReader(must(page.Workbook()))))
	for _, said := range []any{page.Footnotes, must(file.GetRows(stock.Sheet))} {
		if strings.Count(fmt.Sprint(said), want) != 1 {
			t.Errorf("want %q once in %v", want, said)
		}
	}
}

func TestTotalsBeforeTheFirstRecordAreNotZero(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", birthBy("2", onDay(32, 8)))
	for name, cell := range map[string]string{"dossiers": "G17", "petitions": "C17", "certification": "C8"} {
		page := must(o.desk.Open(t.Context(), name+november, "", 0))
		testkit.Equal(t, name, textsAt(page, cell), "[chưa có số]")
		testkit.Equal(t, "rows that don't add up", len(page.Doubts), 0)
		file := must(excelize.OpenReader(bytes.NewReader(must(page.Workbook()))))
		style := must(file.GetStyle(must(file.GetCellStyle(stock.Sheet, cell))))
		testkit.Equal(t, "the format of 0", strings.Split(*style.CustomNumFmt, ";")[2], `"chưa có số"`)
		wantFootnote(t, page, "trước ngày 02/12/2026")
	}
}

func TestAFormSaysWhereItCountsOtherwise(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", birthBy("2", onDay(0, 8)))
	page := must(o.desk.Open(t.Context(), "dossiers"+november, "", 0))
	for _, option := range []string{"Việc mở lại", "Việc không có hạn", "Việc chờ bổ sung", "Hồ sơ rút"} {
		wantFootnote(t, page, option)
	}
}

func TestAReopenedRecordHasTheEndingOfTheReportsPeriod(t *testing.T) {
	o := newLoneOffice(t)
	c, _ := o.desk.Pack().Collection("dossiers")
	values := map[string]any{c.KPI.Received: onDay(2, 8), c.KPI.Resolved: onDay(3, 8), c.StatusField: "9"}
	change := map[string]any{c.KPI.Resolved: onDay(36, 8)}
	testkit.Check(t, facts.Reopen(c, values, change, onDay(35, 8)))
	maps.Copy(values, change)
	for period, day := range map[string]int{november: 3, "_2026-12-01_2026-12-31": 36} {
		testkit.Equal(t, period, *must(o.desk.Ending("dossiers"+period, c, values)), onDay(day, 8))
	}
}

func TestAFormGuessesNeitherAReceiptNorAnEndingNorAStatus(t *testing.T) {
	o := newLoneOffice(t)
	for _, lacks := range []map[string]any{
		{}, {"NgayTiepNhan": nil}, {"TrangThaiHoSo": "3"}, {"TrangThaiHoSo": "9"}, {"TrangThaiHoSo": nil},
	} {
		values := birthBy("1", onDay(2, 8))
		values["TrangThaiHoSo"] = "4"
		maps.Copy(values, lacks)
		o.Create("dossiers", values)
	}
	page := must(o.desk.Open(t.Context(), "dossiers"+november, "", 0))
	got, want := textsAt(page, "C7", "E7", "F7", "G7", "K7"), []string{"5", "4", "0", "0", "3"}
	if !slices.Equal(got, want) {
		t.Errorf("total, in person, carried over, resolved and open: got %v, want %v", got, want)
	}
	for _, note := range []string{"Chưa rõ trạng thái: 1", "Chưa rõ ngày nhận: 1", "Chưa rõ ngày kết thúc: 2"} {
		wantFootnote(t, page, note)
	}
}

func TestReopenedWorkWithoutAReceiptIsInTheTotalOnce(t *testing.T) {
	o := newLoneOffice(t)
	c, _ := o.desk.Pack().Collection("dossiers")
	values := birthBy("1", 0)
	maps.Copy(values, map[string]any{c.KPI.Received: nil, c.KPI.Resolved: onDay(-5, 8), c.StatusField: "9"})
	change := map[string]any{c.KPI.Resolved: nil, c.StatusField: "4"}
	check(facts.Reopen(c, values, change, onDay(5, 8)))
	maps.Copy(values, change)
	o.Create("dossiers", values)
	page := must(o.desk.Open(t.Context(), "dossiers"+november, "", 0))
	if got, want := textsAt(page, "C7", "F7", "K7"), []string{"1", "1", "1"}; !slices.Equal(got, want) {
		t.Errorf("total, carried over and open: got %v, want %v", got, want)
	}
}
