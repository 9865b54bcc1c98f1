package overview

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Breakdown splits a figure's change since the period before into parts that add up to it.
type Breakdown struct {
	By      string         `json:"by" enum:"sector,kind,hamlet,department,officer,commune" doc:"What the parts are. At the centre, commune stands for province."`
	Total   float64        `json:"total" doc:"The whole change, in the figure's unit."`
	Parts   []Contribution `json:"parts" nullable:"false" doc:"The largest contribution first."`
	Verdict string         `json:"verdict" enum:"named,none,few,short,incomplete,untested" doc:"Whether a part stands out. few, short, incomplete: there are too few cases, periods or data to tell. untested: officers, sums and averages are never named."`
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

const (
	byCommune      = "commune"
	longestQuarter = 92 // days
)

// wider returns a range with the two before it.
func wider(r tally.Range) tally.Range { return tally.Range{From: r.Shift(-2).From, To: r.To} }

// splitBy returns a query by another dimension, for only some of its values if any are given.
func (d *Desk) splitBy(q figures.Query, by string, keys ...string) (figures.Query, error) {
	q.By, q.Keys, q.Regroup = by, keys, nil
	return d.groupSectors(d.groupSuccessors(q))
}

// locate splits a change by the query's dimension. Without one, a server splits by commune, and an office by the
// dimension in which a part stands out most. It returns nil if the change can't be split.
func (d *Desk) locate(ctx context.Context, q figures.Query, f *schema.Figure) (*Breakdown, error) {
	before := figures.Query{Range: d.before(q.Range), Scopes: q.Scopes, Lacking: q.Lacking}
	isUnknown := func(q figures.Query) (bool, error) {
		values, err := d.Figures.Values(ctx, q, f.ID)
		return err == nil && values[0].State == formula.Unknown, err
	}
	if unknown, err := isUnknown(before); unknown || err != nil || !d.mayCompare(f, q, before.Range) {
		return nil, err
	}
	earlier := pastPeriods
	if q.Keys = nil; q.Scopes == nil && d.Figures.ReadsRecords(q) {
		earlier = shortestPast // This split reads the records of a whole province.
		if q.Range.Days() > longestQuarter {
			earlier = 1
		}
	}
	all, err := d.history(q, earlier).breakdowns(ctx, f)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if b := all[0]; b.By == byCommune {
		for i := range b.Parts {
			part := &b.Parts[i]
			d.nameCommune(&part.Unit)
			members := d.Pack.Successors.Communes.Members(part.Key)
			if unknown, err := isUnknown(d.Within(before, members)); err != nil {
				return nil, err
			} else if unknown || isListed(f) && d.shortUnits(before.Range)[part.Key] {
				part.Before = AmountOf(formula.Value{State: formula.Unknown})
			}
		}
	}
	if parts := strongestFirst(all...); len(parts) > 0 {
		return parts[0].in, nil
	}
	return all[0], nil
}

// breakdowns returns the splits that locate chooses from.
func (h *history) breakdowns(ctx context.Context, f *schema.Figure) (all []*Breakdown, err error) {
	if h.q.By != "" || h.isServer() && h.q.Scopes == nil {
		b, err := h.breakdown(ctx, f)
		if b == nil {
			return nil, err
		}
		return []*Breakdown{b}, err
	}
	if !h.Figures.KeepsSplits() {
		return nil, nil
	}
	for _, by := range []string{figures.BySector, "kind", byHamlet, "department"} {
		if !slices.Contains(Dimensions(f), by) && (by != figures.BySector || !hasSectors(f)) {
			continue
		}
		split, err := h.split(by)
		if err != nil {
			return nil, err
		}
		b, err := split.breakdown(ctx, f)
		if b == nil || err != nil {
			return nil, err
		}
		all = append(all, b)
	}
	return all, nil
}

func (h *history) breakdown(ctx context.Context, f *schema.Figure) (*Breakdown, error) {
	d, q, r, last := h.Desk, h.q, ratioOf(f), len(h.periods)-1
	if r.events == nil || q.Range.From > d.Clock.Today() || d.unknown(q) {
		return nil, nil
	}
	groups, err := h.grouped(ctx, f.Counts(), h.partOf)
	keys, pairs := pairsOf(groups, f, r, last)
	all := change.Total(r.kind, pairs)
	if err != nil || len(keys) == 0 || all.Before.Cases <= 0 || all.Now.Cases <= 0 {
		return nil, err
	}
	b := &Breakdown{By: cmp.Or(q.By, byCommune), Total: r.scale * all.Contribution(all), Verdict: "untested"}
	apart := h.apart(f)
	for i, key := range keys {
		b.Parts = append(b.Parts, Contribution{
			Unit: d.partName(f, b.By, key), Change: r.scale * pairs[i].Contribution(all),
			Before: AmountOf(groups[key].value(f, last-1)), Now: AmountOf(groups[key].value(f, last)),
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
	if q.By == "officer" || !r.kind.Counted() || !d.canJudge(f) || last < shortestPast {
		return b, nil
	}
	return b, h.nameStandout(ctx, b, f)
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

// pairsOf returns the groups that count anything in a period or in the one before it.
func pairsOf(groups map[string]sums, f *schema.Figure, r ratio, period int) (keys []string, pairs []change.Pair) {
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		group := groups[key]
		for _, values := range group {
			if values[period-1] != 0 || values[period] != 0 {
				keys = append(keys, key)
				pairs = append(pairs, change.Pair{Before: group.point(f, r, period-1), Now: group.point(f, r, period)})
				break
			}
		}
	}
	return keys, pairs
}
