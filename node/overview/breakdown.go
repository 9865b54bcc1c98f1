package overview

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
)

// Breakdown splits a figure's change since the period before into parts that add up to it.
type Breakdown struct {
	By      string         `json:"by" enum:"sector,kind,hamlet,department,officer,commune" doc:"What the parts are. At the centre, commune stands for province."`
	Total   float64        `json:"total" doc:"The whole change, in the figure's unit."`
	Parts   []Contribution `json:"parts" nullable:"false" doc:"The largest contribution first."`
	Verdict string         `json:"verdict" enum:"named,none,few,incomplete,untested" doc:"Whether a part stands out. few, incomplete: there are too few cases or data to tell. untested: officers, sums and averages are never named."`
	Named   *Contribution  `json:"named,omitempty" doc:"The part that stands out."`
	Wider   *Period        `json:"wider,omitempty" doc:"With few cases, a longer period to try."`

	standouts []standout
}

// standout is a part for whose change there is strong evidence.
type standout struct {
	*Contribution
	in *Breakdown
	z  float64
}

// strongestFirst returns the parts that stand out in any of some breakdowns.
func strongestFirst(all ...*Breakdown) (parts []standout) {
	for _, b := range all {
		parts = append(parts, b.standouts...)
	}
	slices.SortStableFunc(parts, func(a, b standout) int { return cmp.Compare(b.z, a.z) })
	return parts
}

// Contribution is one part of a change.
type Contribution struct {
	Unit
	Before     Amount  `json:"before" doc:"The part's own value in the period before."`
	Now        Amount  `json:"now" doc:"Its own value in the period."`
	Change     float64 `json:"change" doc:"How much of the whole change falls to it."`
	Incomplete bool    `json:"incomplete,omitempty" doc:"It is a commune or a province whose data are incomplete."`
}

const byCommune = "commune"

// wider returns a range with the two before it.
func wider(r tally.Range) tally.Range { return tally.Range{From: r.Shift(-2).From, To: r.To} }

// splitBy returns a query by another dimension, for only some of its values if any are given.
func (d *Desk) splitBy(q figures.Query, by string, keys ...string) (figures.Query, error) {
	q.By, q.Keys, q.Regroup = by, keys, nil
	return d.groupSectors(d.groupHamlets(q))
}

// locate splits a change by the query's dimension. Without one, a server splits by commune, and an office by the
// dimension in which a part stands out most. It returns nil if the change can't be split.
func (d *Desk) locate(ctx context.Context, q figures.Query, f *schema.Figure) (*Breakdown, error) {
	all, err := d.breakdowns(ctx, q, f)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if b := all[0]; b.By == byCommune {
		for i := range b.Parts {
			d.nameCommune(&b.Parts[i].Unit)
		}
	}
	if parts := strongestFirst(all...); len(parts) > 0 {
		return parts[0].in, nil
	}
	return all[0], nil
}

// breakdowns returns the splits that locate chooses from.
func (d *Desk) breakdowns(ctx context.Context, q figures.Query, f *schema.Figure) (all []*Breakdown, err error) {
	if q.Keys = nil; q.By != "" || d.isServer() && q.Scopes == nil {
		b, err := d.breakdown(ctx, q, f)
		if b == nil {
			return nil, err
		}
		return []*Breakdown{b}, err
	}
	if !d.Figures.KeepsSplits() {
		return nil, nil
	}
	for _, by := range []string{figures.BySector, "kind", byHamlet, "department"} {
		if !slices.Contains(Dimensions(f), by) && (by != figures.BySector || !hasSectors(f)) {
			continue
		}
		if q, err = d.splitBy(q, by); err != nil {
			return nil, err
		}
		b, err := d.breakdown(ctx, q, f)
		if b == nil || err != nil {
			return nil, err
		}
		all = append(all, b)
	}
	return all, nil
}

