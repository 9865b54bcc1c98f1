package feebook

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/schema"
)

// Money is what was paid for a record, day by day and oldest first. A refund counts on its own day, and a correction
// on the day that it corrects. A day whose entries add up to nothing is left out.
type Money []Day

// Day is the sum of a record's entries on one day of the office's calendar.
type Day struct {
	AtMS   int64 // the time of one of those entries
	Amount int64 // in đồng; negative if more was refunded than taken
}

// Total returns what the citizen has paid, less all refunds.
func (m Money) Total() (sum int64) {
	for _, day := range m {
		sum += day.Amount
	}
	return sum
}

// Between returns what was paid, less the refunds, in a period of whole days. Both ends are included.
func (m Money) Between(fromMS, toMS int64) (sum int64) {
	for _, day := range m {
		if fromMS <= day.AtMS && day.AtMS <= toMS {
			sum += day.Amount
		}
	}
	return sum
}

// Money adds up the book's entries by day.
func (b Book) Money(c *schema.Collection) (m Money) {
	for _, e := range b.Entries {
		if i := slices.IndexFunc(m, func(day Day) bool { return sameDay(c, day.AtMS, e.AtMS) }); i >= 0 {
			m[i].Amount += e.Amount
		} else {
			m = append(m, Day{e.AtMS, e.Amount})
		}
	}
	slices.SortFunc(m, func(a, b Day) int { return cmp.Compare(a.AtMS, b.AtMS) })
	return slices.DeleteFunc(m, func(day Day) bool { return day.Amount == 0 })
}

// PlainMoney returns the money of a record for which [IsPlain] holds, without replaying its saves.
func PlainMoney(c *schema.Collection, values map[string]any) Money {
	at, paid := values[c.Fee.Paid].(int64)
	if amount, _ := values[c.Fee.Amount].(int64); paid && amount != 0 {
		return Money{{at, amount}}
	}
	return nil
}
