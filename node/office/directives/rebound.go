package directives

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/rebound"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Rebound reports whether the directed units lead the others by more than their own past explains. A positive gain is
// an improvement. That of a count or a sum is for one unit.
type Rebound struct {
	Verdict string  `json:"verdict" enum:"beyond,within,short,unknown" doc:"short: too little history."`
	Gain    float64 `json:"gain"`
	Usual   float64 `json:"usual" doc:"The gain that brings them back to their usual level."`
	Most    float64 `json:"most" doc:"The largest gain that needs no directive to explain it."`
	Back    bool    `json:"back,omitempty" doc:"They have merely returned to their usual level."`
}

// addRebounds judges each effect that this node has compared with other units.
func (b *Book) addRebounds(ctx context.Context, d *Directive, all []*Directive) error {
	if d.Early || !b.own(d) {
		return nil
	}
	after := d.after(b.Clock.Today())
	directed := b.Within(figures.Query{Range: after, By: d.By, Keys: d.keys}, d.communes())
	incomplete := func(scope string) bool { return b.lacksData(scope, after) }
	for _, e := range d.Effects {
		if e.Others == nil {
			continue
		}
		if e.Directed.Few || slices.ContainsFunc(directed.Scopes, incomplete) {
			e.Others.Rebound = &Rebound{Verdict: string(rebound.Unknown)}
			continue
		}
		figure, _ := b.Pack.Figure(e.Figure.ID) // Only known figures have an effect.
		others, _, err := b.others(ctx, d, directed, figure, alongside(d, all, figure.ID, after.To))
		if err != nil {
			return err
		}
		others.Scopes = slices.DeleteFunc(slices.Clone(others.Scopes), incomplete)
		if e.Others.Rebound, err = b.judge(ctx, d, figure, directed, others, e.Directed); err != nil {
			return err
		}
	}
	return nil
}

// lacksData reports whether a server may lack work that a unit did in some days. That work would look overdue, but only
// in the latest comparison and in no earlier one.
func (b *Book) lacksData(scope string, days tally.Range) bool {
	if b.SaveIn == nil {
		return false
	}
	reach := b.Reach(figures.Query{Range: days, Scopes: []string{scope}})
	sinceMS := reach.AsOfMS - weekend.Milliseconds()
	if reach.Cover != nil { // Some commune of a province is always out of touch.
		return reach.SilentSince(sinceMS)
	}
	hasGap := reach.Coverage != nil && len(reach.Coverage.Gaps) > 0
	return hasGap || reach.Unsent > 0 || reach.SilentSince(sinceMS)
}

// weekend is the longest time for which an office that syncs every working day is silent.
const weekend = 64 * time.Hour

// chance returns how far a figure moves by sampling noise. That of a mean isn't known, so only its past judges it.
func (c Comparison) chance(f *schema.Figure) float64 {
	switch before, after := c.Before.Value, c.After.Value; {
	case before == nil || after == nil:
	case f.Unit == "percent":
		return rebound.ShareChance(*before, *after, c.records)
	case f.Unit == "count":
		return rebound.CountChance(*before, *after) / float64(c.Units)
	}
	return 0
}

func (b *Book) judge(
	ctx context.Context, d *Directive, f *schema.Figure, q, others figures.Query, c Comparison,
) (*Rebound, error) {
	directed, rest, selected := q.Scopes, others.Scopes, &q.Scopes
	if d.By != "" {
		directed, rest, selected = q.Keys, others.Keys, &q.Keys
	}
	afterDays, ids := q.Range, append([]string{f.ID}, b.activity(f)...)
	q.Unsent, q.UnsentIn = 0, nil // No bounds are needed.
	var failed error
	r := rebound.Judge(directed, rest, c.chance(f), func(units []string, comparison int, after bool) (float64, bool) {
		back := tally.Day(comparison) * window
		*selected, q.Range = units, tally.Range{From: d.before().From - back, To: d.before().To - back}
		if after {
			q.Range = afterDays
		}
		values, err := b.Figures.Values(ctx, q, ids...)
		if failed = cmp.Or(failed, err); err != nil {
			return 0, false
		}
		active := slices.ContainsFunc(values, func(v formula.Value) bool { return v.State == formula.Known && v.N != 0 })
		return score(f, values[0].N, len(units)), active && values[0].State == formula.Known
	})
	return &Rebound{string(r.Verdict), r.Gain, r.Usual, r.Most, r.Back}, failed
}

// activity returns the IDs of all counts in a figure's registers. If all are zero, a unit wasn't using those registers
// yet, and its "none overdue" is no history.
func (b *Book) activity(f *schema.Figure) (ids []string) {
	counts := f.Counts()
	for _, other := range b.Pack.Figures {
		sameRegister := func(count *schema.Figure) bool { return count.Counted == other.Counted }
		if slices.Contains(counts, other) || isTotal(f) && slices.ContainsFunc(counts, sameRegister) {
			ids = append(ids, other.ID)
		}
	}
	return ids
}

// isTotal reports whether a figure grows with the number of units, unlike a share or a mean.
func isTotal(f *schema.Figure) bool { return f.Counted != nil || f.Unit == "count" }

// score turns the value of a group of units into one that is higher if it is better, whatever the group's size.
func score(f *schema.Figure, value float64, units int) float64 {
	if isTotal(f) {
		value /= float64(units)
	}
	if f.Better == "low" {
		return -value
	}
	return value
}
