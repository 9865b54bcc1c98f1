package pairs

import (
	"fmt"

	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// scores is this month's sheet of a new officer who has finished one task.
func scores() *subject {
	sheet := func(u *user) string { return "scores/" + u.day(0)[:len("2006-01")] + "/" + u.notes["officer"] }
	// takes returns a step of a leader, or of the officer herself.
	takes := func(name string, own bool, body func(u *user, sheet answer) object) action {
		return does(name, func(u *user) {
			defer func(leader string) { u.officer = leader }(u.officer)
			if own {
				u.officer = u.notes["officer"]
			}
			step := body(u, u.get(sheet(u)))
			step["reason"] = u.says()
			u.post(sheet(u)+"/steps", step)
		})
	}
	assess := func(kind string) func(*user, answer) object {
		return func(u *user, sheet answer) object {
			var points []int
			for range sheet.list("criteria") {
				points = append(points, u.side)
			}
			return object{"kind": kind, "assessment": object{"general": points}, "version": sheet.text("version")}
		}
	}
	only := func(kind string) func(*user, answer) object {
		return func(*user, answer) object { return object{"kind": kind} }
	}
	stated := func(sheet answer) string { return sheet.first("lines", "Cúc").text("key") }
	return &subject{
		name: "scores", reuse: 15, states: [][]string{{"state"}, {"state", "submit"}, {"state", "submit", "confirm"}},
		install: importCatalogue,
		begin: func(u *user) {
			u.notes["officer"] = u.hire("Hà "+u.word, "chuyen-mon")
			u.put("scoring", object{"choices": object{"officer:" + u.notes["officer"]: "officer", "tasks": "A"}})
			u.create("task", "tasks", object{"NoiDung": "Báo cáo", "NguoiLam": u.notes["officer"]})
			u.move(u.record("task"), "approve")
		},
		actions: []action{
			takes("state", true, func(u *user, _ answer) object {
				return object{"kind": "state", "statement": object{"text": u.says(), "product": "A", "quantity": 1}}
			}),
			takes("retract", true, func(_ *user, s answer) object { return object{"kind": "retract", "line": stated(s)} }),
			takes("submit", true, assess("submit")),
			takes("withdraw", true, only("reopen")),
			takes("object", true, only("object")),
			takes("mark", false, func(u *user, s answer) object {
				return object{"kind": "mark", "line": stated(s), "mark": object{"errors": 1 + u.side}}
			}),
			takes("split", false, func(u *user, s answer) object {
				line := s.first("lines", u.id("task")).text("key")
				return object{"kind": "split", "line": line, "to": u.Clerks[u.side], "percent": 60}
			}),
			takes("confirm", false, assess("confirm")),
			takes("reopen", false, only("reopen")),
		},
		show: func(u *user, v view) {
			s := u.get(sheet(u))
			u.showRows(v, "sheet", []answer{s}, "status", "own.general", "decided.general", "score.total", "objected")
			u.showRows(v, "statement", s.having("lines", u.word), "title", "errors")
			u.showRows(v, "task", s.having("lines", u.id("task")), "percent")
		},
	}
}

func importCatalogue(u *user) {
	rows := fmt.Sprintf("Mã|Tên|Hệ số\nA|Báo cáo|%d\nB|Công văn|1\nC|Kế hoạch|2", 1+u.side)
	u.post("scoring/catalogue", object{"from": "2026-01-01", "basis": u.says(), "content": testbook.OfRows(rows)})
}

// scoring is what an administrator sets up for the scores.
func scoring() *subject {
	choose := func(u *user) { u.put("scoring", object{"choices": object{"tasks": "ABC"[u.side : u.side+1]}}) }
	return &subject{
		name: "scoring", reuse: 50, begin: func(u *user) { importCatalogue(u); choose(u) },
		actions: []action{does("import", importCatalogue), does("choose", choose)},
		show: func(u *user, v view) {
			setup := u.get("scoring")
			u.show(v, "catalogue", setup.text("catalogue"))
			u.show(v, "tasks", setup.first("ties", "key:tasks").text("chosen"))
		},
	}
}
