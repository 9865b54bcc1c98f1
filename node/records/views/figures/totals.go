package figures

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Totals returns the counts that some figures are made of, by ID, for a query's period and scopes. Unlike shares and
// averages, those of several provinces can be added up. Counts that a province has defined are left out. It returns nil
// for a period of which nothing is known.
func (f *Figures) Totals(ctx context.Context, q Query, of []*schema.Figure) (map[string]int64, error) {
	own := make([]*schema.Figure, len(of))
	for i, figure := range of { // The table knows only the measures of the pack that it was opened with.
		var err error
		if own[i], err = f.Find(figure.ID); err != nil {
			return nil, err
		}
	}
	s, err := f.sum(ctx, Query{Range: q.Range, Scopes: q.Scopes}, own)
	if err != nil || !s.known {
		return nil, err
	}
	totals := map[string]int64{}
	for _, count := range counts(f.of.Pack) {
		if n := s.of[count][""]; n != 0 {
			totals[count.ID] = n
		}
	}
	return totals, nil
}

// FromTotals computes a figure from several results of [Figures.Totals] together. If all are nil, it is unknown.
func FromTotals(figure *schema.Figure, totals []map[string]int64) formula.Value {
	known := slices.ContainsFunc(totals, func(one map[string]int64) bool { return one != nil })
	s := &sums{known: known, of: map[*schema.Figure]map[string]int64{}}
	for _, count := range figure.Counts() {
		s.of[count] = map[string]int64{}
		for _, one := range totals {
			s.of[count][""] += one[count.ID]
		}
	}
	return s.value(figure, s.takes, map[*schema.Figure]formula.Value{})
}
