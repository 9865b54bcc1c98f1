package feebook

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Money is what was paid for a record, day by day and oldest first. A refund counts on its own day, and a correction
// on the day that it corrects. A day whose entries add up to nothing is left out.
type Money []Day

// Day is the sum of a record's entries in one officer's cash of one day.
type Day struct {
	AtMS    int64 // the time of one of those entries
	Officer string
	Amount  int64 // in đồng; negative if more was refunded than taken
}

// Total returns what the citizen has paid, less all refunds.
func (m Money) Total() (sum int64) {
	for _, day := range m {
		sum += day.Amount
	}
	return sum
}

// Stated returns a record's values as a paper states them. Once the fee has been taken, it is the total that was paid.
// Until then it is what is charged.
func (m Money) Stated(c *schema.Collection, values map[string]any) map[string]any {
	if c.Fee == nil || values[c.Fee.Paid] == nil || m.Total() == PlainMoney(c, values).Total() {
		return values
	}
	stated := maps.Clone(values)
	stated[c.Fee.Amount] = max(0, m.Total()) // Two machines may have booked the same refund.
	return stated
}

// Split returns a record's values once for each day, as if that were its only payment. It returns nil if the record's
// own values already say the same, as nearly all do.
func (m Money) Split(c *schema.Collection, values map[string]any) (all []map[string]any) {
	if c.Fee == nil || slices.Equal(m, PlainMoney(c, values)) {
		return nil
	}
	if len(m) == 0 { // It was refunded on the same day.
		m = Money{{}}
	}
	for _, day := range m {
		one := maps.Clone(values)
		one[c.Fee.Paid], one[c.Fee.Officer], one[c.Fee.Amount] = day.AtMS, day.Officer, day.Amount
		all = append(all, one)
	}
	return all
}

// Money adds up the book's entries by day and officer.
func (b Book) Money(c *schema.Collection) (m Money) {
	for _, e := range b.Entries {
		i := slices.IndexFunc(m, func(day Day) bool { return day.Officer == e.Officer && sameDay(c, day.AtMS, e.AtMS) })
		if i >= 0 {
			m[i].Amount += e.Amount
		} else {
			m = append(m, Day{e.AtMS, e.Officer, e.Amount})
		}
	}
	slices.SortStableFunc(m, func(a, b Day) int { return cmp.Compare(a.AtMS, b.AtMS) })
	return slices.DeleteFunc(m, func(day Day) bool { return day.Amount == 0 })
}

// PlainMoney returns the money of a record for which [IsPlain] holds, without replaying its saves.
func PlainMoney(c *schema.Collection, values map[string]any) Money {
	at, paid := values[c.Fee.Paid].(int64)
	officer, _ := values[c.Fee.Officer].(string)
	if amount, _ := values[c.Fee.Amount].(int64); paid && amount != 0 {
		return Money{{at, officer, amount}}
	}
	return nil
}
