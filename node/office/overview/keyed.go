package overview

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// keyedCounts holds, by count and commune, what the records with a query's keys add up to. A province may have to
// read records for that, so it counts once for all communes.
type keyedCounts map[*schema.Figure]map[string]float64

func (d *Desk) countKeyed(ctx context.Context, all figures.Query, counts []*schema.Figure) (keyedCounts, error) {
	q := all
	q.Keys, q.Regroup = nil, func(scope, key string) string {
		if all.Regroup != nil {
			key = all.Regroup(scope, key)
		}
		if !slices.Contains(all.Keys, key) {
			return ""
		}
		return d.Pack.Successors.Communes.Successor(strings.TrimPrefix(scope, scopePrefix))
	}
	keyed := keyedCounts{}
	for _, count := range counts {
		parts, err := d.Figures.Split(ctx, q, count.ID)
		if err != nil {
			return nil, err
		}
		keyed[count] = map[string]float64{}
		for _, part := range parts {
			keyed[count][part.Key] = part.Value.N
		}
	}
	return keyed, nil
}

// value computes a figure for one commune. It has no bounds while any of the commune's saves are unsent.
func (k keyedCounts) value(f *schema.Figure, commune string, unsent int) formula.Value {
	switch {
	case f.Counted != nil && unsent > 0:
		return formula.Unbounded(k[f][commune])
	case f.Counted != nil:
		return formula.Exactly(k[f][commune])
	}
	inputs := make([]formula.Value, len(f.Inputs))
	for i, input := range f.Inputs {
		inputs[i] = k.value(input, commune, unsent)
	}
	return f.Formula(inputs)
}
