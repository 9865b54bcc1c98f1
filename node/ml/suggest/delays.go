package suggest

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/ml/lateness"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	learnedFrom = 3000 // the newest records of each register
	freshFor    = time.Hour
)

// Delays caches an office's model of delays. It trains on demand, so an idle box does no work. The zero value is ready
// for use.
type Delays struct {
	mu      sync.Mutex // guards what follows, and lets one request learn at a time
	model   *lateness.Model
	learned time.Time
	records int // that the office had then
}

// Model returns the model, retraining it if it is an hour old or the number of records has changed by a twentieth.
// Secret records are left out, since all officers share the model.
func (d *Delays) Model(ctx context.Context, records Records, p *schema.Pack, calendar func() (*deadline.Calendar, error), now time.Time) (*lateness.Model, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	registers := slices.DeleteFunc(slices.Clone(p.Collections), func(c *schema.Collection) bool { return c.Place != "" || c.KPI == nil || c.KPI.Due == "" })
	total := 0
	for _, c := range registers {
		page, err := records.Search(ctx, engine.Query{Collection: c.ID, Limit: 1})
		if err != nil {
			return nil, err
		}
		total += page.Total
	}
	if d.model != nil && now.Sub(d.learned).Abs() < freshFor && 20*max(total-d.records, d.records-total) <= d.records {
		return d.model, nil
	}
	days, err := calendar()
	if err != nil {
		return nil, err
	}
	past := lateness.NewPast(days, now)
	for _, c := range registers {
		err := each(ctx, records, engine.Query{Collection: c.ID, SortField: c.KPI.Received, Desc: true}, learnedFrom, func(v *engine.View) {
			if !c.IsSecret(v.Values) {
				past.Add(c, v.Values)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	d.model, d.learned, d.records = lateness.Learn(past), now, total
	return d.model, nil
}
