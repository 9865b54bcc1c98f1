package reports_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/privacy"
	"github.com/vungxa/vungxa/node/records/fields"
)

func (w *apart) erase(p peer, refs ...string) {
	env := part.Env{Unfiltered: p.node.Engine, Pack: p.Pack, Now: w.nodes.Now}
	env.Audit = (&audit.Log{Engine: p.node.Engine}).Note
	duties := privacy.New(privacy.Config{
		Env: env, Erasures: w.eraser(p), OfficeScope: "c/" + communeCode,
		Notify: func(context.Context, notices.Notice) error { return nil },
	})
	plan := must(duties.Plan(w.Context(), refs))
	must(duties.Order(w.Context(), auth.Officer{ID: "minh", Name: "Minh"}, refs, plan.Mark, "theo đơn"))
}

// nameIn returns the reference of a name of three words in the answer that has it in a cell.
func (w *apart) nameIn(cell, name string) (ref string) {
	for _, answer := range w.a.node.All("report_answers") {
		cells := must(reports.DecodeCells(fields.List(reports.AnswerCells).Get(answer.Values)))
		for at, text := range cells {
			if at.String() == cell && text == name {
				ref = "report_answers/" + answer.ID.String() + "/" + cell + "/0-3"
			}
		}
	}
	return ref
}

func TestErasingARowThatTwoAnswersHaveInDifferentPlacesCountsItOnce(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(strings.Replace(departmentForm, "|1|||\n", "|1|||\n|2|||\n|3|||\n", 1))), false)
	w.play("a B3=Lò Thị Hòa|D3=4, b B3=Vi Văn Bên;Lò Thị Hoà;Lò Thị Họa|D3=9;4;2, meet")
	w.shows(w.page(w.a), "D6=15")
	w.erase(w.a, w.nameIn("B3", "Lò Thị Hòa"))
	w.shows(w.page(w.a), "D6=15")
	held := fmt.Sprint(w.a.node.All("report_answers"))
	if strings.Contains(held, "Hoà") || !strings.Contains(held, "Vi Văn Bên") || !strings.Contains(held, "Họa") {
		t.Errorf("the answers are %s, want only her name gone", held)
	}
}

func TestOneOrderKeepsRowsApartThatDifferOnlyInAccents(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(departmentForm)), false)
	w.play("a B3=Lò Thị Mẫu|D3=4, b B3=Lò Thị Mầu|D3=9, meet")
	w.erase(w.a, w.nameIn("B3", "Lò Thị Mẫu"), w.nameIn("B3", "Lò Thị Mầu"))
	w.shows(w.page(w.a), "D4=13")
}

func TestAProvincesTotalFollowsAnErasureAndKeepsTheSender(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes("DANH SÁCH\n!TT|Họ và tên|Địa chỉ|Số tiền\n|1|||\n!Tổng cộng|<||\n")), false)
	w.play("a B3=Lò Thị Mẫu|D3=4, meet")
	total := func() string { return string(must(json.Marshal(w.page(w.hub)))) }
	if !strings.Contains(total(), "Mẫu") {
		t.Fatalf("the total doesn't list her: %s", total())
	}
	w.erase(w.a, w.nameIn("B3", "Lò Thị Mẫu"))
	w.follow()
	if strings.Contains(total(), "Mẫu") {
		t.Error("the province's total still names her")
	}
	id := w.a.node.All("report_answers")[0].ID
	saves := must(w.hub.node.History(t.Context(), "report_answers", id, "", 10)).Saves
	if sendings := w.page(w.b).Sendings; sendings[0].By != "Hoa" || saves[0].Officer == "Hoa" {
		t.Errorf("%s has sent it and %s has erased, want only the sending to be Hoa's", sendings[0].By, saves[0].Officer)
	}
}

func TestAMergedListKeepsItsRowsAndTotalWhenItsNamesAreErased(t *testing.T) {
	w := newApart(t)
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	w.meet()
	w.play("a B3=Lò Thị Mẫu|D3=4, b B3=Vi Văn Bên|D3=9, meet")
	w.shows(w.page(w.b), "D4=13")
	var refs []string
	for _, answer := range w.a.node.All("own_form_answers") {
		refs = append(refs, "own_form_answers/"+answer.ID.String()+"/B3/0-3")
	}
	w.erase(w.a, refs...)
	w.follow()
	for _, p := range []peer{w.a, w.b} {
		page := w.page(p)
		w.shows(page, "D4=13")
		draft, _, err := p.node.Draft(":reports", w.id)
		check(err)
		held := fmt.Sprint(p.ownHistory(), string(draft), inWorkbook(page, "B3"), inWorkbook(page, "B4"))
		if strings.Contains(held, "Thị Mẫu") || strings.Contains(held, "Văn Bên") {
			t.Errorf("a machine still has a name: %s", draft)
		}
	}
}

func TestAnOfficeIsAskedAboutAnErasedRowThatAnotherMachineMayHaveListed(t *testing.T) {
	for _, c := range []struct {
		name, listed, settled, want string
		asks                        bool
	}{
		{"she is listed again", "Lò Thị Mẫu", "B3=|D3=", "D6=4", true},
		{"it is somebody else", "Vi Văn Bên", "", "D6=8", true},
		{"the name can't be hers", "Vi Bên", "", "D6=8", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newApart(t)
			w.ask(must(stock.Bytes(strings.Replace(departmentForm, "|1|||\n", "|1|||\n|2|||\n|3|||\n", 1))), false)
			w.play("a B3=Lò Thị Mẫu|D3=4")
			w.erase(w.a, w.nameIn("B3", "Lò Thị Mẫu"))
			w.play("b B3=" + c.listed + "|D3=4, meet")
			wantAsked := func(want bool) {
				t.Helper()
				page, questions := w.page(w.b), must(w.b.Findings(w.b.node)(t.Context()))
				if asked := len(questions) == 1; asked != want || (len(page.Findings) == 1) != want {
					t.Errorf("the inbox has %v and the page %v, want a question: %t", questions, page.Findings, want)
				}
				if said := fmt.Sprint(page.Findings, page.Footnotes); strings.Contains(said, c.listed) {
					t.Errorf("%s tells whose name was erased", said)
				}
			}
			wantAsked(c.asks)
			w.enter(w.b, c.settled)
			w.play("b, meet")
			wantAsked(false)
			w.shows(w.page(w.a), c.want)
		})
	}
}
