package reception

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// CertifiedCopies is the procedure that is charged by the page, like the book of certified copies.
const CertifiedCopies = "2.000815"

// maxCopies bounds the copies and pages for which a fee is worked out.
const maxCopies = 9999

// Quote is what a dossier costs.
type Quote struct {
	Amount *int64 // in đồng; nil if it isn't known, as where the province sets it
	Basis  string // the rule that gives it, in Vietnamese
}

// Value returns the amount as a field holds it: an int64, or nil.
func (q Quote) Value() any {
	if q.Amount == nil {
		return nil
	}
	return *q.Amount
}

// Fee works out a dossier's fee from its procedure and its answers, by the rules of the day of receipt.
func (d *Desk) Fee(c *schema.Collection, values map[string]any) (Quote, error) {
	if c.Fee == nil || c.Clock == nil {
		return Quote{}, nil
	}
	if reason := fields.Text(c.Fee.Exemption).Get(values); reason != "" {
		return Quote{new(int64), reason}, nil
	}
	received := d.Now().UnixMilli()
	if at, _, _ := c.Fact(values); at != nil {
		received = *at
	}
	day, lineage := d.day(received), d.Pack().Successors.Procedures
	code := lineage.CurrentOn(day, fields.Text(c.Clock.Procedure).Get(values))
	rates, err := d.rates(code, day)
	if err != nil {
		return Quote{}, err
	}
	copies, given := fields.Number(c.Fee.Copies).Lookup(values)
	if !given {
		copies = 1
	}
	if copies < 1 || copies > maxCopies {
		return Quote{}, nil
	}
	if lineage.Among(code, CertifiedCopies) != "" {
		return d.feeByPages(day, fields.Number(c.Fee.Pages).Get(values), copies)
	}
	for _, rate := range rates {
		since := c.Moment(rate.Since, values)
		switch {
		case rate.WithinDays > 0 && since == nil:
			return Quote{}, nil // the answer that decides is still open
		case rate.Exemption, rate.WithinDays > 0 && d.days(*since, received) > rate.WithinDays:
		case rate.PerCopy && rate.Amount != nil:
			return Quote{new(*rate.Amount * copies), fmt.Sprintf("%s × %d bản", Money(*rate.Amount), copies)}, nil
		default:
			return Quote{rate.Amount, rate.When}, nil
		}
	}
	return Quote{}, nil
}

// rates returns a procedure's fees in the order in which they are tried. An amount that the province or the office
// has set replaces the usual one, while the procedure's free period and its charging by the copy stay.
func (d *Desk) rates(code, day string) ([]procedures.Fee, error) {
	list, own, err := d.inForce(day)
	if err != nil {
		return nil, err
	}
	p, err := versionOf(list, own, code)
	if p == nil || err != nil {
		return nil, err
	}
	last := len(p.Fees) - 1
	if last < 0 || p.Fees[last].Text == "" {
		return p.Fees, nil
	}
	stated := procedures.Fee{When: p.Fees[last].Text, Amount: amountIn(p.Fees[last].Text)}
	shipped, known, err := list.Get(code)
	if !known {
		return []procedures.Fee{stated}, err
	}
	stated.PerCopy = slices.ContainsFunc(shipped.Fees, func(f procedures.Fee) bool { return f.PerCopy })
	return append(slices.Clone(p.Fees[:last]), stated), nil
}

// amountIn reads a fee that is one amount, such as "20.000 đồng/tờ khai". It returns nil for anything with conditions.
func amountIn(text string) *int64 {
	if slices.Contains([]string{"mien phi", "khong", "khong thu"}, foldedWords(text)) {
		return new(int64)
	}
	price, per, _ := strings.Cut(text, "/")
	n, unit, err := numbers.Cut(price, numbers.Whole)
	amount, isWhole := n.Int()
	hasConditions := strings.ContainsFunc(per, func(r rune) bool { return r != ' ' && !unicode.IsLetter(r) })
	if err != nil || !isWhole || amount < 0 || amount >= 1e12 || !units.IsDong(unit) || hasConditions {
		return nil
	}
	return &amount
}

func (d *Desk) feeByPages(day string, pages, copies int64) (Quote, error) {
	rate, err := d.copyFeeOn(day)
	if err != nil || pages < 1 || pages > maxCopies {
		return Quote{}, err
	}
	each := min(pages, 2)*rate.First + max(pages-2, 0)*rate.More
	if rate.Most > 0 {
		each = min(each, rate.Most)
	}
	return Quote{new(each * copies), fmt.Sprintf("%d trang: %s × %d bản", pages, Money(each), copies)}, nil
}
