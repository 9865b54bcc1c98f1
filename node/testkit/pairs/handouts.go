package pairs

import "fmt"

// handouts is a hand-out with one row. Package handouts tests more rows, and closing.
func handouts() *subject {
	read := func(u *user) answer { return u.get("handouts/" + u.notes["handout"]) }
	row := func(u *user) answer { return read(u).at("hamlets.0.rows.0") }
	act := func(action string, more func(*user, object)) func(*user) {
		return func(u *user) {
			r := row(u)
			body := object{"action": action, "rows": object{r.text("id"): r.at("version").value}}
			if action == "change" { // It needs one once paying has begun.
				body["reason"] = "Theo danh sách"
			}
			if more != nil {
				more(u, body)
			}
			u.post("handouts/"+u.notes["handout"], body)
		}
	}
	change := act("change", func(u *user, body object) { body["money"] = fmt.Sprint(700_000 + 100_000*u.side) })
	create := func(u *user, key string) answer {
		return u.post("handouts", object{
			"key": key + " " + u.id("home"), "title": u.word, "from": "households", "only": []string{u.id("home")},
			"money": "600000",
		})
	}
	another := func(u *user) { create(u, fmt.Sprint("another ", u.side)) }
	return &subject{
		name: "handouts", reuse: 40,
		begin: func(u *user) {
			u.create("home", "households", object{"ChuHo": "Lò Văn " + u.word})
			u.create("head", "residents", object{"HoTen": "Lò Văn " + u.word, "Ho": u.id("home"), "QuanHe": "Chủ hộ"})
			u.notes["handout"] = create(u, "first").text("id")
		},
		actions: []action{does("pay", act("pay", nil)), does("change", change), does("make another", another)},
		show: func(u *user, v view) {
			u.showRows(v, "row", []answer{row(u)}, "due.money", "low.money", "high.money", "warnings")
			u.show(v, "hand-outs", len(u.get("handouts").having("items", u.word)))
		},
		asks: func(u *user) []question {
			choices := map[string][]func(*user){
				"ticked_twice":  {act("one", nil), act("two", nil)},
				"changed_apart": {act("change", func(_ *user, body object) { body["money"] = "700000" })},
			}
			if warning := row(u).text("warnings.0"); choices[warning] != nil {
				return []question{{warning, u.word, choices[warning]}}
			}
			return nil
		},
	}
}