func (d *Desk) breakdown(ctx context.Context, q figures.Query, f *schema.Figure) (*Breakdown, error) {
	h, r := d.history(q, 1), ratioOf(f)
	if r.events == nil || q.Range.From > d.Clock.Today() || d.unknown(q) {
		return nil, nil
	}
	groups, err := h.grouped(ctx, f.Counts(), h.partOf)
	keys, pairs := pairsOf(groups, f, r)
	all := change.Total(r.kind, pairs)
	if err != nil || len(keys) == 0 || all.Before.Cases <= 0 || all.Now.Cases <= 0 {
		return nil, err
	}
	b := &Breakdown{By: cmp.Or(q.By, byCommune), Total: r.scale * all.Contribution(all), Verdict: "untested"}
	apart := h.apart(f)
	for i, key := range keys {
		b.Parts = append(b.Parts, Contribution{
			Unit: d.partName(f, b.By, key), Change: r.scale * pairs[i].Contribution(all),
			Before: AmountOf(groups[key].value(f, 0)), Now: AmountOf(groups[key].value(f, 1)),
			Incomplete: b.By == byCommune && apart[key],
		})
	}
	for i := range b.Parts {
		if p := &b.Parts[i]; p.Incomplete || b.By != byCommune && q.Unsent > 0 {
			p.Before.Low, p.Before.High, p.Now.Low, p.Now.High = nil, nil, nil, nil
		}
	}
	slices.SortStableFunc(b.Parts, func(x, y Contribution) int {
		return cmp.Compare(math.Abs(y.Change), math.Abs(x.Change))
	})
	if q.By == "officer" || !r.kind.Counted() || !d.canJudge(f) {
		return b, nil
	}
	return b, h.nameStandout(ctx, b, f, r)
}

func (h *history) partOf(cell figures.Cell) string {
	if h.q.By == "" {
		return h.communeOf(cell)
	}
	return cmp.Or(cell.Key, NoKey)
}

func (d *Desk) partName(f *schema.Figure, by, key string) Unit {
	if by == byCommune {
		return Unit{Key: key} // See nameCommune.
	}
	if key == NoKey {
		key = ""
	}
	return d.UnitOf(f, by, key)
}

// nameCommune gives a commune its label. Looking that up costs more than judging it, so only those shown get one.
func (d *Desk) nameCommune(u *Unit) {
	name := SuccessorName(d.Pack, u.Key)
	u.Label = node.Text{VI: name, EN: name}
}

func pairsOf(groups map[string]sums, f *schema.Figure, r ratio) (keys []string, pairs []change.Pair) {
	keys = slices.Sorted(maps.Keys(groups))
	for _, key := range keys {
		pairs = append(pairs, change.Pair{Before: groups[key].point(f, r, 0), Now: groups[key].point(f, r, 1)})
	}
	return keys, pairs
}

// nameStandout gives a breakdown its verdict, on the evidence of the complete communes alone.
func (h *history) nameStandout(ctx context.Context, b *Breakdown, f *schema.Figure, r ratio) error {
	apart := h.apart(f)
	groups, err := h.grouped(ctx, f.Counts(), func(cell figures.Cell) string {
		if apart[h.communeOf(cell)] {
			return ""
		}
		return h.partOf(cell)
	})
	var communes past
	if err == nil && b.By == byCommune {
		communes, err = h.history(h.q, pastPeriods).pastOf(ctx, f)
	}
	if err != nil {
		return err
	}
	keys, pairs := pairsOf(groups, f, r)
	for i, z := range change.Evidence(r.kind, pairs) {
		if h.underAWeek() {
			break
		}
		// Communes move by more than chance all the time, so one must be unusual by its own past too.
		if z == 0 || keys[i] == NoKey || b.By == byCommune && communes.judge(keys[i]).Direction == 0 {
			continue
		}
		part := &b.Parts[slices.IndexFunc(b.Parts, func(c Contribution) bool { return c.Key == keys[i] })]
		b.standouts = append(b.standouts, standout{part, b, math.Abs(z)})
	}
	switch {
	case len(b.standouts) > 0:
		b.Verdict, b.Named = "named", strongestFirst(b)[0].Contribution
	case len(keys) == 0:
		b.Verdict = verdictIncomplete
	case h.underAWeek(), change.Total(r.kind, pairs).Sparse(r.kind):
		grows := slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool { return !count.Measure.Stock })
		if b.Verdict = "few"; grows && h.q.Range.Days() <= 31 {
			b.Wider = new(PeriodOf(wider(h.q.Range)))
		}
	default:
		b.Verdict = "none"
	}
	return nil
}
