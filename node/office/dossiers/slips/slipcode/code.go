// Package slipcode makes the random code on a citizen's slip, reads it as people type it, and finds its dossier.
//
// # The code
//
// A code such as K7QM-4XPC-92TH-0RVV has 15 random characters out of 23, and a check character. There are 2.7 × 10²⁰
// codes, so machines draw them offline without agreeing on anything. The alphabet has no vowels, no D and no W, which a
// Vietnamese keyboard would turn into other letters, and no letter that looks like a digit.
//
// # Finding the dossier
//
// A dossier keeps its codes in its printed slips. The way back is a small record in [Collection], whose ID is a hash of
// the commune and the code. Finding it takes one read for each commune, however many dossiers there are, and doesn't
// need the search index. A dossier has several such records if two machines printed before they had synced.
package slipcode

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"
)

const (
	alphabet = "0123456789CFHJKMNPQRTVX" // Its length is a prime, which the check character relies on.
	length   = 16
	group    = 4
)

// Parameter is the name of the code in a link's query.
const Parameter = "m"

// Code is a valid code, in capitals and without hyphens.
type Code string

// The ways in which a typed text is no code.
var (
	ErrLength   = errors.New("the code is too short or too long")
	ErrMistyped = errors.New("a character of the code is wrong")
)

// New draws a code.
func New(random io.Reader) (Code, error) {
	code := make([]byte, 0, length)
	for len(code) < length-1 {
		var b [1]byte
		if _, err := io.ReadFull(random, b[:]); err != nil {
			return "", fmt.Errorf("draw a look-up code: %w", err)
		}
		if int(b[0]) < 256-256%len(alphabet) { // Higher bytes would favour the first characters.
			code = append(code, alphabet[int(b[0])%len(alphabet)])
		}
	}
	return Code(append(code, checkOf(string(code)))), nil
}

// checkOf returns the character that follows the random ones. Each position has a different weight, that of the check
// character being -1, so any one wrong character and any two swapped ones are noticed.
func checkOf(random string) byte {
	sum := 0
	for i := range len(random) {
		sum += (i + 1) * strings.IndexByte(alphabet, random[i])
	}
	return alphabet[sum%len(alphabet)]
}

// Parse reads a typed code or a scanned link. It ignores case, spaces and punctuation, and takes a letter for the
// character that it looks like.
func Parse(typed string) (Code, error) {
	typed = strings.ToUpper(typed)
	if _, query, isLink := strings.Cut(typed, "?"+strings.ToUpper(Parameter)+"="); isLink {
		typed, _, _ = strings.Cut(query, "&")
	}
	code := strings.Map(intended, typed)
	switch {
	case len(code) != length:
		return "", ErrLength
	case strings.Trim(code, alphabet) != "" || code[length-1] != checkOf(code[:length-1]):
		return "", ErrMistyped
	}
	return Code(code), nil
}

// intended returns the character that was meant, '?' if there is none, or -1 for a separator.
func intended(typed rune) rune {
	const lookAlikes, meant = "ODILZSGBU", "00112568V"
	switch i := strings.IndexRune(lookAlikes, typed); {
	case i >= 0:
		return rune(meant[i])
	case strings.ContainsRune(alphabet, typed):
		return typed
	case unicode.IsLetter(typed) || unicode.IsDigit(typed):
		return '?'
	}
	return -1
}

// String returns the code in groups, as it is printed.
func (c Code) String() string {
	var groups []string
	for rest := string(c); rest != ""; rest = rest[min(group, len(rest)):] {
		groups = append(groups, rest[:min(group, len(rest))])
	}
	return strings.Join(groups, "-")
}

// Link returns what a slip's QR code holds. address is that of the province's public side.
func (c Code) Link(address string) string { return address + "/?" + Parameter + "=" + string(c) }
