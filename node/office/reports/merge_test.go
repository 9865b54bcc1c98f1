package reports_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const communeCode = "00001"

type peer struct {
	*reports.Desk
	node *testkit.Node
}

// apart is a province and two machines of one office, which work on one report and sync only when a test says so.
// In the built-in disaster form, D8 has the dead, D9 the missing, D15 destroyed houses and C34 the request for help.
type apart struct {
	*world
	nodes     *testkit.World
	hub, a, b peer
	id        string
}

func newApart(t *testing.T) *apart {
	t.Parallel()
	w, pack := &apart{world: &world{T: t}, nodes: testkit.NewWorld(t)}, testkit.Pack(t)
	open := func(n *testkit.Node, office string) peer {
		return peer{&reports.Desk{
			Engine: n, Pack: func() *schema.Pack { return pack }, Now: w.nodes.Now, Office: office,
		}, n}
	}
	w.hub = open(w.nodes.Province(communeCode), "")
	w.a, w.b = open(w.nodes.Box(communeCode), "Xã Thử"), open(w.nodes.Laptop(communeCode), "Xã Thử")
	w.hub.SaveIn = w.hub.node.SaveIn
	return w
}

func newStorm(t *testing.T) *apart {
	w := newApart(t)
	for _, p := range []peer{w.a, w.b} {
		w.id = must(p.BeginDisasterOf(t.Context(), "Hoa", "", w.nodes.Now(), nil))
	}
	return w
}

func (w *apart) ask(template []byte, disaster bool) {
	w.id = must(w.hub.Request(w.Context(), "Lan", reports.Order{
		Template: template, Title: "Báo cáo", From: "2026-01-01", To: "2027-12-31", Disaster: disaster,
		Due: w.nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/" + communeCode},
	}))
	w.meet()
}

func (w *apart) meet() {
	for _, p := range []peer{w.a, w.b, w.a} {
		w.nodes.Sync(p.node, w.hub.node)
	}
}

func (w *apart) page(p peer) *reports.ReportPage { return must(p.Open(w.Context(), w.id, "", 0)) }

func (w *apart) enter(p peer, cells string) {
	check(p.Type(w.Context(), w.id, must(form.Decode(cells))))
}

func (w *apart) submit(p peer, cells string) {
	w.nodes.Advance(time.Minute)
	w.enter(p, cells)
	check(p.Send(w.Context(), "Hoa", w.id, w.page(p).Version, false))
}

// play runs steps. "a D8=3" sends from a machine. "a2 D8=3" saves a whole second answer as an older program does.
func (w *apart) play(steps string) {
	for step := range strings.SplitSeq(steps, ", ") {
		who, cells, _ := strings.Cut(step, " ")
		switch p := map[byte]peer{'a': w.a, 'b': w.b}[who[0]]; {
		case who == "meet":
			w.meet()
		case who == "rewind":
			w.nodes.Advance(-400 * 24 * time.Hour)
		case len(who) == 1:
			w.submit(p, cells)
		default:
			must(p.node.Save(w.Context(), engine.Save{
				Officer: "Hoa", Class: crdt.ClassUrgent, Keeper: reports.Keeper,
				Changes: []engine.Change{reports.Answer(w.id, int64(who[1]-'0'), must(form.Decode(cells)))},
			}))
		}
	}
}

func differences(page *reports.ReportPage) string {
	var all []string
	for _, d := range page.Differences {
		var values []string
		for _, v := range d.Values {
			values = append(values, v.Value)
		}
		all = append(all, d.Ref+"="+strings.Join(slices.Sorted(slices.Values(values)), "/"))
	}
	return strings.Join(all, " ")
}

