package search

import (
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views"
)

// indexRare rows list the records that a rare figure counts in any period: its id, 0, and the sort key of its date.
const indexRare = 'r'

// rareFigures returns the counts that the pack marks as rare, by collection.
func rareFigures(p *schema.Pack) map[string][]*schema.Figure {
	all := map[string][]*schema.Figure{}
	for _, f := range p.Figures {
		if f.Rare && f.Counted != nil {
			all[f.Counted.ID] = append(all[f.Counted.ID], f)
		}
	}
	return all
}

// rareForm is everything that decides which rows some rare figures of a collection have.
func rareForm(c *schema.Collection, figures []*schema.Figure) []any {
	form := []any{views.Dates(c), c.Checks, c.StatusField, c.AssignedField, c.Work, c.Clock, c.Copies}
	for _, f := range c.Fields {
		form = append(form, views.FieldForm(f))
	}
	for _, f := range figures {
		form = append(form, f.ID, f.Clauses())
	}
	return form
}

func addRare(r *views.Record, figures []*schema.Figure, add func(kind byte, parts ...[]byte)) {
	var row *tally.Row
	for _, f := range figures {
		if row == nil {
			standing := schema.Standing{Values: r.Values, Flagged: len(r.Flags) > 0, Conflicted: len(r.Conflicts) > 0}
			row = f.Counted.Row(string(r.Scope), standing)
		}
		if f.Measure.Counts(row) {
			add(indexRare, []byte(f.ID), []byte{0}, f.Date.SortKey(r.Values[f.Date.Name]))
		}
	}
}

// Counted is like Between for a count's date. If the count is rare, it leaves out the records that it never counts.
func (x *Index) Counted(tx *store.Tx, count *schema.Figure, from, to any) ([]crdt.RecordID, error) {
	c := count.Counted.Collection
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	rows := s.band(indexRare, []byte(count.ID), []byte{0})
	if !slices.Contains(x.rare[c.ID], count) || s.current(rows.prefix) != nil {
		return x.Between(tx, c, count.Date, from, to)
	}
	if from == nil {
		rows = s.exact(indexRare, []byte(count.ID), []byte{0}, count.Date.SortKey(nil))
	} else {
		rows.narrow(count.Date.SortKey(from), after(count.Date.SortKey(to)))
	}
	found := look(rows)
	err = s.readOn(found, math.MaxInt32)
	return found.ids, err
}
