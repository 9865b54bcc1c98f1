package fold

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"
)

func TestFold(t *testing.T) {
	for in, want := range map[string]string{
		"Nguyễn  Thị\tÁNH":   "nguyen thi anh",
		"ĐÔNG đỏ":            "dong do",
		"Ho\u0300a":          "hoa",
		" hoà/hòa ":          "hoa/hoa",
		"Ｆｕｌｌ ①":             "full 1",
		"İstanbul":           "istanbul",
		"G09.20-20260609":    "g09.20-20260609",
		"\u0110\u01b0\u01a1": "duo",
	} {
		if got := Text(in); got != want {
			t.Errorf("Text(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestFoldProperties(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := rapid.String().Draw(t, "s")
		if once := Text(s); Text(once) != once {
			t.Fatalf("%q folds to %q, and that to %q", s, once, Text(once))
		}
		if Text(norm.NFD.String(s)) != Text(norm.NFC.String(s)) {
			t.Fatalf("%q folds differently composed and decomposed", s)
		}
	})
}

func TestWords(t *testing.T) {
	want := []string{"so", "12", "3", "thon", "doai", "1", "001193"}
	if got := Words("Số 12/3, thôn Đoài — 1.001193"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := Words(strings.Repeat("a", 100)); len(got[0]) != MaxWordRunes {
		t.Errorf("a word of %d runes was kept", len(got[0]))
	}
}
