package figures

import (
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node/internal/base/facts"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views"
)

// Kept reads all records into a [kpi.Engine], with one group "SCOPE COLLECTION" for each pair, and returns its state.
// It returns the zero State if the store can't be read. Of reopened work it counts only the last ending.
//
// Deprecated: The view no longer keeps a kpi.Engine. Use [Figures.Answer], which reads no records.
func (f *Figures) Kept() kpi.State {
	f.mu.Lock()
	nowMS := max(f.table.Clock().NowMS, f.of.NowMS())
	f.mu.Unlock()
	monthly := kpi.New(f.calendar())
	monthly.Advance(kpi.At(nowMS))
	count := func(r *views.Record) error {
		if r.Shown() && r.Collection.KPI != nil {
			state := facts.Stored(r.Collection, r.Values)
			monthly.Apply(nil, &kpi.Fact{
				Group: string(r.Scope) + " " + r.Collection.ID, Received: instant(state.Received),
				Resolved: instant(state.Ended), Due: instant(state.FirstDue), Closed: r.Collection.Closed(r.Values),
			})
		}
		return nil
	}
	err := f.of.Store.View(func(tx *store.Tx) error { return f.eachCounted(tx, nil, count, func([]byte, error) {}) })
	if err != nil {
		return kpi.State{}
	}
	return monthly.State()
}
