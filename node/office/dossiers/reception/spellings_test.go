package reception_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVisitorIsOnePersonHoweverHerNameIsDivided(t *testing.T) {
	desk, box := deskOf(t)
	spellings := []string{"Cơlâu H'Bia", "Cơ Lâu Hbia", "Cơ-lâu H’ Bia"}
	for _, name := range spellings {
		box.Create("dossiers", dossier(pension, values{"ChuHoSo": name, "MaDoiTuong": "049153004444"}))
	}
	for _, typed := range spellings {
		people := testkit.Must(desk.People(t.Context(), typed, 5))
		if len(people) != 1 || people[0].Times != len(spellings) {
			t.Errorf("%q finds %v; want one person with all dossiers", typed, people)
		}
	}
}

func TestAccentsTellVisitorsApartUnlessTheyShareANumber(t *testing.T) {
	const number, phone = "004190000001", "0912000771"
	visit := func(name string, more ...string) values {
		all := values{"ChuHoSo": name, "DiaChi": "Bản Nà Một"}
		for pair := range slices.Chunk(more, 2) {
			all[pair[0]] = pair[1]
		}
		return all
	}
	thuy, sister, plain := visit("Vi Thị Thúy"), visit("Vi Thị Thủy"), visit("Vi Thi Thuy")
	for _, c := range []struct {
		name, typed string
		visits      []values
		people      int
	}{
		{"sisters", "vi thi thuy", []values{thuy, sister}, 2},
		{"another vowel", "lo van hung", []values{visit("Lò Văn Hùng"), visit("Lò Văn Hưng")}, 2},
		{"the family's telephone", "thuy",
			[]values{visit("Vi Thị Thúy", "SoDienThoai", phone), visit("Vi Thị Thủy", "SoDienThoai", phone)}, 2},
		{"only one has a number", "thuy", []values{visit("Vi Thị Thúy", "MaDoiTuong", number), sister}, 2},
		{"one number", "thuy",
			[]values{visit("Vi Thị Thúy", "MaDoiTuong", number), visit("Vi Thị Thủy", "MaDoiTuong", number)}, 1},
		{"typed without accents", "thuy", []values{thuy, plain}, 1},
		{"the tone's place", "hoa", []values{visit("Vi Thị Hòa"), visit("VI THỊ HOÀ")}, 1},
		{"an eth for a Đ", "duc", []values{visit("Vi Văn Đức"), visit("Vi Văn Ðức")}, 1},
		{"either sister, last", "thuy", []values{thuy, sister, plain}, 3},
		{"either sister, first", "thuy", []values{plain, thuy, sister}, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			desk, box := deskOf(t)
			var views []*engine.View
			for _, v := range c.visits {
				views = append(views, view(t, box, box.Create("dossiers", dossier(pension, v))))
			}
			atCounter := testkit.Must(desk.People(t.Context(), c.typed, 5))
			inBar := testkit.Must(desk.Find(t.Context(), c.typed, 5)).People
			if len(atCounter) != c.people || len(inBar) != c.people {
				t.Errorf("found %d and %d people, want %d", len(atCounter), len(inBar), c.people)
			}
			for _, v := range views {
				p, own, err := desk.PersonOf(t.Context(), v)
				if want := len(views) / c.people; err != nil || len(own) != want {
					t.Errorf("%s has %d dossiers, want %d; %v", p.Name, len(own), want, err)
				}
			}
		})
	}
}

func TestAWholeNameThatWasTypedComesFirst(t *testing.T) {
	const wanted = "Lò Văn An"
	later := []string{"Lò Văn Anh", "Lò Văn Ánh", "Lò Thị Vân Anh", "Lò Văn Ân"}
	for _, count := range []int{len(later), engine.MaxPage + 1} { // The second is more than a search looks at.
		desk, box := deskOf(t)
		box.Create("dossiers", dossier(pension, values{"ChuHoSo": wanted, "NamSinh": int64(1950)}))
		for i := range count {
			box.Create("dossiers", dossier(pension, values{
				"ChuHoSo": later[i%len(later)], "NamSinh": int64(1950), "DiaChi": fmt.Sprint("Tổ ", i%20),
				"NgayTiepNhan": testkit.Start.UnixMilli() + int64(i+1)*60_000,
			}))
		}
		for _, typed := range []string{wanted, " lò  văn an ", "LÒ VĂN AN", "Lò Văn An 1950"} {
			found := testkit.Must(desk.Find(t.Context(), typed, 4))
			atCounter := testkit.Must(desk.People(t.Context(), typed, 4))
			if found.People[0].Name != wanted || atCounter[0].Name != wanted || found.People[0].Times != 1 {
				t.Errorf("%q among %d: %v and %v come first", typed, count, found.People[0], atCounter[0])
			}
		}
		first := testkit.Must(desk.Find(t.Context(), wanted, 4)).Records[0].Views[0]
		if name := first.Values["ChuHoSo"]; name != wanted {
			t.Errorf("among %d, the first dossier is of %s", count, name)
		}
	}
}
