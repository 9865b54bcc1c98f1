package reports_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// later is a cell with its count then and now.
type later struct{ ref, then, now string }

// newClosedOn14th returns an office that is asked on 23 November for the month up to the 14th. D6 counts its one birth
// that came online, and E6 those at the counter.
func newClosedOn14th(t *testing.T, template []byte) (*apart, crdt.RecordID) {
	w := newApart(t)
	birth := w.a.node.Create("dossiers", birthBy("2", onDay(3, 8)))
	w.id = must(w.hub.Request(t.Context(), "Lan", reports.Order{
		Template: template, Title: "Báo cáo", From: "2026-10-15", To: "2026-11-14",
		Ties: confirmed(must(w.hub.Try(context.Background(), reports.Order{Template: template}))),
		Due:  w.nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/" + communeCode},
	}))
	w.meet()
	return w, birth
}

func monthly() []byte { return must(stock.Monthly(2026, 11)) }

func (w *apart) wantLater(when string, p peer, want ...later) {
	w.Helper()
	page := w.page(p)
	var got []later
	for _, c := range page.Later {
		got = append(got, later{c.Ref, c.Counted, c.Now})
	}
	if !slices.Equal(got, want) || page.CountedOtherwise {
		w.Errorf("%s: got %v, want %v; counted otherwise: %v", when, got, want, page.CountedOtherwise)
	}
}

func (w *apart) wantCountedOtherwise(when string, p peer) {
	w.Helper()
	if page := w.page(p); !page.CountedOtherwise || page.Later != nil {
		w.Errorf("%s: counted otherwise: %v, with the cells %v", when, page.CountedOtherwise, page.Later)
	}
}

func TestSentReportNamesTheCellOfARecordFromAnotherMachine(t *testing.T) {
	w, _ := newClosedOn14th(t, monthly())
	w.b.node.Create("dossiers", birthBy("1", onDay(10, 8)))
	w.play("a")
	w.wantLater("before it arrives", w.a)
	w.meet()
	for _, p := range []peer{w.a, w.b} {
		w.wantLater("after it has arrived", p, later{"E6", "0", "1"})
		w.shows(w.page(p), "C6=1")
	}
	if name := w.page(w.a).Later[0].Name; name != "Hộ tịch, Tiếp nhận, Trực tiếp, bưu chính" {
		t.Errorf("the cell is called %q", name)
	}
	w.wantLater("at the province", w.hub)
	w.enter(w.b, "")
	w.wantLater("in the new draft", w.b)
	w.play("b, meet")
	w.wantLater("after sending it again", w.a)
}

func TestReportThatClosesOnThe14thDiffersOnlyByItsOwnDays(t *testing.T) {
	w, birth := newClosedOn14th(t, monthly())
	w.play("a")
	w.a.node.Create("dossiers", birthBy("2", onDay(15, 0)))
	w.a.node.Edit("dossiers", birth, map[string]any{"TrangThaiHoSo": "9", "NgayKetThucXuLy": onDay(15, 10)})
	w.nodes.Advance(60 * 24 * time.Hour)
	w.wantLater("after later work", w.a)
	w.a.node.Create("dossiers", birthBy("2", onDay(15, 0)-1))
	w.wantLater("after an entry for the 14th", w.a, later{"D6", "1", "2"})
}

func TestSentReportComparesCountsAndNotWhatWasTyped(t *testing.T) {
	w, birth := newClosedOn14th(t, monthly())
	w.play("a D6=2|D10=7")
	w.wantLater("typed over", w.a)
	w.a.node.Create("dossiers", birthBy("2", onDay(4, 8)))
	w.wantLater("the count has reached the typed number", w.a, later{"D6", "1", "2"})
	w.a.node.Write(engine.Change{Collection: "dossiers", Record: &birth, Delete: true})
	w.wantLater("the count is as it was", w.a)
}

func TestSentListIsComparedByItsRecords(t *testing.T) {
	w, _ := newClosedOn14th(t, must(stock.Bytes("NHIỆM VỤ\n!TT|Nội dung nhiệm vụ|Thời hạn|Tiến độ\n|1|||")))
	task := func(what string) crdt.RecordID {
		return w.a.node.Create("tasks", map[string]any{"NoiDung": what, "NgayGiao": onDay(2, 8), "Han": onDay(20, 8)})
	}
	first := task("Sửa cầu")
	w.play("a")
	w.a.node.Edit("tasks", first, map[string]any{"NoiDung": "Sửa cầu treo"})
	w.wantLater("after a change of words", w.a)
	task("Đắp đường")
	w.wantLater("after a late entry", w.a, later{"B3", "1", "2"})
	w.a.node.Write(engine.Change{Collection: "tasks", Record: &first, Delete: true})
	w.wantLater("with another record in its place", w.a, later{"B3", "1", "1"})
	for _, c := range w.page(w.a).Later {
		if !strings.HasSuffix(c.Name, "có dòng đã thay bằng dòng khác)") {
			t.Errorf("the cell is called %q", c.Name)
		}
	}
}

