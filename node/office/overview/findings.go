package overview

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Findings are the unusual changes with which a leader's first page opens.
type Findings struct {
	Period     Period    `json:"period" doc:"This month or, in its first ten days, the last 30 days."`
	Findings   []Finding `json:"findings" nullable:"false" doc:"At most three: changes for the worse first, then by the records affected."`
	More       int       `json:"more" doc:"How many further findings there are."`
	Judged     int       `json:"judged" doc:"How many figures were compared with their past, counting each commune's."`
	Unjudged   int       `json:"unjudged" doc:"How many had too few cases or too short a history."`
	Incomplete int       `json:"incomplete" doc:"Communes, or at the centre provinces, that were left out for incomplete data."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

// Finding is a figure that lies far outside its usual range.
type Finding struct {
	Card       Card          `json:"card" doc:"The figure, with its usual range."`
	Period     Period        `json:"period" doc:"Three months, if one has too few cases."`
	Worse      bool          `json:"worse" doc:"It is a change for the worse."`
	By         string        `json:"by,omitempty" enum:"sector,kind,hamlet,department,commune" doc:"What only or part is."`
	Only       *Unit         `json:"only,omitempty" doc:"The part that the card is about. Absent: the whole."`
	Part       *Contribution `json:"part,omitempty" doc:"The part that stands out in a change of the whole."`
	Procedures []string      `json:"procedures,omitempty" doc:"Those of the sector, to which a directive can go."`

	figure *schema.Figure
	q      figures.Query
	usual  *Usual
	alike  bool // it is a commune that has moved no further than the others
}

const mostFindings = 3

// FindingsPeriod returns the period of a leader's first page: this month or, in its first days, the last 30 days.
func FindingsPeriod(today tally.Day) tally.Range { return recent(today) }

// Findings searches the figures of a leader's first page for unusual changes. It reads no counted record.
func (d *Desk) Findings(ctx context.Context) (Findings, error) {
	q := d.Within(figures.Query{Range: FindingsPeriod(d.Clock.Today())}, nil)
	month := d.history(q, pastPeriods)
	out := Findings{Period: PeriodOf(q.Range), Findings: []Finding{}}
	q.Range = wider(q.Range)
	quarter := d.history(q, pastPeriods)
	var all []Finding
	var ids []string
	for _, f := range d.watched() {
		ids = append(ids, f.ID)
		some, err := d.candidates(ctx, f, month, quarter)
		if err != nil {
			return out, err
		}
		all = append(all, some...)
		out.Incomplete = max(out.Incomplete, len(month.apart(f)))
	}
	out.ShortSources = d.ReachOf(month.q, ids...).ShortSources
	for _, c := range all {
		if c.usual.Low != nil {
			out.Judged++
		} else {
			out.Unjudged++
		}
	}
	all = distinct(slices.DeleteFunc(all, func(c Finding) bool {
		return c.alike || !c.usual.judgement.Notable(out.Judged)
	}))
	out.More = max(0, len(all)-mostFindings)
	for _, found := range all[:len(all)-out.More] {
		if err := d.describe(ctx, &found); err != nil {
			return out, err
		}
		out.Findings = append(out.Findings, found)
	}
	return out, nil
}

// watched returns those of a leader's main figures that are counts or shares, and can get better or worse.
func (d *Desk) watched() (all []*schema.Figure) {
	name := "morning"
	if d.isServer() {
		name = "province"
	}
	for _, id := range d.expand([]string{name}) {
		f, ok := d.Pack.Figure(id)
		if !ok || f.Better == "" {
			continue
		}
		if ratioOf(f).kind.Counted() && d.canJudge(f) {
			all = append(all, f)
		}
	}
	return all
}

// candidates judges a figure as a whole, and at a server in each complete commune too.
func (d *Desk) candidates(ctx context.Context, f *schema.Figure, month, quarter *history) ([]Finding, error) {
	short, err := month.pastOf(ctx, f)
	if err != nil {
		return nil, err
	}
	long, err := quarter.pastOf(ctx, f)
	if err != nil {
		return nil, err
	}
	candidate := func(judge func(past) *Usual) (Finding, *history) {
		if u := judge(short); u.judgement.Verdict != change.Few {
			return Finding{figure: f, q: short.q, usual: u}, month
		}
		return Finding{figure: f, q: long.q, usual: judge(long)}, quarter
	}
	whole, h := candidate(past.whole)
	if err := h.narrow(ctx, &whole); err != nil || !d.isServer() || len(short.units) < 2 {
		return []Finding{whole}, err
	}
	all := []Finding{whole}
	evidence := map[*history]map[string]float64{month: short.communeEvidence(), quarter: long.communeEvidence()}
	hasPeers := short.severalHaveAPast()
	for _, code := range short.complete() {
		c, h := candidate(func(p past) *Usual { return p.judge(code) })
		c.By, c.Only, c.alike = byCommune, &Unit{Key: code}, hasPeers && evidence[h][code] == 0
		all = append(all, c)
	}
	return all, nil
}

// narrow adds the part that stands out to a finding. If the whole hides a part's change, the part takes its place.
func (h *history) narrow(ctx context.Context, c *Finding) error {
	all, err := h.breakdowns(ctx, c.figure)
	if err != nil {
		return err
	}
	for _, s := range strongestFirst(all...) {
		notable := c.usual.judgement.Notable(1)
		if notable && c.By == "" && s.Change*float64(c.usual.Direction) > 0 {
			c.By, c.Part = s.in.By, s.Contribution
		}
		if notable && c.isWorse() || s.in.By == byCommune { // Each commune is a candidate anyway.
			continue
		}
		q, err := h.splitBy(c.q, s.in.By, s.Key)
		if err != nil {
			return err
		}
		p, err := h.history(q, pastPeriods).pastOf(ctx, c.figure)
		if err != nil {
			return err
		}
		part := Finding{By: s.in.By, Only: &s.Unit, figure: c.figure, q: q, usual: p.whole()}
		if part.usual.judgement.Notable(len(s.in.Parts)) && (part.isWorse() || !notable) {
			*c = part
		}
	}
	return nil
}

func (f Finding) isWorse() bool { return f.usual.Direction > 0 == (f.figure.Better == "low") }

// place returns the key of the part in which the change arose, if one is known.
func (f Finding) place() string { return cmp.Or(orZero(f.Only).Key, orZero(f.Part).Key) }

// distinct sorts findings by importance, and drops those that repeat another's place, direction and records.
func distinct(all []Finding) (kept []Finding) {
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Compare(math.Abs(b.usual.judgement.Excess), math.Abs(a.usual.judgement.Excess))
	})
	for _, worse := range []bool{true, false} {
		for _, f := range all {
			counts := f.figure.Counts()
			shared := func(count *schema.Figure) bool { return slices.Contains(counts, count) }
			repeats := func(k Finding) bool {
				return k.Worse == worse && k.place() == f.place() && slices.ContainsFunc(k.figure.Counts(), shared)
			}
			if f.Worse = f.isWorse(); f.Worse == worse && !slices.ContainsFunc(kept, repeats) {
				kept = append(kept, f)
			}
		}
	}
	return kept
}

// describe gives a finding its card, and what a directive needs.
func (d *Desk) describe(ctx context.Context, f *Finding) error {
	if f.Only != nil && f.By == byCommune {
		f.q = d.Within(f.q, d.Pack.Successors.Communes.Members(f.Only.Key))
		d.nameCommune(f.Only)
	} else if f.By == byCommune {
		d.nameCommune(&f.Part.Unit)
	}
	cards, err := d.cards(ctx, f.q, f.figure.ID)
	if err != nil {
		return err
	}
	f.Card, f.Period = cards[0], PeriodOf(f.q.Range)
	if f.Card.Usual = f.usual; f.By == figures.BySector {
		f.Procedures, err = d.proceduresIn(ctx, f.q, f.figure, f.place())
	}
	return err
}
