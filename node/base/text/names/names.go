// Package names compares people's names, for search, reception, lists, duplicates and benefits.
//
// The names of the highlands have no fixed spelling. One person is written Cơlâu, Cơ Lâu and Cơ-lâu, and another H'Bia,
// H’ Bia and Hbia. So only a name's letters count, and not its accents, its signs or where its words end. The
// exception is an end that divides what would be one syllable: Thu An is not Thuận.
//
// Nothing here changes a stored name. Many people share a name, so each feature asks for further evidence before it
// takes two records for one person.
package names

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Key returns the form in which names are compared. It is empty for a text without letters and digits.
func Key(name string) string {
	var key strings.Builder
	words := fold.Words(name)
	for i, word := range words {
		if i > 0 && dividesSyllable(words[i-1], word) {
			key.WriteByte(' ')
		}
		key.WriteString(word)
	}
	return key.String()
}

// dividesSyllable is like isOneWord, but looks only at the two vowels that meet. So its answer doesn't depend on how
// the rest is divided, and Thị A Đhir has the key of Thị Ađhir.
func dividesSyllable(first, second string) bool {
	const vowels = "aeiouy"
	last, next := first[len(first)-1:], second[:1]
	return first != "y" && strings.Contains(vowels, last) && strings.Contains(vowels, next) &&
		syllable.MatchString(last+next)
}

// Folded returns a text's words without accents, case and signs, separated by spaces.
func Folded(text string) string { return strings.Join(fold.Words(text), " ") }

// Capitalised gives each word a capital, if a name is all in capitals or has none.
func Capitalised(name string) string {
	if name != strings.ToUpper(name) && name != strings.ToLower(name) {
		return name
	}
	inWord := false
	return strings.Map(func(r rune) rune {
		begins := !inWord
		if inWord = unicode.IsLetter(r) || unicode.IsMark(r); begins {
			return unicode.ToUpper(r)
		}
		return unicode.ToLower(r)
	}, name)
}

// Same reports whether two texts are one name.
func Same(a, b string) bool { return Key(a) == Key(b) }

// SameWithAccents is like [Same], but the accents have to agree too.
func SameWithAccents(a, b string) bool { return Same(a, b) && accentedLetters(a) == accentedLetters(b) }

// HasAccents reports whether a name wasn't typed in plain letters.
func HasAccents(name string) bool {
	return strings.ContainsFunc(name, func(r rune) bool { return r > unicode.MaxASCII && isLetterOrAccent(r) })
}

func isLetterOrAccent(r rune) bool { return unicode.Is(unicode.Mn, r) || Key(string(r)) != "" }

// AccentsDiffer reports whether only their accents tell two names apart, as with Thúy and Thủy. A name that was typed
// without any may be either.
func AccentsDiffer(a, b string) bool {
	return a != b && HasAccents(a) && HasAccents(b) && Same(a, b) && accentedLetters(a) != accentedLetters(b)
}

// earlyTone matches a tone on the first vowel of oa, oe or uy, where some write it and others don't: Hòa is Hoà.
var earlyTone = lazyregexp.New(`(?i)(o)([\x{300}\x{301}\x{303}\x{309}\x{323}])([ae])|` +
	`(u)([\x{300}\x{301}\x{303}\x{309}\x{323}])(y)`)

func accentedLetters(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("ÐðƉɖ", r) { // They look like Đ, and old fonts have them in its place.
			return 'đ'
		}
		if isLetterOrAccent(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, earlyTone.ReplaceAllString(norm.NFD.String(name), "$1$3$2$4$6$5"))
}

// Mentions reports whether a text has a name as whole words, however either of them divides it.
func Mentions(text, name string) bool {
	key := Key(name)
	return key != "" && hasRun(fold.Words(text), key, true)
}

// Match reports whether a text has all typed words in any order, each as far as it goes. Neighbouring words of either
// may be written as one word in the other. Both are given as [fold.Words] returns them.
func Match(text, typed []string) bool {
	matched := make([]bool, len(typed)+1) // whether the first so many typed words were found
	matched[0] = true
	for from := range typed {
		for to := from + 1; matched[from] && to <= min(len(typed), from+maxJoined); to++ {
			matched[to] = matched[to] || hasRun(text, strings.Join(typed[from:to], ""), false)
		}
	}
	return matched[len(typed)]
}

// maxJoined is how many typed words may be one word of a name, as in Cha Ma Lé A.
const maxJoined = 4

// hasRun reports whether some consecutive words spell the letters. If whole is set, those are a [Key]. Otherwise the
// last word may go on.
func hasRun(words []string, letters string, whole bool) bool {
	for first := range words {
		rest := letters
		for i, word := range words[first:] {
			if whole && i > 0 && dividesSyllable(words[first+i-1], word) {
				word = " " + word
			}
			if word == rest || !whole && strings.HasPrefix(word, rest) {
				return true
			}
			var found bool
			if rest, found = strings.CutPrefix(rest, word); !found {
				break
			}
		}
	}
	return false
}
