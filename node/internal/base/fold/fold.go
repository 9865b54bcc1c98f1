// Package fold removes case and accents from a text. Most code calls it as schema.Fold, and a change to its results
// needs a new schema.FoldVersion.
package fold

import (
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Text returns a text in lower case, without diacritics or compatibility forms, and with single spaces.
func Text(s string) string {
	table, out := foldedLatin(), make([]byte, 0, len(s))
	for _, r := range s {
		switch {
		case r == ' ' && len(out) > 0 && out[len(out)-1] != ' ':
			out = append(out, ' ')
		case int(r) < len(table) && table[r] != 0:
			out = append(out, table[r])
		default:
			return foldAny(s)
		}
	}
	return strings.TrimSuffix(string(out), " ")
}

// foldedLatin has the ASCII character that each character of Vietnamese text folds to; 0 for
// others. Looking it up is several times quicker than normalizing.
var foldedLatin = sync.OnceValue(func() []byte {
	table := make([]byte, 'ỹ'+1)
	for _, span := range [][2]rune{{'!', '~'}, {'À', 'ư'}, {'Ạ', 'ỹ'}} {
		for r := span[0]; r <= span[1]; r++ {
			if folded := foldAny(string(r)); len(folded) == 1 {
				table[r] = folded[0]
			}
		}
	}
	return table
})

func foldAny(s string) string {
	s = strings.Map(foldRune, norm.NFKD.String(s))
	if !norm.NFKD.IsNormalString(s) { // a lower-case letter may be composed where its capital was not
		s = strings.Map(foldRune, norm.NFKD.String(s))
	}
	return strings.Join(strings.Fields(s), " ")
}

func foldRune(r rune) rune {
	const firstMark = 0x300
	switch {
	case r >= firstMark && unicode.Is(unicode.Mn, r):
		return -1
	case r == 'đ', r == 'Đ', r == 'ð', r == 'Ð', r == 'ɖ', r == 'Ɖ': // the eth and the African D look like Đ
		return 'd'
	}
	return unicode.ToLower(r)
}
