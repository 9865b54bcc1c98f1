package overview

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Office is one commune's row in a comparison of communes.
type Office struct {
	Code   string   `json:"code" doc:"The commune's code."`
	Name   string   `json:"name" doc:"The commune's name."`
	Values []Amount `json:"values" nullable:"false" doc:"In the order in which the figures were asked for."`
	Reach  Reach    `json:"reach" doc:"Which of its machines the figures cover."`

	Standings []Standing `json:"standings" nullable:"false" doc:"How each of the values compares, in their order."`
}

// Standing describes whether a commune's value may be ranked, and how it is rated. All communes are rated against the
// same target, so that none gains by lowering its own.
type Standing struct {
	Cases *int   `json:"cases,omitempty" doc:"How many records a share or an average rests on."`
	Apart string `json:"apart,omitempty" enum:"incomplete,no_value,few" doc:"Why it isn't ranked. few: under 20 cases."`
	Band  string `json:"band,omitempty" enum:"good,fair,poor" doc:"Its rating against the common target, if ranked."`

	OwnTarget *float64 `json:"own_target,omitempty" doc:"The commune's own target, if it isn't the common one."`
}

// Offices returns some figures for each of today's communes.
func (d *Desk) Offices(ctx context.Context, r tally.Range, ids []string) (offices []Office, err error) {
	return d.OfficesWithin(ctx, figures.Query{Range: r}, ids)
}

// OfficesWithin is like [Desk.Offices], and counts only the records that have the query's keys.
func (d *Desk) OfficesWithin(ctx context.Context, all figures.Query, ids []string) (offices []Office, err error) {
	needed := slices.Clone(ids)
	var counts []*schema.Figure
	criteria := make([]criterion, len(ids))
	for i, id := range ids {
		c := &criteria[i]
		if c.figure, err = d.Figures.Find(id); err != nil {
			return nil, err
		}
		if c.denominators, err = denominators(c.figure); err != nil {
			return nil, err
		}
		for _, count := range c.figure.Counts() {
			if !slices.Contains(counts, count) {
				counts, needed = append(counts, count), append(needed, count.ID)
			}
		}
		c.target = d.target(c.figure, all)
	}
	var keyed keyedCounts
	if all.By != "" && len(all.Keys) > 0 {
		if keyed, err = d.countKeyed(ctx, all, counts); err != nil {
			return nil, err
		}
	}
	stale := d.staleUnits(figures.Query{Range: all.Range})
	for _, code := range d.successors() {
		q := d.Within(figures.Query{Range: all.Range}, d.Pack.Successors.Communes.Members(code))
		values, err := d.Values(ctx, q, q.Range, needed...)
		if err != nil {
			return nil, err
		}
		for i, id := range needed {
			if f, ok := d.Pack.Figure(id); ok && keyed != nil && values[i].State != formula.Unknown {
				values[i] = keyed.value(f, code, q.Unsent)
			}
		}
		office := Office{Code: code, Name: SuccessorName(d.Pack, code), Reach: d.ReachOf(q, ids...)}
		for i, c := range criteria {
			incomplete := office.Reach.incomplete() || stale[code] && hasStock(c.figure) ||
				isListed(c.figure) && d.shortUnits(q.Range)[code]
			standing := c.judge(values[i], countCases(c.denominators, needed, values), incomplete)
			if own := d.target(c.figure, q); c.target == nil || orZero(own) != *c.target {
				standing.OwnTarget = own
			}
			office.Values = append(office.Values, AmountOf(values[i]))
			office.Standings = append(office.Standings, standing)
		}
		offices = append(offices, office)
	}
	return offices, nil
}

// criterion is a figure by which communes are compared.
type criterion struct {
	figure       *schema.Figure
	denominators []terms
	target       *float64
}

func (c criterion) judge(value formula.Value, cases *int, incomplete bool) Standing {
	s := Standing{Cases: cases}
	switch {
	case incomplete:
		s.Apart = "incomplete"
	case value.State != formula.Known:
		s.Apart = "no_value"
	case cases != nil && *cases < MinCases:
		s.Apart = "few"
	default:
		s.Band = band(c.figure, c.target, value.N)
	}
	return s
}

// incomplete reports whether too much of one commune's or one province's data is missing to judge it.
func (r Reach) incomplete() bool {
	switch c := r.Cover; {
	case r.Coverage != nil:
		return len(r.Coverage.Gaps) > 0
	case c != nil:
		const maxAge = 24 * time.Hour
		return c.Heard == 0 || c.Differs || r.AsOfMS-c.AsOfMS > maxAge.Milliseconds() ||
			!Covered(c.Heard-c.Behind, max(c.Joined, c.Heard))
	}
	return r.Unheard() || r.Unsent > 0
}

// band rates a value by the figure's bands. Where there is a target, a value is good exactly if it meets that.
func band(f *schema.Figure, target *float64, value float64) string {
	switch rated := f.Band(value); {
	case rated == "" || target == nil:
		return rated
	case f.Better == "high" && value >= *target, f.Better == "low" && value <= *target:
		return "good"
	case rated == "poor":
		return rated
	}
	return "fair"
}
