package reports_test

import (
	"bytes"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/reportsapi"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// coldForm has sums in C3 to C6, a formula in C7, and a table of hamlets from row 10.
const coldForm = `GIA SÚC CHẾT RÉT
!TT|Chỉ tiêu|Số lượng
|1|Trâu chết (con)|
|2|Bò chết (con)|
|3|Thiệt hại (triệu đồng)|
|4|Tỷ lệ chuồng kín (%)|
!|Tổng trâu bò|=C3+C4

!TT|Thôn|Dê chết (con)
|1||
!Tổng cộng|<|
`

// cold is an office of four hamlets, whose province has passed on the centre's request.
type cold struct {
	*apart
	pack           *schema.Pack
	centre, uplink peer
	request        string
}

func newCold(t *testing.T, sketch string) *cold {
	w, pack := &cold{apart: newApart(t)}, *testkit.Pack(t)
	pack.CodeLists, w.pack = maps.Clone(pack.CodeLists), &pack
	list := *pack.CodeLists[schema.HamletList]
	for _, name := range []string{"Hạ", "Trung", "Thượng", "Đoài"} {
		list.Items = append(list.Items, schema.Item{Code: name, Label: node.Text{VI: name}})
	}
	pack.CodeLists[schema.HamletList] = &list
	for _, p := range []peer{w.a, w.b} {
		p.Pack = func() *schema.Pack { return w.pack }
		p.Replies = reportsapi.Replies(p.node, p.Pack)
	}
	server, template := w.nodes.Province("04"), must(stock.Bytes(sketch))
	w.centre = peer{&reports.Desk{
		Engine: server, Pack: w.hub.Pack, Now: w.nodes.Now, SaveIn: server.SaveIn, Centre: true,
	}, server}
	w.uplink.node = w.nodes.Box("04")
	w.ask(template, false)
	if sketch == coldForm {
		must(w.centre.Request(t.Context(), "bộ", reports.Order{
			Template: template, Title: "Báo cáo", From: "2026-01-01", To: "2027-12-31",
			Due: w.nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/04"},
		}))
		w.nodes.Sync(server, w.uplink.node)
	}
	return w
}

// askHamlets asks all proposed questions.
func (w *cold) askHamlets(hamlets ...string) (asked []string) {
	in := hamletquestions.NewHamletRequest{Title: "Rét", Report: w.id, Hamlets: hamlets}
	w.nodes.Advance(time.Minute)
	in.DueMS = w.nodes.Now().Add(time.Hour).UnixMilli()
	for _, q := range must(w.a.HamletQuestions(w.Context(), w.id)) {
		asked = append(asked, q.Label+"/"+q.Unit)
		in.Questions = append(in.Questions, hamletquestions.HamletQuestion{
			Label: q.Label, Kind: "number", Unit: q.Unit, Place: q.Place,
		})
	}
	env := part.Env{
		Unfiltered: w.a.node.Engine, Pack: w.a.Pack, Scope: "c/" + communeCode, Now: w.nodes.Now,
		Rand: rand.NewChaCha8([32]byte{}),
	}
	w.request = must(hamletquestions.New(env).Ask(w.Context(), "Hoa", in))
	w.meet()
	return asked
}

// phone saves an answer as the province stores a phone's, and returns its ID.
func (w *cold) phone(hamlet, values string, replaces ...string) string {
	stored := fields.Values(fields.Text("YeuCau").Set(w.request), fields.Text("Thon").Set(hamlet),
		fields.List("GiaTri").Set(strings.Split(values, ", ")), fields.List("ThayCho").Set(replaces))
	ids := must(w.hub.SaveIn(w.Context(), []engine.Save{{
		Officer: "vungxa", Keeper: "hamletquestions", Scope: "c/" + communeCode,
		Changes: []engine.Change{{Collection: "hamlet_answers", Values: stored}},
	}}))
	w.meet()
	return ids[0][0].String()
}

// takeProposed confirms the offer as it is proposed.
func (w *cold) takeProposed() {
	offer, cells := w.page(w.a).Hamlets, []string{}
	for _, c := range offer.Cells {
		if c.Proposed {
			cells = append(cells, c.Ref)
		}
	}
	check(w.a.TakeReplies(w.Context(), w.id, offer.Version, cells))
}

func (w *cold) sendUp() (province, centre *reports.ReportPage) {
	w.play("a , meet")
	totals := &reports.Totals{
		Desk: w.hub.Desk, Province: "Tỉnh Thử", Scope: testkit.ProvinceScope,
		Uplink: func() *engine.Engine { return w.uplink.node.Engine },
	}
	check(totals.Approve(w.Context(), "Lan", w.id, must(totals.Preview(w.Context(), w.id, nil)).Version, nil))
	check(totals.Send(w.Context(), w.uplink.node.Engine))
	w.nodes.Sync(w.uplink.node, w.centre.node)
	return w.page(w.hub), w.page(w.centre)
}

func TestTheHamletsNumbersReachTheCentreAndSayWhatTheyLack(t *testing.T) {
	w := newCold(t, coldForm)
	asked := w.askHamlets("Hạ", "Trung", "Thượng", "Đoài")
	want := []string{"Trâu chết/con", "Bò chết/con", "Thiệt hại/đồng", "Dê chết/con"}
	if !slices.Equal(asked, want) {
		t.Errorf("asked %q, want %q", asked, want)
	}
	w.phone("Hạ", "1: 5, 2: 3, 3: 1500000, 4: 2", w.phone("Hạ", "1: 4, 2: 3, 3: 1000000, 4: 2"))
	w.phone("Trung", "1: 0, 3: 125000, 4: 0")
	differing := []string{w.phone("Thượng", "1: 7, 2: 1, 3: 0, 4: 6"), w.phone("Thượng", "1: 7, 2: 2, 3: 0, 4: 9")}
	w.shows(w.page(w.a), "C3=Đang thống kê typed|C7=chưa có số|B10=Hạ typed|C10=Đang thống kê typed")

	w.takeProposed()
	const partial = "C3=≥ 12;≥ 3;≥ 1,625|C7=≥ 15"
	w.shows(w.page(w.a), "C3=≥ 12 typed|C7=≥ 15|C10=2 typed|C10+1=Đang thống kê typed|C10+2=0 typed|"+
		"C10+3=Đang thống kê typed|C11=≥ 2")
	check(w.a.TakeWorkbook(t.Context(), w.id, must(w.page(w.a).Workbook())))
	province, centre := w.sendUp()
	w.shows(province, partial+"|C10=≥ 2|C11=≥ 2")
	w.shows(centre, partial+"|C11=chưa có số") // A table of hamlets stays in the province.
	for _, page := range []*reports.ReportPage{w.page(w.b), province, centre} {
		if got := inWorkbook(page, "C3") + "; " + inWorkbook(page, "C7"); got != "≥ 12; ≥ 15" {
			t.Errorf("a workbook has %s", got)
		}
	}

	w.phone("Đoài", "1: 1, 2: 1, 3: 375000, 4: 1")
	w.phone("Thượng", "1: 7, 2: 2, 3: 0, 4: 9", differing...)
	sent := w.page(w.a)
	if w.shows(sent, partial); sent.Editing || !sent.Hamlets.IsNew {
		t.Errorf("after late answers the report is editing: %v, with the offer %+v", sent.Editing, sent.Hamlets)
	}
	w.takeProposed()
	province, centre = w.sendUp()
	w.shows(province, "C3=13;≥ 6;2|C7=≥ 19|C10=12")
	w.shows(centre, "C3=13;≥ 6;2|C7=≥ 19")
}

func TestACorrectionLeavesATypedCellAndIsOfferedOnce(t *testing.T) {
	w := newCold(t, coldForm)
	w.askHamlets("Hạ")
	first := w.phone("Hạ", "1: 4, 2: 3")
	w.takeProposed()
	w.enter(w.a, "C3=20")
	seen := w.page(w.a).Hamlets.Version
	w.phone("Hạ", "1: 5, 2: 6", first)
	wantCode(t, w.a.TakeReplies(t.Context(), w.id, seen, []string{"C4"}), node.Conflict)
	w.takeProposed()
	w.shows(w.page(w.a), "C3=20 typed;≥ 6 typed") // Three hamlets weren't asked.
	w.play("a ")
	w.takeProposed()
	if page := w.page(w.a); page.Hamlets.IsNew || page.Editing {
		t.Errorf("a declined offer is new: %v, or has reopened the report: %v", page.Hamlets.IsNew, page.Editing)
	}
}

func TestMergedAndRenamedHamletsCountOnce(t *testing.T) {
	const head = "RÉT\n!TT|Thôn|Dê chết (con)|Tỷ lệ chuồng kín (%)\n"
	for name, c := range map[string]struct{ rows, want string }{
		"blank rows": {
			"|1|||\n", "B3=Thượng Mới typed|C3=5 typed|D3=Đang thống kê typed|B3+1=Trung typed|D3+1=90 typed",
		},
		"former names": {
			"|1|Thôn Hạ||\n|2|Thượng||\n|3|Trung||\n|4|Nà Lạ||\n",
			"C3=2 typed;3 typed;1 typed;Đang thống kê typed|D3=50 typed;70 typed",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newCold(t, head+c.rows)
			w.askHamlets("Hạ", "Trung", "Thượng", "Đoài")
			w.phone("Hạ", "1: 2, 2: 50")
			w.phone("Thượng", "1: 3, 2: 70")
			w.phone("Trung", "1: 1, 2: 90")
			change := succession.Change{From: "2026-01-01", Merged: []string{"Hạ"}, Into: "Thượng", Name: "Thượng Mới"}
			w.pack.Successors.Hamlets = succession.On(succession.Forever, []succession.Change{change}, strings.Clone)
			w.takeProposed()
			w.shows(w.page(w.a), c.want)
		})
	}
}

