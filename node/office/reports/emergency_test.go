package reports_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (w *apart) emergencies() []reports.Emergency { return must(w.hub.Emergencies(w.Context())) }

func (w *apart) alerts() string {
	var all []string
	for _, e := range w.emergencies() {
		all = append(append(all, e.Summary.EN), e.Help...)
	}
	return strings.Join(all, "; ")
}

func (w *apart) acknowledge(e reports.Emergency) {
	check(w.hub.Acknowledge(w.Context(), "Lan", e.Report, e.Commune, e.Answers))
}

func TestWhichNewsAlertsTheProvince(t *testing.T) {
	// The province acknowledges what machine a has after the first steps.
	for _, c := range []struct{ name, acknowledged, then, want string }{
		{"damage only", "", "a D8=0;Đang thống kê|D15=3|D24=9|F8=ghi chú|C34=Không cần", ""},
		{"casualties", "", "a D8=1;2", "1 dead, 2 missing"},
		{"words", "", "a D9=vài người", "an unclear number missing"},
		{"help", "", "a C34=Không có nước sạch", "asks for help; Không có nước sạch"},
		{"found before anybody looked", "", "a D9=2, a D9=0", "0 missing (earlier 2)"},
		{"nothing, in words", "", "a D8=Không có người chết;Chưa có thông tin|C34=Chưa có đề nghị", ""},
		{"counted again", "", "a D8=3, a D8=Đang kiểm tra", "an unclear number dead (earlier 3)"},
		{"no worse", "a D8=1;2|C34=Xuồng", "a D15=3, a D9=1", ""},
		{"a missing person has died", "a D9=2", "a D8=1;1", "1 dead, 1 missing"},
		{"missing again", "a D9=2, a D9=0", "a D9=1", "1 missing"},
		{"other help", "a C34=Xuồng", "a C34=Gạo", "asks for help; Gạo"},
		{"two requests are repeated", "a C34=Xuồng, b C34=Gạo, meet", "a", ""},
		{"a wrong clock", "a D8=1", "rewind, a D8=2", "2 dead"},
		{"late", "b D8=3, a D8=1, a D15=1", "meet", "1 to 4 dead, the answers differ"},
		{"late and lowered less", "a D9=3, meet, b D9=2, a D9=0", "meet", "0 to 2 missing, the answers differ"},
		{"settled", "a D8=3, b D8=1, meet", "a", ""},
		{"an older program repeats", "a1 D8=1", "a2 D8=1|D15=3", ""},
		{"an older program has worse news", "a1 D8=1", "a2 D8=2", "2 dead"},
		{"an older program is late", "b1 D9=2, a1 D8=1, a2 D8=1", "meet", "1 dead, 2 missing"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newStorm(t)
			if c.acknowledged != "" {
				w.play(c.acknowledged)
				w.nodes.Sync(w.a.node, w.hub.node)
				w.acknowledge(w.emergencies()[0])
				w.same("after the acknowledgement", w.alerts(), "")
			}
			w.play(c.then + ", meet")
			w.same("alerts", w.alerts(), c.want)
		})
	}
}

func TestAnAcknowledgementCoversWhatWasSeenAndReachesTheCommune(t *testing.T) {
	w := newStorm(t)
	w.play("a D9=2, meet")
	seen := w.emergencies()[0]
	w.play("a D15=3, meet")
	w.same("the ID after other news", w.emergencies()[0].ID, seen.ID)
	check(w.hub.Close(t.Context(), "Lan", w.id, true))
	w.play("a D9=3, meet")
	w.acknowledge(seen)
	w.meet()
	w.same("alerts", w.alerts(), "3 missing")
	w.same("waiting", w.page(w.b).Acknowledgement.Waiting, true)

	seen = w.emergencies()[0]
	w.acknowledge(seen)
	check(w.hub.Acknowledge(t.Context(), "Minh", seen.Report, seen.Commune, seen.Answers))
	w.hub.node.Restart()
	w.meet()
	w.same("alerts", w.alerts(), "")
	w.same("at the commune", *w.page(w.b).Acknowledgement,
		reports.ReportAcknowledgement{By: "Lan", AtMS: w.nodes.Now().UnixMilli()})
}

