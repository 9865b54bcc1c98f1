package schema

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Limits of what one record gives to the search index.
const (
	MaxTokens     = 300  // words, the first ones in the order of the fields
	MaxFileTokens = 2000 // further words, from the text of its files
)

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
	if len(digits) < 9 || len(digits) > fold.MaxWordRunes || strings.Trim(digits, "0123456789") != "" {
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
			return append(fold.Words(v), number)
		}
		return fold.Words(v)
	case []string:
		return fold.Words(strings.Join(v, " "))
	}
	return nil
}
