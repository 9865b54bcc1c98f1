package schema

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node/internal/base/fold"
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
func Fold(s string) string { return fold.Text(s) }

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
