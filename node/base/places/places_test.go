package places

import "testing"

func TestSearch(t *testing.T) {
	for typed, want := range map[string]string{
		"bao lam cao bang":        "01290", // Xã Bảo Lâm, and not Lâm Đồng's Bảo Lâm 1 to 5
		"Bảo Lâm, Cao Bằng":       "01290",
		"BAO LAM CAO B":           "01290",
		"01290":                   "01290",
		"xa bao lam cao bang":     "01290",
		"phuong ba dinh":          "00004",
		"co to quang ninh":        "07192",
		"ba đình hà nội":          "00004",
		"ea h'leo":                "24184",
		"bao lam 2 lam dong":      "25084",
		"con dao":                 "26732",
		"truong sa":               "22736",
		"không có xã nào tên này": "",
		"":                        "",
	} {
		got := ""
		if found := Search(typed, 20); len(found) > 0 {
			got = found[0].Code
		}
		if got != want {
			t.Errorf("%q finds %q; want %q", typed, got, want)
		}
	}
}

// The list that ships is whole, and no code stands in it twice.
func TestList(t *testing.T) {
	codes, provinces := map[string]bool{}, map[Province]bool{}
	for c := range All() {
		if len(c.Code) != 5 || c.Name == "" || codes[c.Code] {
			t.Errorf("commune %q %q", c.Code, c.Name)
		}
		codes[c.Code], provinces[c.Province] = true, true
	}
	if len(codes) != 3321 || len(provinces) != 34 {
		t.Errorf("%d communes in %d provinces", len(codes), len(provinces))
	}
	if len(Search("xa", 20)) != 20 {
		t.Error("more are given than were asked for, or fewer")
	}
	if c, ok := Find("01290"); !ok || c.Name != "Xã Bảo Lâm" || c.Province.Name != "Tỉnh Cao Bằng" {
		t.Errorf("found %+v", c)
	}
}

func TestNamed(t *testing.T) {
	for text, want := range map[string]string{"ba che": "Xã Ba Chẽ", "XÃ BA CHẼ": "Xã Ba Chẽ", "bắc hà, lào cai": "Xã Bắc Hà", "ba": ""} {
		got := ""
		for _, c := range Named(text) {
			got += c.Name
		}
		if got != want {
			t.Errorf("%q is %q; want %q", text, got, want)
		}
	}
}