func TestAskingTheSilentHamletsAgainKeepsTheOthersAnswers(t *testing.T) {
	w := newCold(t, coldForm)
	w.askHamlets("Hạ", "Trung", "Thượng", "Đoài")
	w.phone("Hạ", "1: 4")
	w.phone("Trung", "1: 1")
	w.askHamlets("Trung", "Thượng", "Đoài")
	w.phone("Thượng", "1: 2")
	w.phone("Đoài", "1: 3")
	w.takeProposed()
	w.shows(w.page(w.a), "C3=10 typed")
}

func TestCellsThatSheHasNotConfirmedGoUpAsUnknown(t *testing.T) {
	w := newCold(t, coldForm)
	w.askHamlets("Hạ", "Trung", "Thượng", "Đoài")
	for _, hamlet := range []string{"Hạ", "Trung", "Thượng", "Đoài"} {
		w.phone(hamlet, "1: 1, 2: 2, 4: 3")
	}
	province, centre := w.sendUp()
	w.shows(province, "C7=chưa có số|C11=chưa có số")
	w.shows(centre, "C3=chưa có số|C7=chưa có số")
	check(w.a.TakeReplies(t.Context(), w.id, w.page(w.a).Hamlets.Version, []string{"C3", "C10"}))
	province, centre = w.sendUp()
	w.shows(province, "C3=4|C7=≥ 4|C10=≥ 3|C11=≥ 3")
	w.shows(centre, "C3=4|C4=chưa có số|C7=≥ 4")
}

