package procedure

import (
	"strings"
	"testing"
)

func TestSuggest(t *testing.T) {
	m, err := Shipped()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ words, code, why string }{
		{"con tôi mới sinh", "1.001193", "mới sinh"},
		{"MAT CAN CUOC", "1.014064", "can cuoc”"},
		{"toi muon tach kha", "1.010038", ""},
		{"em gái tôi sắp cưới một anh người Nhật", "2.000806", ""},
		{strings.Repeat("mất cccd ", 10000), "1.014064", ""},
	} {
		got := m.Suggest(c.words, 3)
		if len(got) != 3 || got[0].Value != c.code || got[0].Score <= got[1].Score || !strings.Contains(got[0].Why.VI, c.why) {
			t.Errorf("%.40s: got %+v, want %s because of %q", c.words, got, c.code, c.why)
		}
	}
	if got := m.Suggest("tôi muốn làm hộ chiếu", 1); got[0].Score > 0.15 {
		t.Errorf("no commune makes passports, but got %+v", got)
	}
	if got := m.Suggest("trâu chết rét xin hỗ trợ", 1); got[0].Score >= Sure {
		t.Errorf("no procedure gives aid for cattle that froze, but got %+v", got)
	}
	for _, words := range []string{"", " ?", "qwxz zzxw"} {
		if got := m.Suggest(words, 3); got != nil {
			t.Errorf("%q: got %+v", words, got)
		}
	}
}

func TestASuggestionQuotesWholeWordsOrNothing(t *testing.T) {
	m, err := Shipped()
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"Căn cước của tôi gãy đôi, máy không đọc được chip nữa.":        "vì có “căn cước”",
		"năm nay con tôi không có tên trong danh sách bán trú, xin xét": "vì có “bán trú”",
		"hồ sơ của tôi xong chưa":                                       "",
	} {
		if got := m.Suggest(text, 1)[0].Why.VI; got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
