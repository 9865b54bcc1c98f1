package search

import (
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// indexRare rows list the records that a rare figure counts in any period: its id, 0, and the sort key of its date.
// Any figure has such rows for the parts of a record, whose dates are in no field.
const indexRare = 'r'

// rareFigures returns the counts that the pack marks as rare, and those of parts of records, by collection.
func rareFigures(p *schema.Pack) map[string][]*schema.Figure {
	all := map[string][]*schema.Figure{}
	for _, f := range p.Figures {
		if f.Counted != nil && (f.Rare || f.Measure.Over != "") {
			all[f.Counted.ID] = append(all[f.Counted.ID], f)
		}
	}
	return all
}

// rareForm is everything that decides which rows some rare figures of a collection have.
func rareForm(c *schema.Collection, figures []*schema.Figure) []any {
	form := []any{views.Dates(c), c.Checks, c.StatusField, c.AssignedField, c.Work, c.Clock, c.Copies, c.Fee}
	form = append(form, views.ErasedForm)
	for _, f := range c.Fields {
		form = append(form, views.FieldForm(f))
	}
	for _, f := range figures {
		form = append(form, f.ID, f.Clauses(), f.Rare)
	}
	return append(form, facts.UnansweredForm(c)...)
}

func addRare(r *views.Record, figures []*schema.Figure, add func(kind byte, parts ...[]byte)) {
	var row *tally.Row
	for _, f := range figures {
		if row == nil {
			row = r.Row(f.Counted, nil)
		}
		if f.Rare && f.Measure.Counts(row) {
			add(indexRare, []byte(f.ID), []byte{0}, f.Date.SortKey(r.Values[f.Date.Name]))
		}
		for _, part := range row.Parts {
			if f.Measure.Counts(part) {
				add(indexRare, []byte(f.ID), []byte{0}, f.Date.SortKey(dateOf(f, part)))
			}
		}
	}
}

// dateOf returns the date by which a figure counts a row, as its date field would store it.
func dateOf(f *schema.Figure, row *tally.Row) any {
	switch date := f.Measure.Date(row.Values); {
	case date.State != formula.Known:
		return nil
	case f.Date.Type == schema.Date:
		return time.UnixMilli(int64(date.N)).In(f.Counted.Collection.Zone()).Format(time.DateOnly)
	default:
		return int64(date.N)
	}
}

// Counted is like Between for a count's date. If the count is rare, it leaves out the records that it never counts.
// A record that has parts may be listed more than once.
func (x *Index) Counted(tx *store.Tx, count *schema.Figure, from, to any) ([]crdt.RecordID, error) {
	c := count.Counted.Collection
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	rows := s.band(indexRare, []byte(count.ID), []byte{0})
	rebuilding := s.current(rows.prefix)
	if rebuilding != nil && count.Measure.Over == schema.OverPayments { // Reports add these up, and would miss refunds.
		return nil, rebuilding
	}
	if !slices.Contains(x.rare[c.ID], count) || rebuilding != nil {
		return x.Between(tx, c, count.Date, from, to)
	}
	if from == nil {
		rows = s.exact(indexRare, []byte(count.ID), []byte{0}, count.Date.SortKey(nil))
	} else {
		rows.narrow(count.Date.SortKey(from), after(count.Date.SortKey(to)))
	}
	found := look(rows)
	if err := s.readOn(found, math.MaxInt32); err != nil || count.Rare {
		return found.ids, err
	}
	whole, err := x.Between(tx, c, count.Date, from, to)
	return append(whole, found.ids...), err
}
