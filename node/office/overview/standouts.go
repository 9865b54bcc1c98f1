package overview

import (
	"context"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// series returns a part's values in some periods, and leaves the other periods empty.
func (p past) series(part sums, periods []int) change.Series {
	s := change.Series{Points: make([]change.Point, len(p.periods))}
	for _, i := range periods {
		s.Points[i] = part.point(p.figure, p.ratio, i)
		s.Size += part.total(p.intake, i) / float64(len(periods))
	}
	return s
}

// evidence returns the result of [change.Standouts] for the parts with some keys.
func (p past) evidence(keys []string, series func(key string) change.Series) map[string]float64 {
	if p.underAWeek() {
		return nil
	}
	parts, evidence := make([]change.Series, len(keys)), map[string]float64{}
	for i, key := range keys {
		parts[i] = series(key)
	}
	for i, z := range change.Standouts(p.ratio.kind, parts) {
		evidence[keys[i]] = z
	}
	return evidence
}

// communeEvidence judges each complete commune by the periods since it began to keep records.
func (p past) communeEvidence() map[string]float64 {
	return p.evidence(p.complete(), func(code string) change.Series { return p.series(p.compared(code)) })
}

// severalHaveAPast reports whether several communes have enough periods to show that they moved alike.
func (p past) severalHaveAPast() bool {
	isNew := func(code string) bool { return len(p.periods)-p.firstComparable([]string{code}) < shortestPast }
	return len(slices.DeleteFunc(p.complete(), isNew)) > 1
}

// partEvidence judges each value of the query's dimension in the complete communes.
func (p past) partEvidence(ctx context.Context, periods []int) (map[string]float64, error) {
	if p.q.By == "" {
		return p.communeEvidence(), nil
	}
	apart := p.apart(p.figure)
	groups, err := p.grouped(ctx, p.counts, func(cell figures.Cell) string {
		if apart[p.communeOf(cell)] {
			return ""
		}
		return p.partOf(cell)
	})
	series := func(key string) change.Series { return p.series(groups[key], periods) }
	return p.evidence(slices.Sorted(maps.Keys(groups)), series), err
}

// nameStandout gives a breakdown its verdict, on the evidence of the complete communes alone.
func (h *history) nameStandout(ctx context.Context, b *Breakdown, f *schema.Figure) error {
	p, err := h.pastOf(ctx, f)
	if err != nil {
		return err
	}
	complete, last := p.complete(), len(h.periods)-1
	all, periods := p.compared(complete...)
	evidence, err := p.partEvidence(ctx, periods)
	if err != nil {
		return err
	}
	for i, part := range b.Parts {
		// A part that is unusual but has moved back since the period before doesn't explain this change.
		if z := evidence[part.Key]; part.Key != NoKey && z*p.ratio.scale*part.Change > 0 {
			b.standouts = append(b.standouts, standout{&b.Parts[i], b, math.Abs(z)})
		}
	}
	pair := change.Pair{Before: all.point(f, p.ratio, last-1), Now: all.point(f, p.ratio, last)}
	switch {
	case len(b.standouts) > 0:
		b.Verdict, b.Named = "named", strongestFirst(b)[0].Contribution
	case len(complete) == 0:
		b.Verdict = verdictIncomplete
	case len(periods) < shortestPast && !h.underAWeek():
		b.Verdict = string(change.Short)
	case h.underAWeek(), pair.Sparse(p.ratio.kind):
		grows := slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool { return !count.Measure.Stock })
		if b.Verdict = "few"; grows && h.q.Range.Days() <= 31 {
			b.Wider = new(PeriodOf(wider(h.q.Range)))
		}
	default:
		b.Verdict = "none"
	}
	return nil
}
