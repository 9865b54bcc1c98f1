package names

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Piece is a word that a record may have for some of the letters that were typed into a search.
type Piece struct {
	Word     string
	From, To int  // its place among the bytes of all typed words
	Typed    bool // it is one of the typed words
	Prefix   bool // the record's word may go on
}

// The limits of what is taken for a name. Longer searches and words count only as they were typed.
const (
	maxSearchBytes = 64
	maxPieceBytes  = 16
)

// syllable matches a folded Vietnamese syllable, and its beginnings.
var syllable = lazyregexp.New(`^(?:ngh?|[cgknpt]h|gi|qu|tr|[bcdghklmnpqrstvx])?` +
	`(?:(?:a[iouy]?|e[ou]?|i(?:a|eu?|u)?|o(?:a[ioy]?|eo?|i|o)?|u(?:a[iy]?|e|i|o[iu]?|u|y[aeu]?)?|y(?:eu?)?)` +
	`(?:ch?|n[gh]?|[mpt])?)?$`)

// isOneWord reports whether two parts only ever spell an ordinary syllable. Somebody who types Thuận doesn't mean
// Thu An, nor the reverse. But H, K and Y begin names, so Khoa may be K'Hoa.
func isOneWord(first, second string) bool {
	return first != "h" && first != "k" && first != "y" && syllable.MatchString(first+second)
}

func isLetters(word string) bool { return strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" }

// Pieces returns the typed words, their parts, and what they give when they are joined, ordered by their beginning. An
// index of words finds every spelling of a name by the chains of pieces that lead from the first letter to the last.
// It returns nil if the words are too many to be a name.
func Pieces(typed []string) (pieces []Piece) {
	letters := strings.Join(typed, "")
	if len(letters) > maxSearchBytes {
		return nil
	}
	// For each place: the typed word that begins there, and whether a record's word may end there, or has to.
	begins := make([]string, len(letters)+1)
	mayEnd, mustEnd := make([]bool, len(letters)+1), make([]bool, len(letters)+1)
	at := 0
	for i, word := range typed {
		begins[at], mayEnd[at] = word, true
		mustEnd[at] = i > 0 && (!isLetters(typed[i-1]) || !isLetters(word) || isOneWord(typed[i-1], word))
		for n := 1; n < len(word) && isLetters(word); n++ {
			mayEnd[at+n] = !isOneWord(word[:n], word[n:])
		}
		at += len(word)
	}
	mayEnd[at] = true
	for from := range len(letters) {
		for to := from + 1; mayEnd[from] && to <= len(letters); to++ {
			p := Piece{Word: letters[from:to], From: from, To: to, Prefix: to == len(letters) && begins[from] != ""}
			if p.Typed = p.Word == begins[from]; p.Typed || mayEnd[to] && len(p.Word) <= maxPieceBytes {
				pieces = append(pieces, p)
			}
			if mustEnd[to] {
				break
			}
		}
	}
	return pieces
}
