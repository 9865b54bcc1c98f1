package reports_test

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/schema"
)

// askForTheOld asks for a report whose B3 counts the people from 80.
func (w *apart) askForTheOld(from, to string) {
	old := []sources.TieCondition{{Field: listing.Age, Codes: []string{"80-"}}}
	w.id = must(w.hub.Request(w.Context(), "Lan", reports.Order{
		Template: must(stock.Bytes("THỬ\n!Chỉ tiêu|Số lượng\n|Một|\n|Hai|")), Title: "Thử", From: from, To: to,
		Due: w.nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/" + communeCode},
		Ties: []sources.Tie{
			{Line: "table:A3", Confirmed: true, Register: households.Residents, Where: old},
			{Line: "row:A3", Confirmed: true}, {Line: "column:B3", Confirmed: true},
		},
	}))
	w.meet()
}

// live gives a machine residents of some ages. It returns the roll that was last read.
func (p peer) live(ages ...int) *weak.Pointer[households.Roll] {
	read := new(weak.Pointer[households.Roll])
	p.SeesPeople = func(context.Context) bool { return true }
	p.Roll = func() (*households.Roll, error) {
		roll := &households.Roll{People: map[households.ID]*households.Person{}}
		for i, age := range ages {
			id := households.ID{byte(i + 1)}
			roll.People[id] = &households.Person{ID: id, Age: age, Status: households.Present}
		}
		*read = weak.Make(roll)
		return roll, nil
	}
	return read
}

func (w *apart) theOld(p peer) *reports.ReportInput {
	for _, block := range w.page(p).Blocks {
		for _, row := range block.Rows {
			for _, c := range row.Cells {
				if c.Ref == "B3" && c.Input != nil {
					return c.Input
				}
			}
		}
	}
	w.Fatal("B3 is no input")
	return nil
}

func TestSentCountOfPeopleStaysUntilSheTakesTodays(t *testing.T) {
	w := newApart(t)
	w.askForTheOld("2026-10-01", "2026-10-31")
	w.a.live(79, 80)
	w.play("a, meet")
	roll := w.a.live(80, 80)
	w.wantLater("after a birthday", w.a)
	w.wantLater("without the right", w.b)
	if runtime.GC(); roll.Value() != nil {
		t.Error("the desk keeps the roll")
	}
	w.play("a B4=7")
	w.shows(w.page(w.a), "B3=1 register")
	check(w.a.Type(t.Context(), w.id, nil, must(form.ParseRef("B3"))))
	w.play("a")
	w.shows(w.page(w.a), "B3=2 register")
}

func TestUnknownCountOfPeopleSaysWhyAndCarriesNothing(t *testing.T) {
	w := newApart(t)
	w.askForTheOld("2026-09-01", "2026-09-30")
	w.a.live(80, 81)
	w.play("a, meet")
	w.askForTheOld("2026-10-01", "2026-10-31")
	w.a.live(80, -1)
	for p, why := range map[peer]string{w.a: "at least 1, and 1 unknown", w.b: "the right"} {
		if c := w.theOld(p); c.Value != "" || c.Last != "2" || c.Counts == nil || !strings.Contains(c.Counts.EN, why) {
			t.Errorf("got %+v, want an empty cell that says %q", c, why)
		}
		if _, err := p.Rows(t.Context(), w.id, must(form.ParseRef("B3"))); err != nil {
			t.Error(err)
		}
	}
}

func TestTheProvinceTiesCellsToPeopleWhomItCannotRead(t *testing.T) {
	w := newApart(t)
	pack := w.hub.Pack().ForProvince()
	w.hub.Pack, w.hub.Scoped = func() *schema.Pack { return pack }, w.hub.node
	w.a.live(79, 80)
	w.meet()
	tying := must(w.hub.Try(t.Context(), reports.Order{
		Template: must(stock.Bytes("RÉT ĐẬM\n!Thôn|Số hộ nghèo|Số người trên 80 tuổi\n|||")),
		Communes: []crdt.Scope{"c/" + communeCode},
	})).Tying
	for _, line := range tying.Lines {
		if line.Axis == "column" && strings.HasPrefix(line.Name, "Số") && (line.Tie.Register == "" || line.Trial != "") {
			t.Errorf("got %+v, want a register without a trial number", line)
		}
	}
	for _, id := range []string{households.Households, households.Residents} {
		if !slices.ContainsFunc(tying.Registers, func(r sources.TieRegister) bool { return r.ID == id }) {
			t.Fatalf("%s aren't offered", id)
		}
	}
	w.askForTheOld("2026-10-01", "2026-10-31")
	w.shows(w.page(w.a), "B3=1 register")
	w.play("a, meet")
	w.shows(w.page(w.hub), "B3=1")
}

func TestACountOfPeopleSaysThatItIsNotOfAPastPeriodsEnd(t *testing.T) {
	for to, isPast := range map[string]bool{"2026-09-30": true, "2027-12-31": false} {
		t.Run(to, func(t *testing.T) {
			w := newApart(t)
			w.askForTheOld("2026-09-01", to)
			w.a.live(80, 81)
			draft := w.page(w.a)
			if (len(draft.Findings) == 1) != isPast {
				t.Errorf("before sending she is told %v", draft.Findings)
			}
			w.play("a, meet")
			ofCommune := must(w.hub.Open(t.Context(), w.id, communeCode, 0))
			for i, page := range []*reports.ReportPage{draft, w.page(w.a), ofCommune, w.page(w.hub)} {
				if strings.Contains(strings.Join(page.Footnotes, ""), "30/09/2026") != isPast {
					t.Errorf("page %d has the footnotes %q", i, page.Footnotes)
				}
			}
		})
	}
}
