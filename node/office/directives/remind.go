package directives

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Remind reminds the communes with these codes of a province's directive, which must come from Get. Without codes, it
// reminds all that haven't acknowledged it. An office on release 1.2.0 stores the reminder and doesn't show it.
func (b *Book) Remind(ctx context.Context, d Directive, communes []string) error {
	switch {
	case b.SaveIn == nil || !b.own(&d) || b.Figures.Summed():
		return refuse("Chỉ tỉnh mới nhắc được các xã về chỉ đạo của tỉnh.",
			"only a province can remind its communes of its directives")
	case downlink.WithdrawalBegun(d.records, common.WithdrawnOn):
		return refuse("Chỉ đạo này đã bị thu hồi.", "this directive has been withdrawn")
	}
	for _, code := range communes {
		if !slices.ContainsFunc(d.Copies, func(c Copy) bool { return c.Commune == code && c.Remindable }) {
			return refuse("Chỉ nhắc được xã đã được gửi chỉ đạo này mà chưa xác nhận hoặc chưa xong việc.",
				"only a commune that was sent this directive, and hasn't acknowledged or finished it, can be reminded")
		}
	}
	var copies []engine.Placed
	for _, record := range d.records {
		unanswered := len(communes) == 0 && !common.AcknowledgedMS.Has(record.Values)
		if unanswered || slices.Contains(communes, downlink.CommuneOf(record.Scope)) {
			copies = append(copies, record)
		}
	}
	if len(copies) == 0 {
		return refuse("Các xã đều đã xác nhận chỉ đạo này.", "every commune has acknowledged this directive")
	}
	return downlink.Amend(ctx, ofProvince, b.SaveIn, b.Officer, copies, ofProvince.RemindedMS.Set(b.Clock.NowMS))
}

// hasUnansweredReminder reports whether the commune was reminded, and has neither acknowledged the directive since nor
// finished its tasks.
func (c Copy) hasUnansweredReminder() bool {
	return c.Remindable && c.RemindedMS != 0 && (c.AcknowledgedMS == nil || *c.AcknowledgedMS < c.RemindedMS)
}

// AwaitedDirective is a directive of the province that an office has to answer.
type AwaitedDirective struct {
	ID       string `json:"id"`
	Text     string `json:"text"`
	Reminded bool   `json:"reminded" doc:"The province has reminded the office. Otherwise it awaits a first confirmation."`
}

// AwaitedDirectives is what an office owes its province.
type AwaitedDirectives struct {
	Directives []AwaitedDirective `json:"directives" nullable:"false" doc:"The newest first."`
	Received   int                `json:"received" doc:"How many directives the province has sent, answered or not."`
}

// Awaited returns all of the province's directives that an office hasn't acknowledged, or whose reminder it hasn't
// answered. It computes no figures, because every officer's first page asks.
func (b *Book) Awaited(ctx context.Context) (AwaitedDirectives, error) {
	out := AwaitedDirectives{Directives: []AwaitedDirective{}}
	all, err := b.all()
	for _, d := range all {
		if d.Collection != OfProvince {
			continue
		}
		out.Received++
		if c := d.Copies[0]; c.AcknowledgedMS != nil && *c.AcknowledgedMS >= c.RemindedMS {
			continue
		}
		if err := b.addProgress(ctx, d); err != nil {
			return out, err
		}
		if d.Copies[0].Remindable {
			out.Directives = append(out.Directives, AwaitedDirective{d.ID, d.Text, d.Reminded})
		}
	}
	return out, err
}
