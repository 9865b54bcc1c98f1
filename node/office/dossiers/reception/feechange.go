package reception

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const attestationFeesCollection = "attestation_fees"

// usualAttestationFee names the setting that gives a book's fee, unless a record's field Loai names another.
var usualAttestationFee = map[string]string{"signatures": "ChuKy", "transactions": "GiaoDich"}

// ChangesFee reports whether a save is more than ordinary work with a record's fee. Ordinary work is to record the
// computed amount, to enter an amount that can't be computed for the first time, and to take the payment. It doesn't
// include an exemption, or any correction once the fee is paid. before is empty for a new record.
func (d *Desk) ChangesFee(c *schema.Collection, before, after map[string]any) (bool, error) {
	fee := c.Fee
	if fee == nil {
		return false, nil
	}
	differs := func(name string) bool { return before[name] != after[name] }
	switch {
	case differs(fee.Exemption):
		return true, nil
	case before[fee.Paid] != nil:
		return slices.ContainsFunc([]string{fee.Amount, fee.Paid, fee.Officer}, differs), nil
	case !differs(fee.Amount) && (after[fee.Amount] != nil || after[fee.Paid] == nil):
		return false, nil
	}
	quote, err := d.quote(c, after)
	if err != nil {
		return false, err
	}
	if quote.Amount == nil && after[fee.Amount] == nil && before[fee.Amount] != nil {
		was, err := d.quote(c, before) // a computed amount lapses with the procedure that gave it
		return was.Value() != before[fee.Amount], err
	}
	if quote.Amount == nil {
		return before[fee.Amount] != nil, nil
	}
	return fields.Number(fee.Amount).Get(after) != *quote.Amount, nil
}

// quote is like [Desk.Fee], and also knows the fees of the books of certification.
func (d *Desk) quote(c *schema.Collection, values map[string]any) (Quote, error) {
	if usual := usualAttestationFee[c.ID]; usual != "" {
		return d.attestationFee(cmp.Or(fields.Text("Loai").Get(values), usual))
	}
	if c.Copies == nil {
		return d.Fee(c, values)
	}
	pages := fields.Number(c.Copies.Pages).Get(values)
	copies := fields.Number(c.Copies.Copies).Get(values)
	if copies < 1 || copies > maxCopies {
		return Quote{}, nil
	}
	return d.feeByPages(d.day(d.Now().UnixMilli()), pages, copies)
}

// attestationFee returns today's fee for a kind of attestation. A kind without a fee is free.
func (d *Desk) attestationFee(kind string) (Quote, error) {
	c, ok := d.Pack().Collection(attestationFeesCollection)
	if !ok || len(c.Defaults) == 0 {
		return Quote{}, nil
	}
	fees, err := rules.On(d.Engine, d.Pack(), c.ID, d.day(d.Now().UnixMilli()))
	return Quote{Amount: new(fields.Number(kind).Get(fees.Values))}, err
}
