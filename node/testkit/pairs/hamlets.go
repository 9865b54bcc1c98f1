package pairs

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// hamletForm is a form from a hamlet's phone. Its first answer has the run's word.
func hamletForm(form, register, question string, correction object) *subject {
	address := func(u *user) string { return "hamlet-forms/" + u.notes["id"] }
	enter := func(u *user) {
		if u.get(address(u)).text("state") == "returned" { // Only the list of waiting forms enters several.
			u.post(address(u)+"/entry", object{})
			return
		}
		outcome := u.post("hamlet-forms/entries", object{"ids": []string{u.notes["id"]}}).at("outcomes.0")
		u.need(outcome.text("record") != "", "a form that can be entered")
	}
	return &subject{
		name: "hamlet-" + form, reuse: 50,
		states: [][]string{{"return"}, {"enter"}, {"enter", "delete"}},
		begin: func(u *user) {
			values := object{
				"Mau": form, "Thon": "Bản Cũ", "NhanLuc": u.Now().UnixMilli(),
				"TraLoi": []string{fmt.Sprintf(`{"name": %q, "value": %q}`, question, "Lò Văn "+u.word)},
			}
			ids := testkit.Must(u.Province.SaveIn(u.t.Context(), []engine.Save{{
				Officer: "vungxa", Keeper: "hamletforms", Class: crdt.ClassRecords, Scope: u.Scope,
				Changes: []engine.Change{{Collection: "hamlet_forms", Key: u.word, Values: values}},
			}}))
			u.notes["id"] = ids[0][0].String()
			push(u.t, u.Scope, u.Province, u.machine)
		},
		actions: []action{
			does("enter", enter),
			does("enter-changed", func(u *user) {
				if u.get(address(u)).text("state") == "entered" { // The page then leads to the record.
					u.edit(u.find(register, ""), correction)
					return
				}
				u.post(address(u)+"/entry", object{"values": correction})
			}),
			does("enter-and-correct", func(u *user) { enter(u); u.edit(u.find(register, ""), correction) }),
			does("delete", func(u *user) {
				if u.get(address(u)).text("record_deleted") == "" {
					u.remove(u.find(register, ""))
				}
			}),
			does("return", func(u *user) { u.post(address(u)+"/return", object{"reason": "unclear"}) }),
			does("reopen", func(u *user) { u.post(address(u)+"/reopening", nil) }),
		},
		show: func(u *user, v view) {
			u.showRows(v, "form", []answer{u.get(address(u))}, "state", "reason", "record_deleted")
			u.showFound(v, register)
			delete(v, "petitions1.NguoiVaoSo") // Of two officers who have entered the form, it names either.
		},
	}
}

// hamletRequest is a question to one hamlet, whose answers officers type in.
func hamletRequest() *subject {
	address := func(u *user) string { return "hamlet-questions/" + u.notes["request"] }
	row := func(u *user) answer { return u.get(address(u)).at("rows.0") }
	ask := func(u *user) answer {
		return u.post("hamlet-questions", object{
			"title": u.word, "due_ms": u.Now().AddDate(0, 0, 9).UnixMilli(), "hamlets": []string{"Bản " + u.word},
			"questions": []object{{"label": "Trâu chết", "kind": "number"}},
		})
	}
	typeIn := func(u *user, number int) {
		r, seen := row(u), []string{}
		for _, list := range []string{"answers", "replaced"} {
			for i := 0; r.text(fmt.Sprint(list, ".", i, ".id")) != ""; i++ {
				seen = append(seen, r.text(fmt.Sprint(list, ".", i, ".id")))
			}
		}
		u.post(address(u)+"/answers", object{
			"hamlet": r.text("hamlet"), "values": object{"1": fmt.Sprint(number)}, "seen": seen,
		})
	}
	settle := func(number int) func(*user) { return func(u *user) { typeIn(u, number) } }
	return &subject{
		name: "hamlet-request", reuse: 20,
		begin: func(u *user) {
			u.create("hamlet", "hamlets", object{"Ten": "Bản " + u.word})
			u.notes["request"] = ask(u).text("id")
		},
		actions: []action{
			does("answer", func(u *user) { typeIn(u, 5+u.side) }), does("answer-alike", settle(5)),
			does("close", func(u *user) { u.post(address(u), object{"action": "close"}) }),
			does("withdraw", func(u *user) { u.post(address(u), object{"action": "withdraw"}) }),
			does("ask-again", func(u *user) { ask(u) }),
		},
		show: func(u *user, v view) {
			u.showRows(v, "grid", []answer{u.get(address(u))},
				"request.closed", "request.withdrawn", "answered", "totals.0.sum", "totals.0.hamlets", "rows.0.answers.0.late")
		},
		asks: func(u *user) []question {
			if row(u).at("cells.0.differs").value == true {
				return []question{{"answers differ", u.word, []func(*user){settle(5), settle(6)}}}
			}
			return nil
		},
	}
}
