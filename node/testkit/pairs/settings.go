package pairs

import (
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func settingSubjects() []*subject {
	return []*subject{officers(), mergers(), numbering(), templates(), certificates(), scoring(), machines(), dayOff()}
}

func (u *user) hire(name, role string) (id string) {
	return u.post("office/officers", object{"name": name, "roles": []string{role}}).text("officer.id")
}

// officers is one sign-in name, which Thủy and Thúy would both get.
func officers() *subject {
	listed := func(u *user) []answer { return u.get("office/officers").having("", u.word) }
	add := func(name, role string) func(*user) {
		return func(u *user) {
			full := "Hà " + name + " " + u.word
			u.need(len(u.get("office/officers").having("", full)) == 0, "somebody who isn't an officer yet")
			u.hire(full, role)
		}
	}
	change := func(key string, value func(*user) any) func(*user) {
		return func(u *user) {
			officer, body := u.get("office/officers").first("", "Thủy "+u.word), object{}
			u.need(officer.value != nil, "an officer")
			for _, kept := range []string{"name", "roles", "post", "left", "withheld", "sees_residents"} {
				if value := officer.at(kept).value; value != nil {
					body[kept] = value
				}
			}
			body[key] = value(u)
			u.put("office/officers/"+officer.text("id"), body)
		}
	}
	return &subject{
		name: "officers", reuse: 20, states: [][]string{{"add-administrator"}},
		actions: []action{
			does("add-administrator", add("Thủy", "quan-tri")),
			does("add-clerk", add("Thúy", "mot-cua")),
			does("import", func(u *user) {
				file := testbook.OfRows("Họ và tên|Chức vụ\nHà Thùy " + u.word + "|Chuyên viên")
				row, found := u.post("office/staff-list/preview", object{"content": file}).at("rows.0").value.(object)
				u.need(found, "a row")
				u.post("office/staff-list/accept", object{"rows": []object{row}})
			}),
			does("change-role", change("roles", func(u *user) any { return []string{"lanh-dao", "mot-cua"}[u.side:][:1] })),
			does("change-post", change("post", func(u *user) any { return u.says() })),
			does("withhold", change("withheld", func(u *user) any { return []string{"export", "fee"}[u.side:][:1] })),
			does("disable", change("left", func(u *user) any { return u.day(0) })),
		},
		show: func(u *user, v view) {
			u.showRows(v, "officer", listed(u), "name", "roles", "post", "left", "withheld")
		},
		unsafe: func(_ *user, m merge) string {
			isShared := len(m.start) == 0 && m.view["officer2.name"] == ""
			for _, side := range m.sides {
				if isShared && strings.Contains(m.view["officer1.roles"], "quan-tri") && side["officer1.roles"] != "[quan-tri]" {
					return "a shared name has rights that only one of its people has"
				}
			}
			return ""
		},
	}
}

// mergers is three hamlets, and the name of a fourth.
func mergers() *subject {
	add := func(u *user, name string) { u.create("", "hamlets", object{"Ten": u.word + " " + name}) }
	merge := func(from, into string) func(*user) {
		return func(u *user) {
			u.post("mergers", object{"from": u.day(-1), "merged": []string{u.word + " " + from}, "into": u.word + " " + into})
		}
	}
	rename := func(hamlet string) func(*user) {
		return func(u *user) {
			u.post("mergers", object{"from": u.day(-1), "into": u.word + " " + hamlet, "name": u.word + " Mới"})
		}
	}
	return &subject{
		name: "mergers", reuse: 30, states: [][]string{{"east-into-west"}},
		begin: func(u *user) { add(u, "Đông"); add(u, "Tây"); add(u, "Nam") },
		actions: []action{
			does("add", func(u *user) { add(u, "Mới") }),
			does("east-into-west", merge("Đông", "Tây")),
			does("west-into-east", merge("Tây", "Đông")),
			does("east-into-south", merge("Đông", "Nam")),
			does("west-into-south", merge("Tây", "Nam")),
			does("rename-east", rename("Đông")),
			does("rename-south", rename("Nam")),
			does("withdraw", func(u *user) {
				all := u.get("mergers").having("decisions", u.word)
				for _, decision := range all {
					if says := decision.text("says.vi"); strings.Contains(says, "Đông") && strings.Contains(says, "Tây") {
						u.call("DELETE", "mergers/"+decision.text("id"), nil)
						return
					}
				}
				u.need(false, "a merger of Đông and Tây")
			}),
		},
		show: func(u *user, v view) {
			u.showRows(v, "hamlet", u.get("mergers").having("units", u.word), "code", "name", "successor")
			u.show(v, "hamlets", u.search("hamlets").text("total"))
		},
	}
}

// numbering is the series of outgoing documents, which the main machine holds at first.
func numbering() *subject {
	const series = "numbering/series/outgoing"
	signed := func(u *user) string {
		role := fmt.Sprint("document", len(u.notes[u.officer]), u.side)
		u.notes[u.officer] += "+"
		u.create(role, "outgoing", object{"Loai": u.kindOfDocument(0), "TrichYeu": u.says(), "NguoiKy": "Lý Thị Huệ"})
		u.move(u.record(role), "sign")
		return u.record(role)
	}
	return &subject{
		name: "numbering", reuse: 1, install: holdSeries,
		actions: []action{
			does("issue", func(u *user) { u.move(signed(u), "issue") }),
			does("type-number", func(u *user) {
				path := signed(u)
				values := object{"SoDi": "1/UBND", "NgayBanHanh": u.day(0)}
				u.post(path+"/moves/record", object{"version": u.get(path).text("version"), "values": values})
			}),
			does("confirm", func(u *user) { u.post(series+"/confirm", object{"last": 10, "today": u.day(0)}) }),
			does("external", func(u *user) { u.put(series+"/holder", object{"device": "external"}) }),
			does("own-series", func(u *user) {
				u.put(series+"/kinds", object{"kinds": []string{u.kindOfDocument(1 + u.side), u.kindOfDocument(3)}})
			}),
		},
		show: func(u *user, v view) {
			u.showRows(v, "series", u.get("numbering").list("series"), "kinds", "holder", "register")
		},
		asks: func(u *user) (all []question) {
			for _, shared := range u.get("numbering").list("duplicates") {
				q := question{kind: "shared number", id: shared.text("documents")}
				for _, id := range shared.each("documents", "id") {
					q.choices = append(q.choices, func(u *user) {
						u.post("numbering/documents/outgoing/"+id, object{"version": u.get(recordPath("outgoing", id)).text("version")})
					})
				}
				all = append(all, q)
			}
			return all
		},
	}
}

func (u *user) kindOfDocument(i int) string {
	c, _ := u.machine.Pack().Collection("outgoing")
	f, _ := c.Field(c.Numbering.Kind)
	return u.machine.Pack().CodeLists[f.List].Items[i].Code
}

// templates is the name of a Word template. Each side's file has another unknown placeholder, which the list shows.
func templates() *subject {
	file := func(u *user) []byte { return docxtest.File(u.t, fmt.Sprintf("{{CoQuan.Ten}} {{Ben%d}}", u.side)) }
	id := func(u *user) string {
		id := u.get("word/templates").first("", u.word).text("template.id")
		u.need(id != "", "a template")
		return id
	}
	return &subject{
		name: "templates", reuse: 15, states: [][]string{{"add"}},
		actions: []action{
			does("add", func(u *user) {
				u.post("word/templates", object{"name": u.word, "register": "tasks", "content": file(u)})
			}),
			does("replace", func(u *user) { u.post("word/templates", object{"id": id(u), "content": file(u)}) }),
			does("remove", func(u *user) { u.call("DELETE", "word/templates/"+id(u), nil) }),
		},
		show: func(u *user, v view) {
			u.showRows(v, "template", u.get("word/templates").having("", u.word), "template.saved_by", "findings.unknown")
		},
	}
}

func certificates() *subject {
	return &subject{
		name: "certificates", reuse: 15, states: [][]string{{"trust"}},
		begin: func(u *user) { u.notes["file"] = string(pdftest.Root(u.word).PEM()) },
		actions: []action{
			does("trust", func(u *user) { u.post("certificates", object{"content": []byte(u.notes["file"])}) }),
			does("remove", func(u *user) {
				fingerprint := u.get("certificates").first("items", u.word).text("fingerprint")
				u.need(fingerprint != "", "a certificate")
				u.call("DELETE", "certificates/"+fingerprint, nil)
			}),
		},
		show: func(u *user, v view) {
			u.showRows(v, "certificate", u.get("certificates").having("items", u.word), "name")
		},
	}
}

// machines is the settings of the office's machines.
func machines() *subject {
	return &subject{
		name: "machines", reuse: 1,
		actions: []action{
			does("idle-time", func(u *user) { u.put("office/sign-in", object{"idle_minutes": 20 + 10*u.side}) }),
			does("digit", func(u *user) {
				devices := sorted(u.get("numbering").each("machines", "device"))
				u.put("office/machines/"+devices[u.side]+"/digit", object{"digit": 7})
			}),
		},
		show: func(u *user, v view) {
			u.show(v, "idle", u.get("office/sign-in").text("idle_minutes"))
			u.showRows(v, "seventh", u.get("office/machines").having("", "digit:7"), "name")
		},
	}
}

// dayOff is a dossier that was promised for a day on which the office will be closed.
func dayOff() *subject {
	return &subject{
		name: "day-off", reuse: 1,
		begin: func(u *user) {
			newDossier(u)
			due := u.typed(u.get(u.record(primary)).text("values.NgayHenTra"))
			u.create("day", "office_days", object{"Ngay": fmt.Sprintf("%.10s", due), "Ten": u.word})
		},
		actions: []action{moves("finish"), moves("extend"), does("redate", func(u *user) {
			u.need(len(u.get("office/days/"+u.id("day")+"/promised").list("")) > 0, "a dossier that is due then")
			u.post("office/days/"+u.id("day")+"/promised", nil)
		})},
	}
}
