// Package corrections names the fields that record what has happened: a signature, an ending or a payment.
//
// Changing one of them afterwards is a correction. Package saving asks for its reason, a record's history shows it,
// and package closedbooks points it out in a closed book.
package corrections

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/records/schema"
)

// ErrNoReason is wrapped by the error that refuses a correction without a reason.
var ErrNoReason = errors.New("the correction needs a reason")

// Dates returns the fields that say when work ended: the one that figures count by, and those that only ending steps
// set.
func Dates(c *schema.Collection) []string {
	if c.KPI == nil || c.KPI.Resolved == "" || len(c.Moves) == 0 {
		return nil
	}
	names, others := []string{}, []string{c.KPI.Resolved}
	for _, m := range c.Moves {
		if slices.Contains(c.KPI.Closed, m.To) {
			names = append(names, m.Sets...)
		} else {
			others = append(others, m.Sets...)
		}
	}
	slices.Sort(names)
	names = slices.DeleteFunc(slices.Compact(names), func(name string) bool { return slices.Contains(others, name) })
	return append(names, c.KPI.Resolved)
}

// PaymentFields returns the fields that decide how much a payment adds to whose cash, and on which day.
func PaymentFields(c *schema.Collection) []string {
	if c.Fee == nil {
		return nil
	}
	return []string{c.Fee.Paid, c.Fee.Officer, c.Fee.Amount}
}

// CountFields returns the fields by which a book of certification charges: the copies, and the original's pages.
func CountFields(c *schema.Collection) []string {
	if c.Copies == nil || c.Fee == nil {
		return nil
	}
	return slices.DeleteFunc([]string{c.Copies.Copies, c.Copies.Pages}, func(name string) bool { return name == "" })
}

// ReasonField returns the field into which a correction or a refund writes its reason, or "".
func ReasonField(c *schema.Collection) string {
	if f, ok := c.Kept(schema.KeeperCorrections); ok && f.Type == schema.Text {
		return f.Name
	}
	return ""
}
