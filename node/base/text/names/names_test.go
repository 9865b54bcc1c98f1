package names

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

var spellings = [][]string{
	{"Cơlâu Nâm", "Cơ Lâu Nâm", "Cơ-lâu Nâm", "CƠ–LÂU  NÂM"},
	{"H'Bia", "H’ Bia", "Hbia", "H‘Bia", "H`Bia", "H´Bia", "HʼBia", "HʻBia", "H′Bia", "HꞌBia", "H＇Bia", "H Bia"},
	{"Y-Thông Byă", "Y Thông Byă", "Ythông Byă"},
	{"Zơrâm Thị Ađhir", "Zơ Râm Thị A Đhir"},
}

func TestSpellingsOfOneNameAreTheSame(t *testing.T) {
	for i, group := range spellings {
		for _, a := range group {
			for j, others := range spellings {
				for _, b := range others {
					got := []bool{
						Same(a, b), SameWithAccents(a, b), Mentions("Đơn của "+a+", thôn Ahu", b),
						Match(fold.Words(a), fold.Words(b)),
					}
					if slices.Contains(got, i != j) {
						t.Errorf("%q and %q: %v; want all %v", a, b, got, i == j)
					}
				}
			}
		}
	}
}

func TestAccentsCountOnlyWhereTheyAreAskedFor(t *testing.T) {
	for a, b := range map[string]string{"Cơ Lâu": "Colau", "Y Ƀlăk": "Y Blak", "Lò Thị Hòa": "Lò Thị Hoa"} {
		if !Same(a, b) || SameWithAccents(a, b) {
			t.Errorf("%q and %q: same %v, with accents %v", a, b, Same(a, b), SameWithAccents(a, b))
		}
	}
}

func TestMentionsNeedsWholeWords(t *testing.T) {
	for _, name := range []string{"Cơ Lâu Nâ", "Lâu Nâm", "Nâm Cơlâu", "", "-"} {
		if Mentions("Đơn của Cơlâu Nâm", name) {
			t.Errorf("%q is mentioned", name)
		}
	}
}

func TestMatchJoinsOnlyNeighbours(t *testing.T) {
	for typed, want := range map[string]bool{"nam colau": true, "cola": true, "conam": false, "lauco": false} {
		if got := Match(fold.Words("Cơ Lâu Nâm"), fold.Words(typed)); got != want {
			t.Errorf("%q matches: %v", typed, got)
		}
	}
}

func TestPiecesLeaveOrdinarySyllablesAndNumbersAlone(t *testing.T) {
	for typed, want := range map[string]string{
		"thuan": "thuan*", "thu an": "thu an*", "co lau": "co colau* lau*", "khoa": "k khoa* hoa",
		"ahu": "a ah ahu* h hu u", "bl 2026 a": "b bl l 2026 a*", strings.Repeat("colau ", 13): "",
	} {
		var got []string
		for _, p := range Pieces(fold.Words(typed)) {
			if p.Prefix {
				p.Word += "*"
			}
			got = append(got, p.Word)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: %q; want %q", typed, got, want)
		}
	}
}

func TestTwoSyllablesAreNotTheOneThatTheirLettersSpell(t *testing.T) {
	for a, b := range map[string]string{"Lê Thuận": "Lê Thu An", "Hoan": "Ho An", "Lò Thuyên": "Lò Thùy Ên"} {
		if Same(a, b) || SameWithAccents(a, b) || Mentions("Đơn của "+a, b) || Mentions("Đơn của "+b, a) {
			t.Errorf("%q is taken for %q", a, b)
		}
	}
	if Mentions("Đã hoàn thành", "Hồ An") || !Mentions("Đơn của Hồ An", "Hồ An") {
		t.Error("Hồ An isn't told from hoàn")
	}
	for a, b := range map[string]string{"Cơ Tu An": "Cơtu An", "Y Ên": "Yên", "K'Hoa": "Khoa"} {
		if !Same(a, b) || !Mentions(a, b) || !Mentions(b, a) {
			t.Errorf("%q isn't taken for %q", a, b)
		}
	}
}
