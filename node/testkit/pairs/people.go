package pairs

import (
	"fmt"
	"path"
	"strings"

	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func peopleSubjects() []*subject {
	return []*subject{householdLists(), benefits(), duplicates(), handouts()}
}

// family is a list of two residents in a hamlet of their own. Mai is old enough for the social pension.
const family = `Họ và tên|Ngày sinh|Giới tính|Quan hệ|Thôn
Lò WORD Inh|03/04/1975|Nam|Chủ hộ|WORD
Vi WORD Mai|05/06/1940|Nữ|Mẹ|WORD`

func addHamlet(u *user) { u.create("", "hamlets", object{"Ten": u.word}) }

// importList previews and imports a list, in which WORD stands for the run's word.
func (u *user) importList(kind, rows string) {
	date := u.day(-1)
	if u.side == before {
		date = u.day(-30)
	}
	file := object{
		"content": testbook.OfRows(strings.ReplaceAll(rows, "WORD", u.word)), "source": "Công an xã",
		"choices": object{"kind": kind, "date": date, "absent": "stay", "dates": "dmy", "year": u.Now().Year()},
	}
	file["expect"] = u.post("households/lists/preview", file).text("plan")
	u.need(u.post("households/lists/import", file).text("remaining") == "0", "one request for the whole list")
}

func householdLists() *subject {
	load := func(u *user) { u.importList("residents", family) }
	correct := func(u *user) {
		u.edit(u.find("residents", "Inh"), object{"NgaySinh": u.typed(fmt.Sprint(1976+u.side, "-04-03"))})
	}
	remove := func(u *user) { u.remove(u.find("residents", "Mai")) }
	return &subject{
		name: "lists", reuse: 40, begin: addHamlet, states: [][]string{{"import"}},
		actions: []action{
			does("import", load),
			does("import-longer", func(u *user) {
				u.importList("residents", family+"\nLò WORD Páo|07/08/2001|Nam|Con|WORD")
			}),
			does("import-and-correct", func(u *user) { load(u); correct(u); remove(u) }),
			does("correct", correct),
			does("delete", remove),
			does("died", func(u *user) { u.edit(u.find("residents", "Mai"), object{"TinhTrang": "died"}) }),
		},
		show: func(u *user, v view) {
			u.showFound(v, "residents")
			u.showFound(v, "households")
		},
		asks: func(u *user) (all []question) {
			for _, pair := range u.get("duplicates").having("pairs", u.word) {
				a, b := pair.text("a.ref"), pair.text("b.ref")
				all = append(all, question{"one person", a + b, []func(*user){func(u *user) {
					u.post("duplicates/decisions", object{"kept": a, "other": b, "same": true, "checked": true})
				}}})
			}
			return all
		},
	}
}

func benefits() *subject {
	s := &subject{
		name: "benefits", reuse: 40,
		states: [][]string{
			{"pension-prepare"}, {"pension-declined"}, {"import-payments"}, {"import-payments", "died"},
			{"import-payments", "died", "payment-same"}, {"import-payments", "died", "payment-same", "payment-stop"},
			{"import-poverty"}, {"death-registered"},
		},
		begin: func(u *user) {
			addHamlet(u)
			u.importList("residents", family)
			u.records["resident"] = u.find("residents", "Mai")
		},
		actions: []action{
			does("died", func(u *user) { u.edit(u.record("resident"), object{"TinhTrang": "died", "TuNgay": u.day(-2)}) }),
			does("import-payments", func(u *user) {
				u.importList("payments", "Họ và tên|Năm sinh|Thôn|Loại trợ cấp\nVi WORD Mai|1940|WORD|Hưu trí xã hội")
			}),
			{"import-poverty", func(u *user) {
				u.importList("poverty", "Họ và tên|Năm sinh|Thôn|Phân loại\nHà WORD Sính|1960|WORD|Hộ nghèo")
				u.records["review"] = recordPath("poverty_reviews", u.get("benefits").first("unmatched", u.word).text("review"))
			}, setup},
			does("match-review", func(u *user) {
				u.post("benefits/reviews/"+u.id("review"), object{"action": "same", "resident": u.id("resident")})
			}),
			{"death-registered", func(u *user) {
				u.create("death", "dossiers", object{
					"MaTTHC": "1.000656", "ChuHoSo": "Lò " + u.word + " Inh", "TenNguoiMat": "Vi " + u.word + " Mai",
					"NgaySinhNguoiMat": "1940-06-05", "NgayMat": u.day(-2), "NoiMat": "Tại nhà",
				})
				u.move(u.record("death"), "finish")
			}, setup},
		},
		show: func(u *user, v view) {
			u.showRows(v, "benefit", u.get("benefits").having("findings", u.word), "kind", "note")
			u.showFound(v, "payments")
			u.showFound(v, "dossiers")
			if u.records["death"] != "" {
				u.showRows(v, "event", u.get("residents/events?dossier="+u.id("death")).list("events"), "verdict")
			}
		},
	}
	for _, verb := range []string{"prepare", "declined", "ineligible", "undo"} {
		s.actions = append(s.actions, does("pension-"+verb, func(u *user) {
			u.post("benefits/residents/"+u.id("resident"), object{"action": verb, "reason": u.says()})
		}))
	}
	for _, verb := range []string{"same", "different", "stop", "keep", "undo"} {
		s.actions = append(s.actions, does("payment-"+verb, func(u *user) {
			month := u.get("benefits").text("next_month")
			u.post("benefits/payments/"+path.Base(u.find("payments", "Mai")),
				object{"action": verb, "reason": u.says(), "resident": u.id("resident"), "from": month})
			u.notes[verb] = "answered"
		}))
	}
	s.asks = func(u *user) []question { // After opposite answers, the page asks again whom the row is about.
		if u.notes["same"] == "" || u.notes["different"] == "" ||
			!strings.HasPrefix(u.get("benefits").first("findings", u.word).text("kind"), "maybe_") {
			return nil
		}
		return []question{{"whose payment", u.word, []func(*user){
			func(u *user) { u.act("payment-same") }, func(u *user) { u.act("payment-different") },
		}}}
	}
	for _, verdict := range []string{"accepted", "dismissed"} {
		s.actions = append(s.actions, does("death-"+verdict, func(u *user) {
			u.put("residents/events/"+u.id("death"), object{"verdict": verdict, "resident": u.id("resident")})
		}))
	}
	return s
}

// duplicates is two records that may be of one person.
func duplicates() *subject {
	decide := func(kept, other string, same bool) func(*user) {
		return func(u *user) {
			u.post("duplicates/decisions", object{"kept": u.notes[kept], "other": u.notes[other], "same": same, "checked": true})
		}
	}
	undo := func(u *user) {
		id := u.get("duplicates/decisions?of=" + u.notes["a"]).text("decisions.0.id")
		u.need(id != "", "a decision")
		u.call("DELETE", "duplicates/decisions/"+id, nil)
	}
	compare := func(u *user) answer { return u.get("duplicates/comparison?a=" + u.notes["a"] + "&b=" + u.notes["b"]) }
	return &subject{
		name: "duplicates", reuse: 20, states: [][]string{{"same"}, {"different"}},
		begin: func(u *user) {
			for _, role := range []string{"a", "b"} {
				u.create(role, "residents", object{"HoTen": "Lò Văn " + u.word, "NgaySinh": "1975-04-03"})
			}
			pair := u.get("duplicates").first("pairs", u.word)
			u.notes["a"], u.notes["b"] = pair.text("a.ref"), pair.text("b.ref")
			u.labels[u.notes["a"]], u.labels[u.notes["b"]] = "a", "b"
		},
		actions: []action{
			does("same", decide("a", "b", true)),
			does("same-reversed", decide("b", "a", true)),
			does("different", decide("a", "b", false)),
			does("undo", undo),
		},
		show: func(u *user, v view) { u.showRows(v, "pair", []answer{compare(u)}, "one", "kept") },
		asks: func(u *user) []question {
			if compare(u).text("dispute") == "" {
				return nil
			}
			if compare(u).text("one") == "true" {
				return []question{{"disputed record to keep", u.word, []func(*user){undo}}}
			}
			return []question{{"disputed person", u.word, []func(*user){decide("a", "b", true), decide("a", "b", false)}}}
		},
	}
}
