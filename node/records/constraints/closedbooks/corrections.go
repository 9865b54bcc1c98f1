package closedbooks

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/schema"
)

// isCorrected reports whether a save beyond seen has added or changed a payment of the book's year, or has moved a
// recorded date into that year or out of it. A closing covers those even in an unfinished entry. then has its values
// at the closing.
func (b Book) isCorrected(e Entry, f *schema.Field, seen []crdt.Pos, then map[string]any) bool {
	c := e.Register
	if !alters(c, f, then, e.Values) {
		return false
	}
	inYear := func(value any) bool {
		ms := c.Moment(f.Name, map[string]any{f.Name: value})
		return ms != nil && b.holds(c, *ms)
	}
	if slices.Contains(corrections.PaymentFields(c), f.Name) {
		paid := c.Moment(c.Fee.Paid, then)
		return paid != nil && b.holds(c, *paid) || f.Name == c.Fee.Paid && inYear(e.Values[f.Name])
	}
	if !slices.Contains(corrections.Dates(c), f.Name) {
		return false
	}
	now, earlier := e.Values[f.Name], e.Replaced(f, seen)
	switch {
	case inYear(then[f.Name]):
		return true
	case inYear(now): // Work that is entered from paper changes the year's figures too.
		return true
	case now == nil && !c.Closed(e.Values), slices.Contains(earlier, now):
		return false
	}
	return slices.ContainsFunc(earlier, inYear) && !slices.Contains(earlier, nil) // Reopened work may end later.
}

func (b Book) holds(c *schema.Collection, ms int64) bool {
	return time.UnixMilli(ms).In(c.Zone()).Year() == b.Year
}
