package figures

import (
	"context"

	"github.com/vungxa/vungxa/kpi/tally"
)

// Cell is the records of one scope that have one value of a query's dimension. Without a dimension, Key is empty.
type Cell struct{ Scope, Key string }

// KeepsSplits reports whether sums are kept by dimension. Otherwise each split reads the records.
func (f *Figures) KeepsSplits() bool { return f.splits() && !f.Summed() }

// Series returns each cell's sums in several ranges, which replace the query's and must ascend. The figure must be one
// that counts records. Cells whose sums are all zero are left out.
func (f *Figures) Series(ctx context.Context, q Query, id string, ranges []tally.Range) (map[Cell][]int64, error) {
	count, err := f.Find(id)
	if err != nil {
		return nil, err
	}
	series := map[Cell][]int64{}
	add := func(cell Cell, i int, n int64) {
		if n == 0 || !q.takes(cell.Key) {
			return
		}
		if series[cell] == nil {
			series[cell] = make([]int64, len(ranges))
		}
		series[cell][i] += n
	}
	if q.By == "" || f.splits() {
		return series, f.withTable(q, func(t *tally.Table, scopes []string) {
			for _, scope := range scopes {
				q.eachSum(t, count.Measure, scope, ranges, add)
			}
		})
	}
	for i, r := range ranges {
		q.Range = r
		err := f.each(ctx, q, count, func(hit Hit) bool {
			for key, amount := range hit.byKey {
				add(Cell{string(hit.Scope), key}, i, amount)
			}
			return true
		})
		if err != nil {
			return nil, err
		}
	}
	return series, nil
}

// eachSum calls add with the sum of each of a scope's cells in each range.
func (q Query) eachSum(t *tally.Table, m *tally.Measure, scope string, in []tally.Range, add func(Cell, int, int64)) {
	// A stock is the sum of all steps so far. Carrying it from range to range reads years of steps only once.
	steps, scopes, sum := *m, []string{scope}, int64(0)
	steps.Stock = false
	for i, r := range in {
		switch {
		case q.By != "":
			q.Range = r
			for key, n := range q.sumBy(t, m, scopes) {
				add(Cell{scope, key}, i, n)
			}
			continue
		case m.Stock && i > 0:
			sum += t.Sum(&steps, tally.Range{From: in[i-1].To + 1, To: r.To}, scopes)
		default:
			sum = t.Sum(m, r, scopes)
		}
		add(Cell{Scope: scope}, i, sum)
	}
}
