package schema

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// countedNumber is a count alone, or a count before a slash, as in 01/2026, 7-1/2026 and thu/05/TB-UBND.
var countedNumber = lazyregexp.New(`^(?:0*([1-9]\d{0,5})|(\D*)0*([1-9]\d{0,5})((?:-\d)?/.+))$`)

// maxPaddedDigits is the widest that offices pad a count with zeros.
const maxPaddedDigits = 5

// NumberSpellings returns the ways to write a register's number that differ only in the zeros before its count, the
// shortest first: 1/2026, 01/2026 and so on. Any other text has one spelling. So has every key of a collection that
// doesn't number its records, because zeros belong to codes.
func (c *Collection) NumberSpellings(number string) []string {
	if !strings.Contains(number, "/") && strings.Trim(number, "0123456789") != "" {
		return []string{number} // This is much quicker than the pattern.
	}
	m := countedNumber.FindStringSubmatch(number)
	if f, ok := c.Field(c.CodeField); m == nil || !ok || f.Generated == "" {
		return []string{number}
	}
	before, count, after := m[2], m[1]+m[3], m[4]
	var all []string
	for zeros := range max(1, maxPaddedDigits+1-len(count)) {
		all = append(all, before+strings.Repeat("0", zeros)+count+after)
	}
	return all
}
