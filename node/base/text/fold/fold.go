// Package fold removes case and accents from a text, and splits it into words. Texts are searched and compared in that
// form, so a change to the results needs a new [Version].
package fold

import (
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Version counts the changes to [Text]. An index of folded texts is rebuilt when it was made by another version.
const Version = 2

// MaxWordRunes is the length to which [Words] cuts a word, on both sides of a search.
const MaxWordRunes = 32

// Text returns a text in lower case, without diacritics (đ becomes d) or compatibility forms, and with single spaces.
// Folding twice changes nothing.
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

// isBetweenWords reports whether r separates words: it is no letter or digit, or an apostrophe that Unicode calls a
// letter.
func isBetweenWords(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) || r >= 'ʹ' && r <= 'ˋ' || r == 'ꞌ'
}

// Words returns the folded words of a text: runs of letters and digits. The highlands' letter ƀ counts as b.
func Words(s string) []string {
	words := strings.FieldsFunc(strings.ReplaceAll(Text(s), "ƀ", "b"), isBetweenWords)
	for i, w := range words {
		if utf8.RuneCountInString(w) > MaxWordRunes {
			words[i] = string([]rune(w)[:MaxWordRunes])
		}
	}
	return words
}
