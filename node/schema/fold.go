package schema

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Limits of what one record gives to the search index.
const (
	MaxTokens     = 300  // words, the first ones in the order of the fields
	MaxFileTokens = 2000 // further words, from the text of its files
	maxTokenRunes = 32   // longer words are cut, on both sides of a search
)

// FoldVersion counts the changes to [Fold]. An index of folded texts is rebuilt when it was made by another version.
const FoldVersion = 2

// Fold brings a text to the form in which it is searched: lower case, without
// diacritics (đ becomes d), compatibility forms made plain, runs of space
// collapsed to one. Folding twice changes nothing.
func Fold(s string) string {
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

// Words are the folded words of a text: runs of letters and digits. The ƀ of the highlands' alphabets counts as b.
func Words(s string) []string {
	words := strings.FieldsFunc(strings.ReplaceAll(Fold(s), "ƀ", "b"), isBetweenWords)
	for i, w := range words {
		if utf8.RuneCountInString(w) > maxTokenRunes {
			words[i] = string([]rune(w)[:maxTokenRunes])
		}
	}
	return words
}

var ungrouped = strings.NewReplacer(" ", "", ".", "", "-", "", "(", "", ")", "")

// Number returns the digits of a text that is one long number, such as a telephone or identity number, however they are
// grouped: 0902 222 222, +84 902 222 222, (0204) 3888 999, 001.203.004.567. For any other text it returns "".
func Number(s string) string {
	if strings.ContainsFunc(s, unicode.IsLetter) {
		return ""
	}
	if from, abroad := strings.CutPrefix(strings.TrimSpace(s), "+84"); abroad {
		s = "0" + from
	}
	digits := ungrouped.Replace(s)
	if len(digits) < 9 || len(digits) > maxTokenRunes || strings.Trim(digits, "0123456789") != "" {
		return ""
	}
	return digits
}

// Tokens returns the words under which a record is indexed: the distinct words of its searchable fields, sorted, at
// most MaxTokens, and MaxFileTokens more from the text of its files.
func (c *Collection) Tokens(values map[string]any) []string {
	words, limit := make([]string, 0, 32), MaxTokens
	for _, f := range c.Fields {
		if !f.Search {
			continue
		}
		if f.KeptBy == KeeperReading {
			limit = MaxTokens + MaxFileTokens
		}
		for _, w := range valueWords(values[f.Name]) {
			if at, seen := slices.BinarySearch(words, w); !seen && len(words) < limit {
				words = slices.Insert(words, at, w)
			}
		}
	}
	return words
}

func valueWords(v any) []string {
	switch v := v.(type) {
	case string:
		if number := Number(v); number != "" {
			return append(Words(v), number)
		}
		return Words(v)
	case []string:
		return Words(strings.Join(v, " "))
	}
	return nil
}
