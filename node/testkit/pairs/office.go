package pairs

import (
	"cmp"
	"fmt"
	"net/url"
	"path"

	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func officeSubjects() []*subject {
	return []*subject{
		reception(), counter(), imports(), batches(), papers(), disasterReport(), monthlyReport(), ownForm(),
		directive("directives", "TuChiDao"), directive("province_directives", "TuChiDaoTinh"), asks(), scores(),
		hamletForm("damage", "damages", "ChuHo", object{"Nha": "3"}),
		hamletForm("danger", "petitions", "MoTa", object{"LinhVuc": "roads"}), hamletRequest(),
	}
}

func newDossier(u *user) {
	c, _ := u.machine.Pack().Collection("dossiers")
	u.create(primary, c.ID, u.newValues(c))
}

func moves(id string) action { return does(id, func(u *user) { u.move(u.record(primary), id) }) }

// reception is one citizen who comes to two counters.
func reception() *subject {
	receive := func(procedure string) func(*user) {
		return func(u *user) {
			values := object{
				"MaTTHC": procedure, "ChuHoSo": "Lò Văn " + u.word, "MaDoiTuong": u.notes["number"], "NgaySinh": "1975-04-03",
			}
			similar := u.post("collections/dossiers/similar", object{"values": values})
			u.need(len(similar.list("records")) == 0, "a form without the warning of a repeated request")
			u.create("", "dossiers", values)
		}
	}
	return &subject{
		name: "reception", reuse: 100,
		begin: func(u *user) { u.notes["number"] = u.typed(fmt.Sprintf("004075%06d", u.runs)) },
		actions: []action{
			does("receive", receive("1.004873")),
			does("receive-other", receive("2.000635")),
			does("receive-with-code", func(u *user) {
				u.create("", "dossiers", object{"MaTTHC": "1.001193", "ChuHoSo": u.says(), "MaTrenCong": u.portalCode()})
			}),
		},
		show: func(u *user, v view) { u.showFound(v, "dossiers") },
	}
}

// portalCode returns the run's code of the national portal.
func (u *user) portalCode() string {
	if u.notes["code"] == "" {
		u.notes["code"] = fmt.Sprintf("H14.%02d-261201-%04d", 1+u.runs/10_000, u.runs%10_000)
		u.labels[u.notes["code"]] = "CODE"
	}
	return u.notes["code"]
}

// counter is the work on a dossier that has routes of its own.
func counter() *subject {
	return &subject{
		name: "counter", reuse: 100, begin: newDossier, states: [][]string{{"papers-missing"}},
		actions: []action{
			moves("papers-missing"), moves("papers-came"), moves("finish"), moves("extend"),
			does("receive-paper", func(u *user) {
				held := u.get(u.record(primary)).each("values.GiayToDaNhan", "")
				u.edit(u.record(primary), object{"GiayToDaNhan": append(held, "Giấy "+u.says())})
			}),
			does("print", func(u *user) { u.post(u.record(primary)+"/slips/receipt", nil) }),
			does("take-code", func(u *user) { u.edit(u.record(primary), object{"MaTrenCong": u.portalCode()}) }),
		},
	}
}

// row names a record and its present version.
func (u *user) row(role string) object {
	record := u.open(u.record(role))
	return object{"collection": record.text("collection"), "id": record.text("id"), "version": record.text("version")}
}

// imports is a petition that comes from a file.
func imports() *subject {
	load := func(place string) func(*user) {
		return func(u *user) {
			choices := url.QueryEscape(`{"header": 1, "columns": {"A": "MaNguon", "B": "NoiDung", "C": "DiaDiem"}}`)
			file := testbook.OfRows(fmt.Sprintf("Mã|Nội dung|Địa điểm\n%[1]s|Đường %[1]s hỏng|%s", u.word, place))
			report := u.post("collections/petitions/import?cautious=true&choices="+choices, file)
			u.need(report.text("result") != "", "an import that ends: "+report.text("problem"))
		}
	}
	correct := func(u *user) { u.edit(u.find("petitions", ""), object{"DiaDiem": u.says()}) }
	remove := func(u *user) { u.remove(u.find("petitions", "")) }
	return &subject{
		name: "imports", reuse: 100, states: [][]string{{"import"}},
		actions: []action{
			does("import", load("Cầu treo")),
			does("import-changed", load("Chợ")),
			does("import-and-correct", func(u *user) { load("Cầu treo")(u); correct(u) }),
			does("import-and-delete", func(u *user) { load("Cầu treo")(u); remove(u) }),
			does("correct", correct),
			does("delete", remove),
		},
		show: func(u *user, v view) { u.showFound(v, "petitions") },
	}
}

func batches() *subject {
	send := func(u *user, route string, body object) {
		row := u.post(route, body).at("rows.0")
		u.need(row.text("refused") == "", "the row to be saved: "+row.text("refused.en"))
		if u.side == before {
			u.notes["batch"] = row.text("version")
		}
	}
	return &subject{
		name: "batches", reuse: 100, begin: newDossier, states: [][]string{{"assign-batch"}},
		actions: []action{
			moves("finish"),
			does("assign-batch", func(u *user) {
				send(u, "batches", object{"action": "assign", "to": u.Clerks[u.side], "rows": []object{u.row(primary)}})
			}),
			does("submit-batch", func(u *user) {
				send(u, "batches", object{"action": "submit", "rows": []object{u.row(primary)}})
			}),
			does("take-back-batch", func(u *user) {
				row := u.row(primary)
				row["version"] = u.notes["batch"]
				send(u, "batches/take-back", object{"rows": []object{row}})
			}),
		},
	}
}

// papers is one incoming paper that reaches two desks.
func papers() *subject {
	return &subject{
		name: "papers", reuse: 100, install: holdSeries, states: [][]string{{"register"}},
		actions: []action{
			does("register", func(u *user) {
				u.need(u.search("documents").text("total") == "0", "a paper that isn't in the register")
				u.create("", "documents", object{
					"TrichYeu": u.word, "SoVanBan": "12/" + u.word, "CoQuan": "Sở Nội vụ", "NgayVanBan": u.day(-1),
				})
			}),
			does("read-scan", func(u *user) {
				paper := u.find("documents", "")
				name := fmt.Sprint("scan", u.side, ".txt")
				hash := u.post(paper+"/files?name="+name, []byte(u.says())).first("files", name).text("hash")
				u.put("reading/documents/"+path.Base(paper), object{"file": hash, "text": u.says()})
			}),
			does("delete", func(u *user) { u.remove(u.find("documents", "")) }),
		},
		show: func(u *user, v view) { u.showFound(v, "documents") },
	}
}

func disasterReport() *subject {
	s := report("disaster", func(u *user) string {
		return u.post("reports/disaster", object{"began": u.notes["began"] + "T03:00:00Z"}).text("id")
	})
	s.begin = func(u *user) { u.notes["began"] = u.day(-1 - u.runs%300) } // A day has one disaster.
	s.unsafe = func(_ *user, m merge) string {
		if m.view["cell0"] != max(m.sides[0]["cell0"], m.sides[1]["cell0"]) { // The first cell counts the dead.
			return "the number of the dead isn't the larger one"
		}
		return ""
	}
	return s
}

func monthlyReport() *subject {
	s := report("report", func(u *user) string { return u.notes["report"] })
	s.begin = func(u *user) {
		u.notes["report"] = u.fromProvince("reports", object{
			"title": u.word, "workbook": testkit.Must(stock.Monthly(2026, 11)), "from": "2026-10-15", "to": "2026-11-14",
			"due": u.day(5) + "T08:00:00Z",
		}).text("id")
	}
	return s
}

// ownForm is a department's workbook that the office fills in.
func ownForm() *subject {
	workbook := testkit.Must(stock.Bytes("BIỂU\n!Chỉ tiêu|Số lượng\n|Trâu|\n|Bò|\n|Dê|"))
	add := func(u *user, title string) string {
		order := object{"title": title, "workbook": workbook, "from": "2026-10-15", "to": "2026-11-14"}
		return u.post("own-forms", order).text("id")
	}
	removes := func(removed bool) func(*user) {
		return func(u *user) { u.call("PUT", "own-forms/"+u.notes["report"]+"/removed", object{"removed": removed}) }
	}
	s := report("own_form", func(u *user) string { return u.notes["report"] })
	s.begin = func(u *user) { u.notes["report"] = add(u, u.word) }
	s.states = append(s.states, []string{"remove"})
	s.actions = append(s.actions, does("remove", removes(true)), does("restore", removes(false)),
		does("make-again", func(u *user) { add(u, u.word) }),
		does("make-another", func(u *user) { add(u, u.word+" mới") }))
	showCells := s.show
	s.show = func(u *user, v view) {
		showCells(u, v)
		u.showRows(v, "form", u.get("own-forms").having("", u.word), "title")
	}
	return s
}

func cellsOf(report answer, mentioning string) (cells []answer) {
	for _, block := range report.list("blocks") {
		for _, row := range block.list("rows") {
			cells = append(cells, row.having("cells", mentioning)...)
		}
	}
	return cells
}

// report is a report of which officers fill in two cells. open returns its ID.
func report(name string, open func(*user) string) *subject {
	send := func(u *user, cells object) {
		u.notes["report"] = open(u)
		draft := u.call("PATCH", "reports/"+u.notes["report"], object{"cells": cells})
		u.post("reports/"+u.notes["report"]+"/send", object{"version": draft.text("version")})
	}
	read := func(u *user) answer {
		if u.notes["report"] == "" {
			return answer{}
		}
		return u.peek(u.officer, "reports/"+u.notes["report"])
	}
	fill := func(cell int) func(*user) {
		return func(u *user) {
			cells := cellsOf(u.call("PATCH", "reports/"+open(u), object{}), "kind:number")
			if u.need(cell < len(cells), "cells for numbers"); u.refusal == "" {
				u.notes[cells[cell].text("ref")] = fmt.Sprint("cell", cell)
				send(u, object{cells[cell].text("ref"): fmt.Sprint(5 - u.side)})
			}
		}
	}
	return &subject{
		name: name, reuse: 50, states: [][]string{{"send-first"}},
		actions: []action{does("send-first", fill(0)), does("send-second", fill(2))},
		show: func(u *user, v view) {
			for _, cell := range cellsOf(read(u), "") {
				if name := u.notes[cell.text("ref")]; name != "" {
					u.show(v, name, cmp.Or(cell.text("input.value"), cell.text("text")))
				}
			}
		},
		asks: func(u *user) (all []question) {
			for _, difference := range read(u).list("differences") {
				q := question{kind: "differing cell", id: u.word + difference.text("ref")}
				for _, value := range difference.each("values", "value") {
					q.choices = append(q.choices, func(u *user) { send(u, object{difference.text("ref"): value}) })
				}
				all = append(all, q)
			}
			return all
		},
	}
}

// directive is an office's own directive or the province's, with the tasks that are made of it.
func directive(collection, link string) *subject {
	draft := func(u *user, units ...string) object {
		return object{
			"text": u.says(), "owner": "Chủ tịch", "deadline": u.day(30), "units": append([]string{}, units...),
			"aims": []object{{"figure": "dossiers.on_time", "target": 95}},
		}
	}
	takes := func(step string) action {
		return does(step, func(u *user) { u.call("PATCH", "directives/"+u.notes["id"], object{"step": step}) })
	}
	s := &subject{
		name: collection, reuse: 50,
		begin: func(u *user) {
			u.notes["id"] = u.fromProvince("directives", draft(u, path.Base(string(u.Scope)))).text("id")
		},
		actions: []action{takes("acknowledge"), does("make-task", func(u *user) {
			u.need(u.search("tasks").text("total") == "0", "a directive that has no such task yet")
			u.create("", "tasks", object{link: u.notes["id"], "NguoiLam": u.Clerks[0]})
		})},
		show: func(u *user, v view) {
			u.showRows(v, "directive", []answer{u.get("directives/" + u.notes["id"])},
				"withdrawn", "copies.0.acknowledged_by", "copies.0.tasks")
			u.showFound(v, "tasks")
		},
	}
	if collection == "directives" {
		s.begin = func(u *user) { u.notes["id"] = u.post("directives", draft(u)).text("id") }
		s.actions = append(s.actions, takes("withdraw"), does("issue", func(u *user) { u.post("directives", draft(u)) }))
	}
	return s
}

// asks is a question of the province.
func asks() *subject {
	return &subject{
		name: "asks", reuse: 50, states: [][]string{{"reply"}},
		begin: func(u *user) {
			ask := object{"kind": "question", "text": u.word, "due": u.day(5)}
			u.notes["id"] = u.fromProvince("province/asks", ask).text("id")
		},
		actions: []action{does("reply", func(u *user) {
			u.post("asks/"+u.notes["id"]+"/replies", object{"text": u.says()})
		})},
		show: func(u *user, v view) {
			u.showRows(v, "reply", u.get("asks").first("asks", u.word).list("offices.0.replies"), "text")
		},
	}
}
