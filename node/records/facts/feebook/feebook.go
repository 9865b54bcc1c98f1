// Package feebook reads the money of one record as entries: its payments, its refunds, and their corrections.
//
// A payment is stored in the record's own fields, as every release has written it. The entries follow from the saves
// of those fields, so no machine or program can change the cash without leaving one. Refunds are lines of a list of
// their own. The reasons are in node/office/dossiers/cash/DESIGN.md.
package feebook

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Kind says what an entry records.
type Kind string

// The kinds of entries.
const (
	Payment    Kind = "payment"
	Refund     Kind = "refund"
	Correction Kind = "correction" // It counts on the day of the entry that it corrects.
)

// Entry is one change of an officer's cash.
type Entry struct {
	Kind    Kind
	AtMS    int64  // when it counts
	Officer string // whose cash it changes
	Amount  int64  // in đồng; negative if the cash falls
	Receipt string
	Booking string // the ID by which it can be cancelled, if it can
	Origin

	payment crdt.Pos // the save that first recorded its payment
}

// Origin says who saved an entry, when and why.
type Origin struct {
	By      string
	SavedMS int64
	Reason  string
}

// Book is the money of one record.
type Book struct {
	Entries []Entry // in the order of their saves
	// Twice reports that the record's fields hold payments of several machines, and nobody has chosen yet.
	Twice bool
	// Presumed reports that a fork has parted a correction from its payment. It counts, and nobody has confirmed it.
	Presumed bool
	// Paid is the sum of the payments that the record's fields hold.
	Paid int64

	bookings []Booking
}

// Held returns how much of the citizen's money the office has.
func (b Book) Held() (sum int64) {
	for _, e := range b.Entries {
		sum += e.Amount
	}
	return sum
}

// Owed returns what the citizen gets back if a disputed fee is settled so that the record has these values. A choice
// between two corrections of one payment moves no money.
func (b Book) Owed(c *schema.Collection, values map[string]any) int64 {
	if values[c.Fee.Paid] == nil {
		return max(0, b.Held())
	}
	if !b.Twice {
		return 0
	}
	kept, _ := values[c.Fee.Amount].(int64)
	return max(0, min(b.Held(), b.Paid)-kept) // A further payment stays.
}

// Delete adds the corrections that follow from the record's deletion. A refund shows that the money really moved, so
// a record that has one keeps its entries.
func (b *Book) Delete(by Origin) {
	if slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.Booking != "" }) {
		return
	}
	for _, e := range b.Entries {
		b.reverse(e, by)
	}
}

// reverse adds the correction that takes an entry out of its day's cash.
func (b *Book) reverse(e Entry, by Origin) {
	e.Amount, e.Booking = -e.Amount, ""
	b.add(Correction, e, by)
}

func (b *Book) add(kind Kind, e Entry, by Origin) {
	if e.Kind, e.Origin = kind, by; e.Amount != 0 {
		b.Entries = append(b.Entries, e)
	}
}

// IsPlain reports whether a record has at most one payment, and nothing has happened to it since. Its stored cells
// then tell all, and the search index finds it by its day.
func IsPlain(c *schema.Collection, r *crdt.Record) bool {
	writes := func(name string) []crdt.Write {
		if f, ok := c.Field(name); ok {
			return r.Cells[f.ID].Writes
		}
		return nil
	}
	paid := writes(c.Fee.Paid)
	if len(paid) == 0 {
		return true
	}
	mayBeLater := func(w crdt.Write) bool { return w.Dot.Log != paid[0].Dot.Log || w.Dot.Seq > paid[0].Dot.Seq }
	replaces := func(w crdt.Write) bool { return len(w.Over) > 0 }
	list, _ := Fields(c)
	existence := r.Cells[crdt.FieldExistence]
	return len(paid) == 1 && !replaces(paid[0]) && len(writes(list)) == 0 &&
		!slices.ContainsFunc(writes(c.Fee.Amount), mayBeLater) &&
		!slices.ContainsFunc(writes(c.Fee.Officer), mayBeLater) &&
		!slices.ContainsFunc(existence.Writes, replaces) && len(existence.Pending) == 0
}