func TestOnlyTheProvinceAcknowledgesAndOnlyAnswersThatItHas(t *testing.T) {
	w, ctx := newStorm(t), t.Context()
	w.play("a D8=1, meet")
	seen := w.emergencies()[0].Answers
	testkit.Refused(t, "at an office", w.a.Acknowledge(ctx, "Hoa", w.id, communeCode, seen), node.NotFound)
	testkit.Refused(t, "another commune", w.hub.Acknowledge(ctx, "Lan", w.id, "00002", seen), node.NotFound)
	testkit.Refused(t, "another answer", w.hub.Acknowledge(ctx, "Lan", w.id, communeCode, []string{"x"}), node.NotFound)
	impostor := w.nodes.Impostor(communeCode)
	w.nodes.Push(w.a.node, impostor)
	desk := reports.Desk{Engine: impostor, Pack: w.a.Pack, Now: w.a.Now, SaveIn: impostor.SaveIn}
	check(desk.Acknowledge(ctx, "Hoa", w.id, communeCode, seen))
	w.nodes.Push(impostor, w.hub.node)
	w.same("alerts", w.alerts(), "1 dead")
}

func TestAnUnreadableAnswerAlerts(t *testing.T) {
	w := newStorm(t)
	change := reports.Answer(w.id, 1, nil)
	change.Values["So"] = []string{"?=1"}
	must(w.a.node.Save(t.Context(), engine.Save{
		Officer: "Hoa", Class: crdt.ClassUrgent, Keeper: reports.Keeper, Changes: []engine.Change{change},
	}))
	w.meet()
	w.same("alerts", w.alerts(), "the report can't be read; call the commune")
	w.acknowledge(w.emergencies()[0])
	w.same("after the acknowledgement", w.alerts(), "")
}

func TestCasualtiesAreFoundInAProvincesOwnForm(t *testing.T) {
	const (
		rows = "THIỆT HẠI\n!TT|Chỉ tiêu|Đơn vị tính|Số lượng\n|1|Tử vong|người|\n|2|Trẻ em chết|người|\n" +
			"|3|Trâu bò của người dân bị chết|con|\n|4|Tàu mất tích|chiếc|"
		hamlets = "THIỆT HẠI\n!TT|Thôn|Số người mất tích|Số gia súc chết\n|1|||\n!Tổng cộng|<||"
	)
	for _, c := range []struct {
		name, sketch, cells, want string
		disaster                  bool
	}{
		{"rows", rows, "D3=3;1;40;2", "at least 3 dead", true},
		{"hamlets", hamlets, "B3=Nà Một|C3=2|D3=9|B3+1=Pác Hai|C3+1=1", "3 missing", true},
		{"a corrected name", hamlets, "B3=Na Mot|C3=2, a B3=Nà Một", "2 missing", true},
		{"a corrected row", hamlets, "B3=Nà Một|C3=2|B3+1=Pác Hai, a C3=0|C3+1=1", "1 missing (earlier 2)", true},
		{"no disaster", rows, "D3=3", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newApart(t)
			w.ask(must(stock.Bytes(c.sketch)), c.disaster)
			w.play("a " + c.cells + ", meet")
			w.same("alerts", w.alerts(), c.want)
		})
	}
}

func TestAFormThatNeverAskedAboutTheDeadClaimsNone(t *testing.T) {
	const head = "THIỆT HẠI\n!TT|Chỉ tiêu|Đơn vị tính|Số lượng\n|1|Trâu bò chết|con|\n"
	for sketch, want := range map[string]string{
		head + "|2|Gia cầm chết|con|":    "the form doesn't ask about the dead or missing",
		head + "|2|Số người chết|người|": "0 dead",
	} {
		t.Run(want, func(t *testing.T) {
			w, template := newApart(t), must(stock.Bytes(sketch))
			proposed := must(w.hub.Try(t.Context(), reports.Order{Template: template})).Report.Disaster
			if proposed != (want == "0 dead") {
				t.Errorf("it is proposed as a disaster report: %t", proposed)
			}
			w.ask(template, true)
			w.play("a D3=40;0, meet")
			if got := must(w.hub.Open(t.Context(), w.id, "", 0)).Disaster.Summary.EN; got != want {
				t.Errorf("the total says %q, want %q", got, want)
			}
		})
	}
}