func TestAnswersSentApartAreMerged(t *testing.T) {
	for _, c := range []struct{ name, steps, want, differences string }{
		{"different cells", "a D8=3, b D15=3", "D8=3|D15=3", ""},
		{"more answers from one machine", "a D8=3, b D15=1, b D15=3", "D8=3|D15=3", ""},
		{"equal casualties", "a D8=3, b D8=3", "D8=3", "D8=3"},
		{"other equal numbers", "a D15=3, b D15=3", "D15=3", ""},
		{"the larger number", "a D8=10, b D8=9", "D8=10", "D8=10/9"},
		{"a number against words", "a D8=3, b D8=Đang thống kê", "D8=3", "D8=3/Đang thống kê"},
		{"a cleared cell", "a D8=1, meet, a D8=2, b D8=", "D8=2", "D8=/2"},
		{"a person is found", "a D9=2, meet, a D9=1, b D15=3", "D9=1|D15=3", ""},
		{"settled with a wrong clock", "a D9=3, b D9=2, meet, rewind, b D9=1", "D9=1", ""},
		{"settled as shown", "a D9=3, b D9=2, meet, b D9=3", "D9=3", ""},
		{"an update settles no casualties", "a D9=3|D15=1, b D9=2|D15=4, meet, b", "D9=3|D15=4", "D9=2/3"},
		{"settled twice", "a D9=3, b D9=2, meet, a D9=3, b D9=1", "D9=3", "D9=1/3"},
		{"older programs", "a1 D8=3, b1 D8=0|D15=2, b2 D8=0|D15=3", "D8=3|D15=3", "D8=0/3"},
		{"an older program corrects", "a D9=2, meet, b2 D9=1", "D9=1", ""},
		{"an older program showed only the other answer", "a1 D8=3, b D8=0, meet, a2 D8=0", "D8=3", "D8=0/3"},
		{"an older program drops a cell", "a1 D8=3, b D15=1, b D15=2, meet, a3 D15=3", "D8=3|D15=3", ""},
		{"an older program hid the number", "a1 D8=3, b1 D9=1, meet, a2 D9=1, meet, b3 D8=1;1", "D8=3",
			"D8=1/3 D9=1"}, // It doesn't say whether it copied the missing person or typed another.
		{"older answers are settled", "a1 D9=3, b1 D9=2, meet, a D9=1", "D9=1", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newStorm(t)
			w.play(c.steps + ", meet")
			ofCommune := must(w.hub.Open(t.Context(), w.id, communeCode, 0))
			for _, page := range []*reports.ReportPage{w.page(w.hub), ofCommune, w.page(w.a), w.page(w.b)} {
				w.shows(page, c.want)
				w.same("differences", differences(page), c.differences)
			}
		})
	}
}

func TestAnAnswerThatArrivesBeforeTheOneItSawKeepsItsCells(t *testing.T) {
	w := newStorm(t)
	w.play("a D8=3, b D8=1")
	third := w.nodes.Laptop(communeCode)
	w.nodes.Sync(w.a.node, third)
	w.submit(peer{&reports.Desk{Engine: third, Pack: w.a.Pack, Now: w.a.Now}, third}, "D15=3")
	for log, head := range must(third.Heads("c/" + communeCode)) {
		if log.Device == third.ID {
			check(w.b.node.Ingest(t.Context(), []*wire.Segment{must(third.Segment(log, 0, head.Seq))}))
		}
	}
	w.shows(w.page(w.b), "D8=3|D15=3")
	w.same("differences", differences(w.page(w.b)), "D8=1/3")
}

func TestTheWorkbookHasMergedCellsAndDifferences(t *testing.T) {
	w := newStorm(t)
	w.play("a D8=3;2, b D9=1|D15=3, meet")
	for _, p := range []peer{w.hub, w.b} {
		file := must(excelize.OpenReader(bytes.NewReader(must(w.page(p).Workbook()))))
		w.same("the dead", must(file.GetCellValue(file.GetSheetName(0), "D8")), 3)
		w.same("the difference", must(file.GetRows("Chưa thống nhất"))[1][1:], "[Người mất tích, Số lượng 2 2 1]")
	}
	w.shows(must(w.b.Open(t.Context(), w.id, "", 2)), "D8=;1")
}

func TestADraftShowsWhatArrivedAfterTyping(t *testing.T) {
	w := newStorm(t)
	w.enter(w.b, "D8=0")
	before := w.page(w.b).Version
	w.play("a D8=3, meet")
	testkit.Refused(t, "sending unseen", w.b.Send(t.Context(), "Hoa", w.id, before, false), node.Conflict)
	w.enter(w.b, "D15=3")
	w.same("differences", differences(w.page(w.b)), "D8=0/3")
	w.enter(w.b, "D8=4")
	w.same("after typing it again", differences(w.page(w.b)), "")
}

