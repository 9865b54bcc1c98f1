package figures

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
)

// Cell is the records of one scope that have one value of a query's dimension. Without a dimension, Key is empty.
type Cell struct{ Scope, Key string }

// KeepsSplits reports whether sums are kept by every dimension, as they are at an office.
func (f *Figures) KeepsSplits() bool { return f.splits() && !f.Summed() }

// ReadsRecords reports whether a query's split can't be answered from the sums.
func (f *Figures) ReadsRecords(q Query) bool {
	return q.By != "" && q.By != "kind" && q.By != BySector && !f.splits()
}

// PooledSeries returns each cell's sums in several ranges, which replace the query's and must ascend. The figure must
// be one that counts records. Each scope that pools has is counted under the scope that it gives. Cells whose sums are
// all zero are left out.
func (f *Figures) PooledSeries(
	ctx context.Context, q Query, id string, ranges []tally.Range, pools map[string]string,
) (map[Cell][]int64, error) {
	count, err := f.Find(id)
	if err != nil {
		return nil, err
	}
	series := map[Cell][]int64{}
	sumsOf := func(cell Cell) []int64 {
		cell.Scope = cmp.Or(pools[cell.Scope], cell.Scope)
		sums := series[cell]
		if sums == nil {
			sums = make([]int64, len(ranges))
			series[cell] = sums
		}
		return sums
	}
	if !f.ReadsRecords(q) {
		return series, f.withTable(q, func(t *tally.Table, scopes []string) {
			q.eachCell(t, count.Measure, scopes, ranges, func(cell Cell, values []int64) {
				sums := sumsOf(cell)
				for i, n := range values {
					sums[i] += n
				}
			})
		})
	}
	for i, r := range ranges {
		q.Range = r
		err := f.each(ctx, q, count, func(hit Hit) bool {
			for key, amount := range hit.byKey {
				sumsOf(Cell{string(hit.Scope), key})[i] += amount
			}
			return true
		})
		if err != nil {
			return nil, err
		}
	}
	return series, nil
}

// eachCell calls add with the sums in some ranges that belong to each of a query's cells, unless they are all zero.
// A cell comes once for each key that the query regroups into it.
func (q Query) eachCell(t *tally.Table, m *tally.Measure, scopes []string, in []tally.Range, add func(Cell, []int64)) {
	for _, scope := range scopes {
		wanted := func(key string) bool { return len(q.Keys) == 0 || q.takes(q.group(scope, key)) }
		for key, values := range t.Split(m, in, scope, q.dimension(), wanted) {
			if slices.ContainsFunc(values, func(n int64) bool { return n != 0 }) {
				add(Cell{scope, q.group(scope, key)}, values)
			}
		}
	}
}
