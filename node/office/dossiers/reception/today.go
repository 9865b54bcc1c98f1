package reception

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Figure is a counter on an officer's first page: a kind of pending work, and how many records it has.
type Figure struct {
	ID    string
	Count int
}

// readyFigure counts what is finished and waits to be handed over.
const readyFigure = "ready"

// OfficialFigure is the ID of the Figure for dossiers that were received here and aren't in the national portal yet.
const OfficialFigure = "official"

// Coming is the ID for open work that isn't due yet. The first page has no Figure for it.
const Coming = "coming"

// figure defines the records that a Figure counts: one of the engine's work lists, and a range of time.
type figure struct {
	id   string
	heap engine.Heap // 0: those that are ready to be handed over
	when func(now, midnight int64) (from, to int64)
}

func ever(int64, int64) (from, to int64) { return math.MinInt64, math.MaxInt64 }

var (
	dated   = figure{"", engine.HeapDue, ever}
	coming  = figure{Coming, engine.HeapDue, func(now, _ int64) (from, to int64) { return now, math.MaxInt64 }}
	figures = []figure{
		{"today", engine.HeapDue, func(now, midnight int64) (from, to int64) { return now, midnight }},
		{"overdue", engine.HeapDue, func(now, _ int64) (from, to int64) { return math.MinInt64, now }},
		{"papers", engine.HeapWaits, ever},
		{readyFigure, 0, ever},
		{OfficialFigure, engine.HeapOfficial, ever},
		{"mine", engine.HeapAssigned, ever},
	}
)

// Officer identifies the officer whose pending work is listed.
type Officer struct {
	ID, Name string
	Tags     []schema.Tag // unless nil, only records with one of them count
}

// Figures counts each kind of an officer's pending work. While an index is being rebuilt, some are omitted.
func (d *Desk) Figures(ctx context.Context, who Officer) (all []Figure, err error) {
	counter := slices.ContainsFunc(d.Pack().Collections, func(c *schema.Collection) bool { return c.Clock != nil })
	for _, f := range figures {
		if !counter && f.heap != engine.HeapDue && f.heap != engine.HeapAssigned {
			continue
		}
		page, err := d.work(ctx, who, f, 0)
		if node.CodeOf(err) == node.Unavailable {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Figure{f.id, page.Total})
	}
	return all, nil
}

// Work returns up to limit of the records that a Figure counts, and their total. Those that are marked as urgent come
// first, and then the earliest deadlines. An empty id selects all that have a due date.
func (d *Desk) Work(ctx context.Context, who Officer, id string, limit int) (engine.Page, error) {
	for _, f := range append([]figure{dated, coming}, figures...) {
		if f.id == id {
			return d.work(ctx, who, f, limit)
		}
	}
	return engine.Page{}, node.Errorf(node.NotFound, "Không có mục này.", "there is no such figure")
}

// work reads one kind of pending work from all registers in the menu.
func (d *Desk) work(ctx context.Context, who Officer, f figure, limit int) (engine.Page, error) {
	if f.id == readyFigure {
		return d.results(ctx, who, limit)
	}
	now := d.Now().In(d.Pack().Zone())
	midnight := time.Date(now.Year(), now.Month(), now.Day()+1, 0, 0, 0, 0, now.Location())
	w := engine.Work{Heap: f.heap, Whose: slices.Compact([]string{who.ID, who.Name}), Tags: who.Tags, Limit: limit}
	w.UrgentFirst = limit > 0
	w.From, w.To = f.when(now.UnixMilli(), midnight.UnixMilli())
	for _, c := range d.Pack().Collections {
		if c.KPI != nil && c.Place == "" {
			w.Collections = append(w.Collections, c.ID)
		}
	}
	return d.Engine.Work(ctx, w)
}

// IsReady reports whether a status means that the result is finished but not yet handed to the citizen.
func IsReady(c *schema.Collection, status string) bool {
	return c.Clock != nil && slices.Contains(c.KPI.Closed, status) &&
		slices.ContainsFunc(c.Moves, func(m *schema.Move) bool { return slices.Contains(m.From, status) })
}

// results returns the records that are ready to be handed over, the longest waiting first.
func (d *Desk) results(ctx context.Context, who Officer, limit int) (all engine.Page, err error) {
	for _, c := range d.Pack().Collections {
		if c.KPI == nil {
			continue
		}
		for _, status := range c.KPI.Closed {
			if !IsReady(c, status) {
				continue
			}
			page, err := d.firstOf(ctx, limit, engine.Query{
				Collection: c.ID, SortField: c.KPI.Resolved, Tags: who.Tags,
				Filters: []engine.Filter{{Field: c.StatusField, Op: engine.Equal, Value: status}},
			})
			if err != nil {
				return all, err
			}
			all.Items, all.Total = append(all.Items, page.Items...), all.Total+page.Total
		}
	}
	all.Items = all.Items[:min(limit, len(all.Items))]
	return all, nil
}

// firstOf reads pages of a search until it has at least limit records, or all.
func (d *Desk) firstOf(ctx context.Context, limit int, q engine.Query) (all engine.Page, _ error) {
	q.Limit = min(max(1, limit), engine.MaxPage)
	for {
		page, err := d.Engine.Search(ctx, q)
		all.Items, all.Total, q.Cursor = append(all.Items, page.Items...), page.Total, page.Next
		if err != nil || page.Next == "" || len(all.Items) >= limit {
			return all, err
		}
	}
}

// Next returns the most likely next step for a record, or nil if there is none. That is the first that the pack offers
// or, if the record has been late since an earlier day, an extension with an apology.
func (d *Desk) Next(v *engine.View) (*Step, error) {
	steps, err := d.Steps(v)
	// Who takes these depends on the office's staff, which package workflow knows.
	steps = slices.DeleteFunc(steps, func(s Step) bool { return s.Assigns || s.Optional || s.Requests != "" })
	return d.Likeliest(v, steps), err
}

// Likeliest is like [Desk.Next], but chooses among the given steps.
func (d *Desk) Likeliest(v *engine.View, steps []Step) *Step {
	if len(steps) == 0 {
		return nil
	}
	c, _ := d.Pack().Collection(v.Collection)
	now := d.Now().UnixMilli()
	if state := facts.Now(c, v.Values, now); c.Clock != nil && state.Overdue && d.days(*state.Due, now) > 0 {
		if i := slices.IndexFunc(steps, func(s Step) bool { return s.Clock == schema.ClockExtend }); i >= 0 {
			return &steps[i]
		}
	}
	return &steps[0]
}
