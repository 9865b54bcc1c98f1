package reports_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// tied is a province and a commune that has two dossiers of November, one of them online.
type tied struct {
	*world
	hub, box *testkit.Node
	sync     func()
}

func newTied(t *testing.T) tied {
	t.Parallel()
	nodes, pack := testkit.NewWorld(t), testkit.Pack(t)
	hub, box := nodes.Province("00001", "00002"), nodes.Box("00002")
	desk := func(n *testkit.Node) machine {
		return machine{Desk: &reports.Desk{Engine: n, Pack: func() *schema.Pack { return pack }, Now: nodes.Now}}
	}
	nodes.Advance(start.Sub(nodes.Now()))
	w := tied{&world{T: t, province: desk(hub), office: desk(box)}, hub, box, func() { nodes.Sync(hub, box) }}
	w.province.SaveIn, w.province.Scoped = hub.SaveIn, hub
	for _, channel := range []string{"1", "2"} {
		box.Create("dossiers", map[string]any{
			"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "NgayTiepNhan": onDay(9, 9),
		})
	}
	w.sync()
	return w
}

func orderFor(sketch string, ties []sources.Tie) reports.Order {
	return reports.Order{
		Template: must(stock.Bytes(sketch)), Ties: ties, Title: "Thử", From: "2026-11-01", To: "2026-11-30",
		Due: start.AddDate(0, 0, 3), Communes: []crdt.Scope{"c/00002"},
	}
}

// draft sends an order and returns what the commune sees.
func (w tied) draft(o reports.Order) *reports.ReportPage {
	id := must(w.province.Request(w.Context(), "Lan", o))
	w.sync()
	return w.open(w.office, id)
}

const byChannel = "THỦ TỤC HÀNH CHÍNH THÁNG 11/2026\n!Chỉ tiêu|Tiếp nhận\n|Trực tuyến|\n|Đến tận nơi|\n|Có loa|"

var clerksTies = []sources.Tie{
	{Line: "table:A3", Confirmed: true, Register: "dossiers"},
	{Line: "column:B3", Confirmed: true, Stage: "received"},
	{Line: "row:A4", Confirmed: true, Where: []sources.TieCondition{{Field: "KenhThucHien", Codes: []string{"1"}}}},
	{Line: "row:A5", Type: "yesno"},
}

func TestACommuneGetsOnlyConfirmedCellsFilled(t *testing.T) {
	w := newTied(t)
	w.shows(w.draft(orderFor(byChannel, nil)), "B3= empty; empty")
	page := w.draft(orderFor(byChannel, clerksTies))
	w.shows(page, "B3= empty;1 register")
	check(w.send(page.Report.ID, "B5=co", false))
	w.sync()
	w.shows(w.open(w.province, page.Report.ID), "B4=1;Có: 1/1")

	_, err := w.province.Request(t.Context(), "Lan", orderFor(byChannel, []sources.Tie{{Line: "row:A9"}}))
	w.same("a row that the form lacks", node.CodeOf(err), node.Invalid)
}

func trialOf(page *reports.ReportPage) (lines []string) {
	for _, l := range page.Tying.Lines {
		lines = append(lines, fmt.Sprint(l.Tie.Line, "=", l.Trial, map[bool]string{true: "?"}[l.Waits]))
	}
	return lines
}

func TestTheClerkSeesEachLinesNumberForOneCommune(t *testing.T) {
	w, o := newTied(t), orderFor(byChannel, clerksTies)
	w.same("the lines", trialOf(must(w.province.Try(t.Context(), o))),
		"[table:A3=2 column:B3=2 row:A3=1? row:A4=1 row:A5=]")
	w.box.Create("dossiers", map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": onDay(9, 9)})
	w.sync()
	w.same("after a sync", trialOf(must(w.province.Try(t.Context(), o)))[0], "table:A3=3")
	o.Communes = []crdt.Scope{"c/00001"}
	w.same("another commune's", trialOf(must(w.province.Try(t.Context(), o)))[0], "table:A3=")
}

func TestChoicesAreKeptForTheNextFormWhoseRowsHaveMoved(t *testing.T) {
	w := newTied(t)
	first := w.draft(orderFor(byChannel, clerksTies)).Report.ID
	w.same("the same request again", w.draft(orderFor(byChannel, nil)).Report.ID, first)

	const moved = "\n\n!Chỉ tiêu|Mới thêm|Tiếp nhận\n|Có loa||\n|Qua bưu điện||\n|Đến tận nơi||"
	page := w.draft(orderFor("THỦ TỤC HÀNH CHÍNH THÁNG 12/2026"+moved, nil))
	w.shows(page, "B6= empty|C5= empty;1 register")
	w.same("the type of the moved row", page.Blocks[1].Rows[1].Cells[2].Input.Type, "yesno")
	w.shows(w.draft(orderFor("THỦ TỤC HÀNH CHÍNH VỀ ĐẤT ĐAI"+moved, nil)), "C6= empty")
}

// An older program knows no ties, and guesses for each cell that has no mark.
func TestOlderRequestsFillAsBeforeAndOlderProgramsGuessNothing(t *testing.T) {
	w, o := newTied(t), orderFor(byChannel, clerksTies)
	id := w.draft(o).Report.ID
	var request engine.Placed
	check(w.hub.EachPlaced("report_requests", func(x engine.Placed) error { request = x; return nil }))
	rewrite := func(values map[string]any) {
		change := engine.Change{Collection: "report_requests", Record: &request.ID, Values: values}
		must(w.hub.SaveIn(t.Context(), []engine.Save{{
			Officer: "Lan", Scope: request.Scope, Class: crdt.ClassRecords, Keeper: reports.Keeper,
			Changes: []engine.Change{change},
		}}))
		w.sync()
	}
	rewrite(map[string]any{"CachDien": nil})
	w.shows(w.open(w.office, id), "B3= empty; empty")
	rewrite(map[string]any{"Sua": nil})
	w.shows(w.open(w.office, id), "B3=1 register; empty")
	w.same("asking again", w.draft(o).Report.ID, id)
	w.shows(w.open(w.office, id), "B3=1 register; empty")
}

func TestStockFormsAndFiguresInMarksNeedNoConfirming(t *testing.T) {
	w, o := newTied(t), orderFor(byChannel, nil)
	o.Marks = must(form.Decode("B4=number:dossiers.received"))
	w.office.Engine.Figures().Wait()
	w.shows(w.draft(o), "B3= empty;2 register")
	o.Template, o.Marks = must(stock.Monthly(2026, 11)), nil
	w.shows(w.draft(o), "D6=1 register")
}

func TestAReportSaysWhichRegistersItLists(t *testing.T) {
	w := newTied(t)
	counts := w.draft(orderFor(byChannel, clerksTies)).Report.ID
	w.same("registers that are only counted", len(must(w.office.Listed(t.Context(), counts))), 0)
	page := w.draft(orderFor("DANH SÁCH HỒ SƠ\n!STT|Chủ hồ sơ|Ghi chú\n|1||\n|2||", []sources.Tie{
		{Line: "table:A3", Confirmed: true, Register: "dossiers"},
		{Line: "column:B3", Confirmed: true, Shows: "ChuHoSo"},
	}))
	w.shows(page, "B3=Người Mẫu register")
	w.same("the listed register", must(w.office.Listed(t.Context(), page.Report.ID))[0].ID, "dossiers")
}
