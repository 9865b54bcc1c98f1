package printed

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/fields"
)

var (
	refund       = node.Text{VI: "Hoàn tiền", EN: "Refund"}
	otherPayment = node.Text{VI: "Thu tiền", EN: "Payment"}
)

// paid returns the fee in a record's row. A list has all that was paid, less the refunds. A book of a period has only
// the money of the record's own day there, so that a later refund changes no page that was signed.
func (l *Layout) paid(v *engine.View) (sum int64) {
	for _, day := range v.Paid {
		if l.ToMS == 0 || l.isOwnDay(v, day) {
			sum += day.Amount
		}
	}
	return sum
}

func (l *Layout) isOwnDay(v *engine.View, day feebook.Day) bool {
	at, ok := fields.Number(l.Register.Fee.Paid).Lookup(v.Values)
	return ok && l.Day(at) == l.Day(day.AtMS)
}

// HasFees reports whether a column shows what was paid.
func (l *Layout) HasFees() bool { return l.Register.Fee != nil && l.has(l.Register.Fee.Amount) }

// MoneyRows returns a row for each day of the period, apart from the record's own, on which its money has moved.
func (l *Layout) MoneyRows(v *engine.View) (rows [][]any) {
	c := l.Register
	for _, day := range v.Paid {
		if day.AtMS < l.FromMS || day.AtMS > l.ToMS || l.isOwnDay(v, day) {
			continue
		}
		kind := otherPayment
		if day.Amount < 0 {
			kind = refund
		}
		rows = append(rows, l.cells(map[string]any{
			c.CodeField: v.Values[c.CodeField], c.TitleField: l.Say(kind),
			c.Fee.Paid: day.AtMS, c.Fee.Amount: day.Amount,
		}, ""))
	}
	return rows
}
