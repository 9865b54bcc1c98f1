//go:build integration

package audit

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// This file plays dossiers that lack a required answer, and asks the readers of completeness and of a step's warnings.

// deathAnswers are all required answers for the registration of a death, except its date.
var deathAnswers = object{
	"MaTTHC": "1.000656", "TenNguoiMat": "Vàng A Sử", "NoiMat": "Ở nhà", "NoiOCuoi": hamlet, "QuanHe": "con",
}

const lacksTheDate = "lacks date of death"

// questions is what the model knows of a dossier's required questions.
type questions struct {
	unanswered        bool
	finishedElsewhere bool
	isOther           bool // What is open isn't the date of a death.
}

func (o *office) planCompleteness() {
	day := func(n int) time.Time { return march.first.AddDate(0, 0, n-1).Add(11 * time.Hour) }
	type steps map[int]func(*record)
	enter := func(more object) *record {
		r, values := o.newRecord("dossiers"), maps.Clone(deathAnswers)
		maps.Copy(values, more)
		o.create(r, values)
		r.unanswered = true
		return r
	}
	play := func(planned steps) {
		o.plan(day(2), func() {
			r := enter(object{"NgayHenTra": day(12), "GiaoCho": o.clerk})
			r.receive(o.now(), r.c.Starts, day(12))
			r.states[0].holder = o.clerk
			o.note(r, "received without the date of death")
			for n, step := range planned {
				o.plan(day(n), func() { step(r) })
			}
		})
	}
	move := func(id string) func(*record) { return func(r *record) { o.move(r, id) } }
	answer := func(r *record) {
		o.send(r, o.leader, "PATCH", "", object{"values": object{"NgayMat": "2027-02-20"}})
		r.unanswered = false
		o.note(r, "answered")
	}
	finishElsewhere := func(r *record) { // No form has the status, so only another program writes it without a step.
		o.send(r, o.clerk, "PATCH", "", object{"values": object{"TrangThaiHoSo": ready}})
		r.step(o.now(), ready, promise{})
		r.finishedElsewhere = true
		o.note(r, "reported as finished")
	}
	finish, handOver := move("finish"), move("hand-over")
	play(nil)
	play(steps{4: finish})
	play(steps{4: finishElsewhere})
	play(steps{4: handOver})
	play(steps{3: move("submit"), 4: move("sign"), 40: handOver})
	play(steps{4: move("withdraw")})
	play(steps{4: finish, 40: o.takeBack})
	play(steps{3: answer, 4: finish})
	play(steps{4: finish, 5: handOver, 50: answer})
	play(steps{3: move("request-extension"), 50: move("decline-extension")})
	o.plan(day(20), func() {
		r := enter(object{
			"NgayTiepNhan": day(5), "NgayHenTra": day(9), "NgayKetThucXuLy": day(8), "TrangThaiHoSo": ready,
		})
		r.list(ready, day(5), day(9), day(8))
		r.finishedElsewhere = true
		o.note(r, "entered as finished, without the date of death")
	})
}

// isLeftUnanswered reports whether a dossier was finished here without a required answer.
func isLeftUnanswered(r *record) bool {
	return r.unanswered && !r.finishedElsewhere && slices.Contains([]string{ready, handedOver}, r.latest().status)
}

// readCompleteness compares the figure and its list. They judge all that was received so far, as it reads today.
func (a *reading) readCompleteness() {
	want := a.where("dossiers", func(r *record) bool {
		s := r.latest()
		lacksDeadline := s.isOpen() && !s.isWaiting() && s.due.IsZero()
		return !s.received.After(a.month.last) && (isLeftUnanswered(r) || lacksDeadline)
	})
	for _, m := range []*machine{a.desk, a.province, a.centre} {
		figure := func(id string) float64 {
			card := a.ask(m, fmt.Sprint("figures/", id, "?period=", a.month), nil)
			value, _ := card.at("card.now.value").value.(json.Number)
			return testkit.Must(value.Float64())
		}
		a.equal("incomplete dossiers at "+m.name, figure("dossiers.incomplete"), len(want))
		others := figure("quality.lacking") - figure("dossiers.incomplete")
		a.equal("the share of complete data at "+m.name, fmt.Sprintf("%.3f", figure("quality.complete")),
			fmt.Sprintf("%.3f", 100-100*(others+float64(len(want)))/figure("all.records")))
	}
	for _, m := range []*machine{a.desk, a.province} {
		list := a.ask(m, fmt.Sprint("figures/quality.complete/rows?limit=500&period=", a.month), nil)
		ofDossiers := slices.DeleteFunc(list.list("rows"), func(row answer) bool {
			return row.text("task.collection") != "dossiers"
		})
		a.lists("incomplete at "+m.name, ofDossiers, "task.id", want)
		for _, r := range want {
			got := list.find("rows", "task.id", r.id).list("why")
			namesIt := slices.ContainsFunc(got, func(why answer) bool {
				text := why.text("en")
				return text == lacksTheDate || (r.isOther || !isLeftUnanswered(r)) && strings.HasPrefix(text, "lacks ")
			})
			a.equal("says what it lacks at "+m.name, namesIt, true, r)
		}
	}
}

// readWarnings compares what a dossier's row, its page and its concluding steps say is outstanding.
func (a *reading) readWarnings() {
	rows := a.desk.do(a.clerk, "POST", "collections/dossiers/search", object{"tasks": true, "limit": 200})
	for _, r := range a.where("dossiers", func(r *record) bool { return r.clerks }) {
		page, status := a.desk.do(a.clerk, "GET", r.path(), nil), r.latest().status
		lacks := r.unanswered && !slices.Contains(drops, status)
		extension := page.find("requests", "field", "XinGiaHanLuc").value != nil
		inRow := func(note string) bool {
			return rows.find("items", "id", r.id).find("task.outstanding", "en", note).value != nil
		}
		a.equal("the page names an open question", len(page.list("unanswered")) > 0, lacks, r)
		a.equal("the row names it", inRow(lacksTheDate), lacks && status != handedOver, r)
		a.equal("the row names an undecided extension", inRow("extension undecided"), extension, r)
		for _, m := range page.list("moves") {
			warns := func(title string) bool { return m.find("warnings", "title.en", title).value != nil }
			if m.text("concludes") == "true" {
				id := m.text("id")
				a.equal(id+" warns of the question", warns("Required questions are still unanswered"), lacks, r)
				a.equal(id+" warns of the extension", warns("Nobody has decided on the extension"), extension, r)
			}
		}
	}
}
