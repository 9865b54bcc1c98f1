// Package numbers reads numbers as people type them, for registers, imports, reports and households.
//
// Offices write both 1.234,5 and 1,234.5, and nearly every text shows which is meant. Only one separator before three
// digits doesn't: 4,250 may be 4250 or 4.25. The caller says what it knows about that with a [Notation], and otherwise
// gets [ErrAmbiguous] and asks a person. Package units reads what follows a number.
//
// The page has the same reader in base/schema/numbers.ts. Both pass the cases in testdata/cases.json.
package numbers

import (
	"errors"
	"math"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The reasons why a text is not read.
var (
	ErrNoNumber  = errors.New("not a number")
	ErrAmbiguous = errors.New("the separator may group thousands or begin the fraction")
	ErrPlaces    = errors.New("too many decimal places")
)

// Notation says how to read a number with one separator before three digits. It affects no other number.
type Notation uint8

const (
	// Unknown refuses every such number.
	Unknown Notation = iota
	// Typed refuses them too, except one like 1,125, because that is how the program itself writes this fraction.
	Typed
	// Whole takes either separator for thousands. It suits what has no fractions, such as people and đồng.
	Whole
	// Vietnamese has a decimal comma.
	Vietnamese
	// English has a decimal point.
	English
)

// Number is an exact decimal number.
type Number struct {
	whole, fraction string   // digits; whole may begin with a minus
	shows           Notation // what its separators prove, if anything
}

// maxDigits is more than any number has, and few enough that a float64 stays finite.
const maxDigits = 40

// Read reads a text that is nothing but a number.
func Read(text string, notation Notation) (Number, error) {
	n, unit, err := Cut(text, notation)
	if unit != "" {
		return Number{}, ErrNoNumber
	}
	return n, err
}

// Cut reads the number that a text begins with, and returns the words after it: "2,5 ha" has the unit "ha". The unit
// is also returned with ErrAmbiguous, since it may settle the notation.
func Cut(text string, notation Notation) (n Number, unit string, err error) {
	text = strings.TrimSpace(text)
	first, _ := utf8.DecodeRuneInString(text)
	if first = plain(first); !isDigit(first) && first != '-' && first != '+' {
		return Number{}, "", ErrNoNumber
	}
	if i := strings.IndexFunc(text, beginsUnit); i >= 0 {
		text, unit = strings.TrimSpace(text[:i]), text[i:]
	}
	if text = strings.Map(plain, text); !isDigit(first) {
		text = text[1:]
	}
	if n, err = unsigned(text, notation); errors.Is(err, ErrNoNumber) {
		return Number{}, "", err
	}
	if first == '-' && strings.Trim(n.whole+n.fraction, "0") != "" {
		n.whole = "-" + n.whole
	}
	return n, unit, err
}

// InCell is Cut for a cell of a file. A cell that the file stores as a number has one reading, whatever the notation.
func InCell(text string, storedAsNumber bool, notation Notation) (n float64, unit string, err error) {
	if !storedAsNumber {
		typed, unit, err := Cut(text, notation)
		return typed.Float(), unit, err
	}
	if n, err = strconv.ParseFloat(text, 64); err != nil || math.IsInf(n, 0) || math.IsNaN(n) {
		return 0, "", ErrNoNumber
	}
	return n, "", nil
}

// IsAmbiguous reports whether a text begins with a number whose value depends on the notation.
func IsAmbiguous(text string) bool {
	_, _, err := Cut(text, Unknown)
	return errors.Is(err, ErrAmbiguous)
}

func isDigit(r rune) bool { return '0' <= r && r <= '9' }

func beginsUnit(r rune) bool { return unicode.IsLetter(r) || r == '%' || r == '₫' || r == '/' }

// plain returns the ASCII form of wide digits, and of typographic spaces and signs.
func plain(r rune) rune {
	switch {
	case '！' <= r && r <= '～':
		return r - '！' + '!'
	case r == '−':
		return '-'
	case r == '\'' || r == '’' || r > unicode.MaxASCII && unicode.Is(unicode.Zs, r):
		return ' '
	}
	return r
}

// cutDigits splits a text after the digits that it begins with.
func cutDigits(text string) (digits, rest string) {
	i := 0
	for i < len(text) && isDigit(rune(text[i])) {
		i++
	}
	return text[:i], text[i:]
}

func unsigned(text string, notation Notation) (Number, error) {
	head, rest := cutDigits(text)
	if head == "" || len(text) > maxDigits {
		return Number{}, ErrNoNumber
	}
	n, groups, separator := Number{whole: head}, 0, byte(0)
	for len(head) <= 3 && head[0] != '0' && rest != "" && strings.IndexByte("., ", rest[0]) >= 0 {
		group, after := cutDigits(rest[1:])
		if len(group) != 3 || groups > 0 && rest[0] != separator {
			break
		}
		n.whole, groups, separator, rest = n.whole+group, groups+1, rest[0], after
	}
	switch {
	case rest != "":
		mark := rest[0]
		n.fraction, rest = cutDigits(rest[1:])
		if n.shows = withMark(mark); n.shows == Unknown || mark == separator || n.fraction == "" || rest != "" {
			return Number{}, ErrNoNumber
		}
	case groups == 0 || separator == ' ':
	case groups > 1 && separator == '.':
		n.shows = Vietnamese
	case groups > 1:
		n.shows = English
	case notation == withMark(separator), notation == Typed && separator == ',' && !strings.HasSuffix(text, "0"):
		n.whole, n.fraction = head, n.whole[len(head):]
	case notation == Unknown, notation == Typed:
		return Number{}, ErrAmbiguous
	}
	return n, nil
}

// withMark returns the notation that has a decimal mark.
func withMark(mark byte) Notation {
	switch mark {
	case ',':
		return Vietnamese
	case '.':
		return English
	}
	return Unknown
}

// Float returns the nearest float64.
func (n Number) Float() float64 {
	if n.whole == "" {
		return 0
	}
	f, _ := strconv.ParseFloat(n.whole+"."+n.fraction, 64) // These are at most maxDigits digits.
	return f
}

// Int returns a whole number, which may end in ",00". 1500.000 is none, because it may have lost a separator.
func (n Number) Int() (int64, bool) {
	whole, err := n.Scaled(0)
	return whole, err == nil && len(n.fraction) < 3
}

// Scaled returns the number with its decimal mark moved to the right by so many places. It never rounds.
func (n Number) Scaled(places int) (int64, error) {
	fraction := strings.TrimRight(n.fraction, "0")
	if len(fraction) > places {
		return 0, ErrPlaces
	}
	scaled, err := strconv.ParseInt(n.whole+fraction+strings.Repeat("0", places-len(fraction)), 10, 64)
	if err != nil {
		return 0, ErrNoNumber
	}
	return scaled, nil
}
