package oldfont

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// syllable matches a Vietnamese syllable without its tone, highland names (Đắk, Krông) included.
var syllable = lazyregexp.New(`^(?:[bcdđghklmnprstvx]|ch|gh|gi|kh|ngh?|nh|ph|qu|th|[bđkpt]r)?` +
	`(?:(?:[aăâeêioôơuưy]|iê|yê|oa|oă|oe|oo|uâ|uê|uô|ươ|uy|uyê)(?:ch|ng|nh|[ckmnpt])` +
	`|[aeêioôơuưy]|a[iouy]|â[uy]|eo|êu|i[au]|[iy]êu|oa[ioy]?|oeo?|[oôơuư]i|u[aêơ]|uây|uôi|uy[au]?|ư[au]|ươ[iu])$`)

// Spelling counts the words with accents that are Vietnamese syllables, and those that aren't.
// Single signs, units (µm) and words that have lost a letter prove nothing and don't count.
func Spelling(text string) (good, bad int) {
	for word := range strings.FieldsFuncSeq(text, separates) {
		letters := utf8.RuneCountInString(word)
		switch {
		case letters == len(word), letters == 1, strings.HasPrefix(word, "µ"), strings.Contains(word, "?"):
		case isSyllable(word):
			good++
		default:
			bad++
		}
	}
	return good, bad
}

func separates(r rune) bool {
	return r != '?' && fromTCVN3(r) == r && !unicode.IsLetter(r) && !unicode.IsMark(r)
}

func isSyllable(word string) bool {
	_, first := utf8.DecodeRuneInString(word)
	if rest := word[first:]; rest != strings.ToLower(rest) && word != strings.ToUpper(word) {
		return false
	}
	tones := 0
	bare := strings.Map(func(r rune) rune {
		if strings.ContainsRune("\u0300\u0301\u0303\u0309\u0323", r) {
			tones++
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(word))
	return tones <= 1 && syllable.MatchString(norm.NFC.String(bare))
}