func TestAskingTheHamletsLeavesASentReportAsItIs(t *testing.T) {
	w := newCold(t, coldForm)
	w.play("a C3=2, meet")
	w.askHamlets("Hạ")
	w.phone("Hạ", "1: 4, 2: 3")
	page := w.page(w.a)
	if got := inWorkbook(page, "C4") + inWorkbook(page, "B10"); page.Editing || got != "" {
		t.Errorf("the report is editing: %v, and has %q", page.Editing, got)
	}
}

func TestAWorkbookExplainsItsLowerBounds(t *testing.T) {
	w := newCold(t, coldForm)
	explains := func(p peer) bool {
		file := must(excelize.OpenReader(bytes.NewReader(must(w.page(p).Workbook()))))
		return len(must(file.SearchSheet(file.GetSheetName(0), "^≥: còn nơi đang thống kê", true))) == 1
	}
	if w.enter(w.a, "C3=2"); explains(w.a) {
		t.Error("a workbook without ≥ explains it")
	}
	if w.play("a C3=≥2, meet"); !explains(w.a) || !explains(w.hub) {
		t.Errorf("≥ is explained at the office: %v, at the province: %v", explains(w.a), explains(w.hub))
	}
}

func TestTheListSaysThatASentReportHasNewsFromTheHamlets(t *testing.T) {
	w := newCold(t, coldForm)
	want := func(when string, news bool) {
		list := must(w.a.List())
		if check(w.a.MarkNews(t.Context(), list)); list[0].HamletNews != news {
			t.Errorf("%s, the list has news: %v", when, !news)
		}
	}
	w.askHamlets("Hạ", "Trung")
	w.phone("Hạ", "1: 4")
	w.takeProposed()
	w.play("a , meet")
	want("after sending", false)
	late := w.phone("Trung", "1: 1")
	want("after a late answer", true)
	check(w.a.TakeReplies(t.Context(), w.id, w.page(w.a).Hamlets.Version, nil))
	want("after declining it", false)
	w.phone("Trung", "1: 2", late)
	want("after a correction", true)
	w.nodes.Advance(31 * 24 * time.Hour)
	w.a.Replies = func(string) ([]reports.Replies, error) { return nil, errors.New("an old report is read") }
	want("after a month", false)
}
