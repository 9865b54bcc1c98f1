package reception

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/workorder"
)

// queue reads the first records of w, whose range is all time, in the order of a person's queue.
func (d *Desk) queue(ctx context.Context, w engine.Work, order workorder.Order) (engine.Page, error) {
	limit := w.Limit
	all, err := d.urgentOf(ctx, w)
	if err != nil {
		return all, err
	}
	urgent := len(all.Items)
	for _, span := range order {
		if len(all.Items) >= min(limit, all.Total) {
			break
		}
		w.From, w.To, w.Limit = span.From, span.To, limit-len(all.Items)+urgent // A span has its urgent ones again.
		page, err := d.Engine.Work(ctx, w)
		if err != nil {
			return all, err
		}
		all.Items = append(all.Items, slices.DeleteFunc(page.Items, d.isUrgent)...)
	}
	all.Items = all.Items[:min(limit, len(all.Items))]
	return all, nil
}

// urgentOf returns the urgent records of w, and the total of all its records.
func (d *Desk) urgentOf(ctx context.Context, w engine.Work) (engine.Page, error) {
	count := w
	count.Heap, count.Limit = engine.HeapUrgent, 0
	urgent, err := d.Engine.Work(ctx, count)
	if err != nil {
		return urgent, err
	}
	w.UrgentFirst, w.Limit = true, min(w.Limit, urgent.Total)
	page, err := d.Engine.Work(ctx, w)
	page.Items = slices.DeleteFunc(page.Items, func(v *engine.View) bool { return !d.isUrgent(v) })
	return page, err
}

func (d *Desk) isUrgent(v *engine.View) bool {
	c, _ := d.Pack().Collection(v.Collection)
	return c.IsUrgent(v.Values)
}
