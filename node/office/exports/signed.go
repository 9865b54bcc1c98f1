package exports

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// PrintoutTotal is what stands above the signatures of one volume.
type PrintoutTotal struct {
	Volume   string                         `json:"volume"`
	Entries  int                            `json:"entries"`
	Copies   int64                          `json:"copies"`
	Paid     int64                          `json:"paid" doc:"In đồng, less the refunds of these days."`
	Officers jsontype.List[PrintoutOfficer] `json:"officers"`
}

// PrintoutOfficer is one officer's part of a [PrintoutTotal].
type PrintoutOfficer struct {
	Officer string `json:"officer"`
	Paid    int64  `json:"paid"`
}

// addDays adds the pages of a book of certification that are signed for a day or a month.
func (p *Printer) addDays(
	ctx context.Context, caller route.Caller, l *printed.Layout, days *cash.Period, out *Printout,
) (err error) {
	c := l.Register
	if c.Copies == nil {
		return node.Errorf(node.Invalid, "Chỉ sổ chứng thực mới in theo ngày.",
			"only a book of certification is printed by days")
	}
	if l.FromMS, l.ToMS, err = days.Span(l.Pack.Zone()); err != nil {
		return err
	}
	page, err := readAll(ctx, caller, l, engine.Query{Collection: c.ID, Filters: []engine.Filter{
		{Field: c.Copies.At, Op: engine.From, Value: l.FromMS}, {Field: c.Copies.At, Op: engine.To, Value: l.ToMS},
	}}, sheet.MaxRows)
	if err != nil {
		return err
	}
	out.AsOfMS = page.AsOfMS
	l.Sort(page.Items)
	for _, v := range page.Items {
		total := out.totalOf(printed.PlaceOf(c, v.Values).Volume)
		total.Entries++
		total.Copies += fields.Number(c.Copies.Copies).Get(v.Values)
		out.add(l, v, l.Row(v, total.Entries))
		if c.Fee == nil { // The pack keeps no cash for this book, so there are no refunds.
			total.add(cash.Payment{
				Officer: fields.Text(c.Copies.Officer).Get(v.Values), Amount: fields.Number(c.Copies.Fee).Get(v.Values),
			})
		}
	}
	if c.Fee == nil {
		return nil
	}
	if l.HasFees() {
		amended, err := p.Cash.Amended(ctx, caller.Records, c, l.FromMS, l.ToMS)
		if err != nil {
			return err
		}
		l.Sort(amended)
		for _, v := range amended {
			for _, cells := range l.MoneyRows(v) {
				out.add(l, v, cells)
			}
		}
	}
	payments, err := p.Cash.Payments(ctx, caller.Records, c, l.FromMS, l.ToMS)
	for _, payment := range payments {
		out.totalOf(printed.PlaceOf(c, map[string]any{c.CodeField: payment.Code}).Volume).add(payment)
	}
	out.tidyTotals()
	return err
}

func (out *Printout) totalOf(volume string) *PrintoutTotal {
	i := slices.IndexFunc(out.Totals, func(t PrintoutTotal) bool { return t.Volume == volume })
	if i < 0 {
		i, out.Totals = len(out.Totals), append(out.Totals, PrintoutTotal{Volume: volume})
	}
	return &out.Totals[i]
}

func (t *PrintoutTotal) add(payment cash.Payment) {
	i := slices.IndexFunc(t.Officers, func(o PrintoutOfficer) bool { return o.Officer == payment.Officer })
	if i < 0 {
		i, t.Officers = len(t.Officers), append(t.Officers, PrintoutOfficer{Officer: payment.Officer})
	}
	t.Officers[i].Paid += payment.Amount
	t.Paid += payment.Amount
}

// tidyTotals drops the volumes and officers whose entries were all taken back, and puts the largest takings first.
func (out *Printout) tidyTotals() {
	out.Totals = slices.DeleteFunc(out.Totals, func(t PrintoutTotal) bool {
		return t.Paid == 0 && !slices.ContainsFunc(out.Rows, func(r PrintoutRow) bool { return r.Volume == t.Volume })
	})
	for i, t := range out.Totals {
		slices.SortStableFunc(t.Officers, func(a, b PrintoutOfficer) int { return cmp.Compare(b.Paid, a.Paid) })
		out.Totals[i].Officers = slices.DeleteFunc(t.Officers, func(o PrintoutOfficer) bool { return o.Paid == 0 })
	}
}
