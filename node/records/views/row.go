package views

import (
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Row returns what the record gives to a pack's figures, with a part for each round of work and for each day on which
// money moved. Of a deleted record only the money counts. delayedBy is as in [facts.Row].
func (r *Record) Row(counted *schema.Counted, delayedBy func(*schema.Collection, map[string]any) string) *tally.Row {
	standing := schema.Standing{
		Values: r.Values, Flagged: len(r.Flags) > 0, Conflicted: len(r.Conflicts) > 0, Erased: r.Erased,
	}
	row := facts.Row(counted, string(r.Scope), standing, delayedBy)
	if !r.Shown() {
		row.Kind = schema.OverPayments
	}
	for _, values := range r.Paid.Split(r.Collection, r.Values) {
		standing.Values = values
		part := counted.Row(row.Scope, standing)
		part.Kind = schema.OverPayments
		row.Parts = append(row.Parts, part)
	}
	return row
}
