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

// remindedFirst moves the directives whose reminder an office hasn't answered to the front, where a short list has them.
func (b *Book) remindedFirst(ctx context.Context, all []*Directive) ([]*Directive, error) {
	var reminded, others []*Directive
	for _, d := range all {
		if b.SaveIn == nil && d.Copies[0].RemindedMS != 0 {
			if err := b.addProgress(ctx, d); err != nil {
				return nil, err
			}
		}
		if d.Reminded {
			reminded = append(reminded, d)
		} else {
			others = append(others, d)
		}
	}
	return append(reminded, others...), nil
}
