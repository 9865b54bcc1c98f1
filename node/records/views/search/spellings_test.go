package search_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// expectFound searches a collection page by page, and compares one field of the records that it finds.
func expectFound(t *testing.T, n *testkit.Node, q engine.Query, field string, want ...string) {
	t.Helper()
	var got []string
	for q.Limit = 2; ; {
		page := testkit.Must(n.Search(t.Context(), q))
		for _, v := range page.Items {
			got = append(got, v.Values[field].(string))
		}
		testkit.Equal(t, "the total for "+q.Text, page.Total, len(want))
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("%q finds %q; want %q", q.Text, got, want)
	}
}

func TestEverySpellingOfANameFindsTheOthers(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	people := [][]string{
		{"Cơlâu Nâm", "Cơ Lâu Nâm", "Cơ-lâu Nâm"},
		{"H'Bia Niê", "H’ Bia Niê", "Hbia Niê", "HʼBia Niê"},
		{"Y-Thông Byă", "Y Thông Byă", "Ythông Byă"},
		{"Zơrâm Thị Ađhir", "Zơ Râm Thị A Đhir", "Zơrâm Thị A Đhir"},
		{"Chamaléa Hoa", "Cha Ma Léa Hoa", "Cha Maléa Hoa"},
		{"K'Hiền", "Khiền"},
		{"Lê Thuận"},
		{"Lê Thu An"},
	}
	for _, name := range slices.Concat(people...) {
		n.Create("residents", map[string]any{"HoTen": name})
	}
	for _, spellings := range people {
		for _, typed := range spellings {
			expectFound(t, n, engine.Query{Collection: "residents", Text: typed}, "HoTen", spellings...)
		}
	}
	for typed, i := range map[string]int{"colau": 0, "co l": 0, "nam colau": 0, "colau n": 0, "hbia": 1, "adhir": 3} {
		expectFound(t, n, engine.Query{Collection: "residents", Text: typed}, "HoTen", people[i]...)
	}
}

func TestRespelledNamesAreNarrowedByNumbersAndFilters(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	n.Create("residents", map[string]any{"HoTen": "Cơ Lâu Nâm", "SoDinhDanh": "049053004444", "GioiTinh": "nam"})
	n.Create("residents", map[string]any{"HoTen": "Cơ Lâu Mơ", "GioiTinh": "nu"})
	n.Create("residents", map[string]any{"HoTen": "Cơlâu Sen", "GioiTinh": "nu"})
	expectFound(t, n, engine.Query{Collection: "residents", Text: "colau 0490"}, "HoTen", "Cơ Lâu Nâm")
	women := []engine.Filter{{Field: "GioiTinh", Op: engine.Equal, Value: "nu"}}
	expectFound(t, n, engine.Query{Collection: "residents", Text: "colau", Filters: women}, "HoTen",
		"Cơ Lâu Mơ", "Cơlâu Sen")
}

func TestScatteredWordsDoNotSpellALongOne(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	for _, text := range []string{"Gửi video cuộc họp", "Để xe ở sân vì trời mưa"} {
		n.Create("tasks", map[string]any{"NoiDung": text})
	}
	expectFound(t, n, engine.Query{Collection: "tasks", Text: "video"}, "NoiDung", "Gửi video cuộc họp")
}