// sendLongReport sends a table of 40 hamlets with notes that fill all but some bytes of an answer. It returns the first
// hamlet, whose households are in C3.
func sendLongReport(t *testing.T, spare int, typeOver bool) (*apart, crdt.RecordID) {
	const hamlets, mostBytes = 40, 60_000
	w, _ := newClosedOn14th(t, must(stock.Bytes("HỘ NGHÈO\n!TT|Thôn|Tổng số hộ|Ghi chú\n|1|||\n!Tổng cộng|<||")))
	var ids []crdt.RecordID
	typed, whole := form.Values{}, form.Values{}
	at := func(column string, row int) form.Ref {
		ref := must(form.ParseRef(column + "3"))
		ref.Extra = row
		return ref
	}
	for i := range hamlets {
		name := fmt.Sprint("Thôn ", 10+i)
		ids = append(ids, w.a.node.Create("hamlets", map[string]any{"Ten": name, "SoHo": int64(150)}))
		whole[at("B", i)], whole[at("C", i)], whole[at("D", i)] = name, "150", "x"
		if typeOver {
			typed[at("C", i)] = "149"
		}
	}
	left := mostBytes - spare - len(whole.Encode())
	for i := range hamlets {
		n := left / (hamlets - i)
		typed[at("D", i)], left = strings.Repeat("x", 1+n), left-n
	}
	w.submit(w.a, typed.Encode())
	return w, ids[0]
}

func TestSentReportThatFillsItsAnswerIsCompared(t *testing.T) {
	w, first := sendLongReport(t, 60, false)
	w.wantLater("as it was sent", w.a)
	w.a.node.Edit("hamlets", first, map[string]any{"SoHo": int64(151)})
	w.wantLater("after a correction", w.a, later{"C3", "150", "151"})
}

func TestSentReportWithoutRoomForItsCountsSaysThatItIsNotCompared(t *testing.T) {
	w, _ := sendLongReport(t, 60, true)
	w.wantCountedOtherwise("with all counts typed over", w.a)
}

func TestSentTableOfHamletsIsComparedByItsOwnRows(t *testing.T) {
	w, _ := newClosedOn14th(t, must(stock.Bytes("HỘ NGHÈO\n!TT|Thôn|Tổng số hộ|Hộ nghèo\n|1|||\n!Tổng cộng|<||")))
	w.a.node.Create("hamlets", map[string]any{"Ten": "Nà Một", "SoHo": int64(50)})
	second := w.a.node.Create("hamlets", map[string]any{"Ten": "Pác Hai", "SoHo": int64(70)})
	w.play("a")
	w.a.node.Create("hamlets", map[string]any{"Ten": "Bản Mới", "SoHo": int64(5)}) // It would come first.
	w.a.node.Edit("hamlets", second, map[string]any{"SoHo": int64(71)})
	w.wantLater("after a correction", w.a, later{"C3+1", "70", "71"})
	if name := w.page(w.a).Later[0].Name; !strings.HasPrefix(name, "Pác Hai, ") {
		t.Errorf("the cell is called %q", name)
	}
}

func TestSentReportSaysThatTheCountingHasChangedInsteadOfCells(t *testing.T) {
	w, _ := newClosedOn14th(t, monthly())
	w.play("a, meet")
	w.a.node.Create("dossiers", birthBy("2", onDay(4, 8)))
	w.meet()

	const figure = "figures: [{id: other, of: [tasks], label: {vi: Khác, en: Other}}]"
	pack := must(packs.Commune(fstest.MapFS{"a.yaml": {Data: []byte(figure)}}))
	updated := &reports.Desk{
		Engine: w.b.node, Pack: func() *schema.Pack { return pack }, Now: w.nodes.Now, Office: w.b.Office,
	}
	w.wantCountedOtherwise("with other definitions", peer{updated, w.b.node})

	request := must(w.hub.node.Search(t.Context(), engine.Query{Collection: "report_requests", Limit: 1})).Items[0]
	must(w.hub.SaveIn(t.Context(), []engine.Save{{
		Officer: "Lan", Class: crdt.ClassRecords, Keeper: reports.Keeper, Scope: "c/" + communeCode,
		Changes: []engine.Change{{
			Collection: "report_requests", Record: &request.ID, Seen: request.Version,
			Values: map[string]any{"CachDien": []string{"[]"}},
		}},
	}}))
	w.meet()
	w.wantCountedOtherwise("with other ties", w.a)
}

func TestAnswerOfAnEarlierReleaseIsNotCompared(t *testing.T) {
	w, _ := newClosedOn14th(t, monthly())
	w.play("a1 D6=5")
	w.wantCountedOtherwise("with counted cells", w.a)
	w.play("a")
	w.wantLater("after sending it again", w.a)
}

func TestReportWithoutCountsSaysNothingOfCounting(t *testing.T) {
	w, _ := newClosedOn14th(t, must(stock.Bytes("BẾN ĐÒ\n!Chỉ tiêu|Số lượng\n|Thuyền|\n|Áo phao|")))
	w.play("a1 B3=5")
	w.wantLater("from an earlier release", w.a)
	w.play("a B3=6")
	w.wantLater("from this release", w.a)
}

func TestClockThatWasSetBackMakesNoDifference(t *testing.T) {
	w, _ := newClosedOn14th(t, monthly())
	w.play("a")
	w.nodes.Advance(-25 * 24 * time.Hour)
	w.wantLater("before the birth was received", w.a)
}

func TestFormSaysThatACertificationMayCountTwice(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", birthBy("2", onDay(2, 8)))
	open := func() *reports.ReportPage { return must(o.desk.Open(t.Context(), "dossiers"+november, "", 0)) }
	if notes := strings.Join(open().Footnotes, " "); strings.Contains(notes, "hai lần") {
		t.Errorf("without an entry in a book, the notes are %q", notes)
	}
	o.certify(5)
	wantFootnote(t, open(), "gồm 3 việc trong sổ chứng thực")
	wantFootnote(t, open(), "được tính hai lần")
}