func TestMonthlyAnswersKeepTypedCells(t *testing.T) {
	w := newApart(t)
	w.a.node.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": "2", "NgayTiepNhan": w.nodes.Now().UnixMilli(),
	})
	w.ask(must(stock.Monthly(2026, 12)), false)
	w.shows(w.page(w.b), "D6=1 register")
	w.play("a D6=5|D10=12, b H10=7, meet")
	w.shows(w.page(w.hub), "D6=5|D10=12|H10=7")
	w.same("differences", differences(w.page(w.hub)), "")

	// Neither the register's count nor what a machine sent earlier undoes the other's correction.
	w.play("b D10=11, a H10=6, meet, a, meet, b, meet")
	w.shows(w.page(w.hub), "D6=5|D10=11|H10=6")
	w.enter(w.b, "I10=1")
	w.play("a D10=10|G6=2, meet, b, meet")
	w.shows(w.page(w.hub), "D10=10|G6=2|I10=1")

	check(w.b.Type(t.Context(), w.id, nil, must(form.ParseRef("D6"))))
	w.play("b, meet")
	w.shows(w.page(w.hub), "D6=1")
}

const damageByHamlet = "THIỆT HẠI\n!TT|Thôn|Số người chết|Số nhà sập\n|1|||\n!Tổng cộng|<||\n"

func TestADraftsRowsMakeRoomForRowsThatArrive(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.enter(w.b, "B3=Pác Hai|D3=4|B3+1=Nà Một|D3+1=7")
	w.play("a B3=Nà Một|C3=2|B3+1=Bản Ba|D3+1=1, meet")
	w.same("differences", differences(w.page(w.b)), "")
	w.play("b, meet")
	w.shows(w.page(w.a), "B3=Nà Một|C3=2|D3=7|B3+1=Bản Ba;Pác Hai|C3+1=;|D3+1=1;4")
}

func TestRowsOfAListAreMergedByName(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.play("a B3=Nà Một|C3=2|B3+1=Bản Ba|D3+1=1, b B3=Pác Hai|D3=4|B3+1=Nà Một|C3+1=1, meet")
	w.shows(w.page(w.a), "B3=Pác Hai|C3=|D3=4|B3+1=Nà Một;Bản Ba|C3+1=2|D3+2=1")
	w.same("differences", differences(w.page(w.a)), "C3+1=1/2")
	w.shows(w.page(w.hub), "C3=2|D3=5")
	w.play("a B3+2=|C3+1=2|D3+2=, meet")
	w.shows(w.page(w.hub), "C3=2|D3=4")
	w.same("differences", differences(w.page(w.hub)), "")
}

func TestADraftsRowJoinsTheSameHamletThatArrivesInAnotherRow(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.enter(w.b, "B3=Pác Hai|D3=4|B3+1=Nà Một|C3+1=2")
	w.play("a B3=Nà Một|C3=2, meet, b, meet")
	w.shows(w.page(w.hub), "C3=2|D3=4")

	// A second row of the same name stays if the officer saw the first.
	w.play("b B3+3=Nà Một|D3+3=1, meet")
	w.shows(w.page(w.b), "B3=Nà Một|D3=|B3+3=Nà Một|D3+3=1")
}

func TestThePlaceOfAToneMarkMakesNoSecondHamlet(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.play("a B3=Hòa Thủy|C3=2, b B3=Hoà Thuỷ|C3=2|B3+1=Hóa Thủy|C3+1=1, meet")
	w.shows(w.page(w.hub), "C3=3")
}

func TestRequestsForHelpThatWereSentApartAreBothKept(t *testing.T) {
	w := newStorm(t)
	w.play("a C34=Gạo, b C34=Bác sĩ, meet, a, meet")
	w.shows(w.page(w.hub), "C34=00001: Gạo%3B Bác sĩ")
}
