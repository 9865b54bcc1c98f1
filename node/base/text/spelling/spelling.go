// Package spelling compares Vietnamese words as people type them. Accents may be left out, but those that were typed
// count: "so" may be "số" or "sơ", while "sơ" is never "số".
package spelling

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Accents returns the accents of a word in lower case, including the stroke of đ. Their order is fixed, so "hoà" and
// "hòa" have the same.
func Accents(word string) string {
	marks := slices.DeleteFunc([]rune(norm.NFD.String(word)), func(r rune) bool {
		return r != 'đ' && !unicode.Is(unicode.Mn, r)
	})
	slices.Sort(marks)
	return string(marks)
}

// Fits reports whether each typed word has either no accents or those of the word that is meant. The caller has
// already compared their letters.
func Fits(typed, meant []string) bool {
	return slices.EqualFunc(typed, meant, func(a, b string) bool {
		accents := Accents(strings.ToLower(a))
		return accents == "" || accents == Accents(strings.ToLower(b))
	})
}
