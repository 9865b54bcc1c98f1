package feebook

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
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

// Explain says who took or refunded how much on which day, followed by what the officer can do.
func (b Book) Explain(c *schema.Collection, advice node.Text) node.Text {
	var vi, en string
	for _, day := range b.Money(c) {
		verb := node.Text{VI: "đã thu", EN: "took"}
		if day.Amount < 0 {
			verb = node.Text{VI: "đã hoàn", EN: "refunded"}
		}
		who := node.Text{VI: cmp.Or(day.Officer, "Cơ quan"), EN: cmp.Or(day.Officer, "The office")}
		text := node.Textf("%s %s %s đ ngày %s. ", "%s %s %s đ on %s. ", who, verb,
			Digits(max(day.Amount, -day.Amount)), time.UnixMilli(day.AtMS).In(c.Zone()).Format("02/01/2006"))
		vi, en = vi+text.VI, en+text.EN
	}
	return node.Text{
		VI: cmp.Or(vi, "Mục này có khoản thu đã ghi. ") + advice.VI, EN: cmp.Or(en, "A payment is recorded. ") + advice.EN,
	}
}

// Digits writes an amount that isn't negative with separators of thousands.
func Digits(amount int64) node.Text {
	vi := strconv.FormatInt(amount, 10)
	for i := len(vi) - 3; i > 0; i -= 3 {
		vi = vi[:i] + "." + vi[i:]
	}
	return node.Text{VI: vi, EN: strings.ReplaceAll(vi, ".", ",")}
}

// Refusal returns an error with the text of [Book.Explain].
func (b Book) Refusal(c *schema.Collection, code node.Code, advice node.Text) error {
	return &node.Error{Code: code, Message: b.Explain(c, advice)}
}

// TakesOut reports whether a record's new values take any of its payment out of the cash that has it.
func TakesOut(c *schema.Collection, before, after map[string]any) bool {
	was, is := PlainMoney(c, before), PlainMoney(c, after)
	if was == nil || is == nil {
		return was != nil
	}
	changesHands := was[0].Officer != "" && is[0].Officer != was[0].Officer
	return is[0].Amount < was[0].Amount || changesHands || !sameDay(c, was[0].AtMS, is[0].AtMS)
}
