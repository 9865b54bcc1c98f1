package overview

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"time"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// sums holds the counts behind a figure in each of several periods.
type sums map[*schema.Figure][]int64

func (s sums) add(count *schema.Figure, values []int64) {
	if s[count] == nil {
		s[count] = make([]int64, len(values))
	}
	for i, n := range values {
		s[count][i] += n
	}
}

func (s sums) total(of terms, period int) (sum float64) {
	for count, weight := range of {
		if values := s[count]; values != nil {
			sum += weight * count.Measure.Number(values[period])
		}
	}
	return sum
}

func (s sums) value(f *schema.Figure, period int) formula.Value {
	totals := map[string]int64{}
	for count, values := range s {
		totals[count.ID] = values[period]
	}
	return figures.FromTotals(f, []map[string]int64{totals})
}

func (s sums) point(f *schema.Figure, r ratio, period int) change.Point {
	switch {
	case r.cases != nil:
		return change.Point{Events: s.total(r.events, period), Cases: s.total(r.cases, period)}
	case r.events != nil:
		return change.Point{Events: s.total(r.events, period), Cases: 1}
	}
	if v := s.value(f, period); v.State == formula.Known {
		return change.Point{Events: v.N, Cases: 1}
	}
	return change.Point{}
}

// history reads a query's counts in its period and in those before it, each count only once.
type history struct {
	*Desk
	q          figures.Query
	periods    []tally.Range   // oldest first; the last is the query's
	incomplete map[string]bool // by the code of today's commune, or at the centre of the province
	stale      map[string]bool // those, and the communes whose data are too old for a stock
	read       map[*schema.Figure]map[figures.Cell][]int64
	splits     map[string]*history // see split
}

func (d *Desk) history(q figures.Query, earlier int) *history {
	h := &history{Desk: d, q: q, incomplete: d.incompleteUnits(q), read: map[*schema.Figure]map[figures.Cell][]int64{}}
	h.stale, h.splits = d.staleUnits(q), map[string]*history{}
	maps.Copy(h.stale, h.incomplete)
	for n := earlier; n >= 0; n-- {
		h.periods = append(h.periods, d.earlierPeriod(q.Range, n))
	}
	return h
}

// split returns the same history by a dimension. Figures that share a count then read it once.
func (h *history) split(by string) (*history, error) {
	if h.splits[by] == nil {
		q, err := h.splitBy(h.q, by)
		if err != nil {
			return nil, err
		}
		h.splits[by] = h.history(q, len(h.periods)-1)
	}
	return h.splits[by], nil
}

// apart returns the communes or provinces that mustn't be judged by a figure.
func (h *history) apart(f *schema.Figure) map[string]bool {
	units := h.incomplete
	if hasStock(f) {
		units = h.stale
	}
	if short := h.shortFor(f, h.q, h.q.Range); len(short) > 0 {
		units = maps.Clone(units)
		for _, code := range short {
			units[code] = true
		}
	}
	return units
}

// underAWeek reports whether so few days of the period have passed that they may all be days off.
func (h *history) underAWeek() bool { return min(h.q.Range.To, h.Clock.Today())-h.q.Range.From+1 < 7 }

// grouped adds up counts under the name that group gives to each cell. It leaves out a cell whose name is empty.
func (h *history) grouped(
	ctx context.Context, counts []*schema.Figure, group func(figures.Cell) string,
) (groups map[string]sums, err error) {
	groups = map[string]sums{}
	for _, count := range counts {
		if h.read[count] == nil {
			if h.read[count], err = h.Figures.PooledSeries(ctx, h.q, count.ID, h.periods, h.pools()); err != nil {
				return nil, err
			}
		}
		for cell, values := range h.read[count] {
			name := group(cell)
			if name == "" {
				continue
			}
			if groups[name] == nil {
				groups[name] = sums{}
			}
			groups[name].add(count, values)
		}
	}
	return groups, nil
}

// isSplit reports whether the history is that of every value of a dimension.
func (h *history) isSplit() bool { return h.q.By != "" && len(h.q.Keys) == 0 }

// pools lets one complete commune stand for all of them in a split, which only has to tell them from the others.
// A province would otherwise have a cell for each procedure of each commune.
func (h *history) pools() map[string]string {
	if !h.isSplit() {
		return nil
	}
	pools, first := map[string]string{}, ""
	for _, code := range h.Communes() {
		scope := scopePrefix + code
		if today := h.communeOf(figures.Cell{Scope: scope}); !h.stale[today] && !h.shortUnits(h.q.Range)[today] {
			first = cmp.Or(first, scope)
			pools[scope] = first
		}
	}
	return pools
}

// communeOf returns the code of today's commune that a cell belongs to, or at the centre that of its province.
func (d *Desk) communeOf(cell figures.Cell) string {
	return d.Pack.Successors.Communes.Successor(strings.TrimPrefix(cell.Scope, scopePrefix))
}

// isServer reports whether the figures are those of a province or the centre.
func (d *Desk) isServer() bool { return d.Contacts != nil || !d.Figures.KeepsSplits() }

// incompleteUnits returns the communes or provinces that mustn't be judged. Work that was finished on a silent machine
// looks overdue from here.
func (d *Desk) incompleteUnits(q figures.Query) map[string]bool {
	const silence = 7 * 24 * time.Hour
	units, reach := map[string]bool{}, d.Reach(q)
	mark := func(code string, incomplete bool) {
		if incomplete {
			units[d.Pack.Successors.Communes.Successor(code)] = true
		}
	}
	since := min(reach.AsOfMS, d.Clock.NowMS-silence.Milliseconds())
	switch {
	case d.Figures.Summed():
		for _, m := range d.machinesOf(q) {
			mark(m.Commune, Reach{AsOfMS: reach.AsOfMS, Cover: new(orZero(m.Cover))}.incomplete())
		}
	case reach.Coverage != nil:
		for _, gap := range reach.Coverage.Gaps {
			mark(gap.Code, true)
		}
	default:
		for _, m := range reach.Missing {
			mark(m.Commune, orZero(m.Unsent) > 0 || max(orZero(m.HeardMS), m.CompleteMS) < since)
		}
	}
	return units
}
