package overview

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// About describes a figure for display: its label, its unit, whether high or low is better, and any maximum.
type About struct {
	ID     string    `json:"id" doc:"The figure's id."`
	Label  node.Text `json:"label" doc:"Its name for people."`
	Name   node.Text `json:"name" doc:"The label without the register."`
	Unit   string    `json:"unit" enum:"count,percent,points,days,minutes,dong,decimal" doc:"What its value is measured in."`
	Better string    `json:"better,omitempty" enum:"high,low" doc:"Whether a high or a low value is good. Absent: neither is."`
	Max    *float64  `json:"max" doc:"The highest possible value, or null if there is none."`
}

// AboutOf describes a figure.
func AboutOf(f *schema.Figure) About {
	label := node.Text{VI: cmp.Or(f.Heading.VI, f.Label.VI), EN: cmp.Or(f.Heading.EN, f.Label.EN)}
	return About{f.ID, label, f.Name, f.Unit, f.Better, f.Max}
}

// Card is a figure's value together with its previous value and its target.
type Card struct {
	About
	Now    Amount     `json:"now" doc:"Its value in the period."`
	Before Amount     `json:"before" doc:"Its value in the period before."`
	Target *float64   `json:"target" doc:"The value to reach, or null if there is none."`
	Band   string     `json:"band,omitempty" enum:"good,fair,poor" doc:"Its rating, if it has bands. good meets the target."`
	Trend  []*float64 `json:"trend" nullable:"false" doc:"Its value in each of the frame's periods, or null."`
	Usual  *Usual     `json:"usual,omitempty" doc:"Whether its value is unusual. Absent without a value, and for one key at a province."`

	Unknown []UnknownPart `json:"unknown,omitempty" doc:"Dossiers that lack a fact on which it depends."`
}

// Frame describes the periods and machines that a set of cards covers.
type Frame struct {
	Period  Period   `json:"period" doc:"The period that the figures are about."`
	Before  Period   `json:"before" doc:"The period before, shortened to as many days as have passed of this one."`
	Periods []Period `json:"periods" nullable:"false" doc:"Those of the graphs, ending with before and this one."`
	Reach   Reach    `json:"reach" doc:"Which machines or communes the figures cover, and what is missing."`
}

// trend is how many periods a graph has.
const trend = 7

func (d *Desk) frame(ctx context.Context, q figures.Query, ids ...string) (Frame, error) {
	f := Frame{Period: PeriodOf(q.Range), Before: PeriodOf(d.before(q.Range)), Reach: d.ReachOf(q, ids...)}
	for n := 1 - trend; n <= 0; n++ {
		f.Periods = append(f.Periods, PeriodOf(d.earlierPeriod(q.Range, -n)))
	}
	var err error
	if f.Reach.RecordsBegin, err = d.Figures.RecordsBegin(q); err != nil {
		return f, err
	}
	if slices.Contains(ids, "dossiers.online_share") {
		parts, err := d.unknownParts(ctx, q, []string{noChannel})
		if err != nil {
			return f, err
		}
		if len(parts) > 0 && !parts[0].AtLeast {
			f.Reach.NoChannel = parts[0].Count
		}
	}
	f.Reach.Undecided, err = d.CountUndecided(ctx, q, ids...)
	return f, err
}

// CountUndecided returns how many of the records that some figures count wait for a person's decision.
func (d *Desk) CountUndecided(ctx context.Context, q figures.Query, ids ...string) (int, error) {
	if d.Undecided == nil {
		return 0, nil
	}
	records, err := d.Undecided(ctx)
	if err != nil {
		return 0, err
	}
	counted, err := d.Figures.Among(q, records, ids...)
	return len(counted), err
}

// before returns the previous period, shortened to the days elapsed in r, so that a partial month isn't compared with a
// whole one.
func (d *Desk) before(r tally.Range) tally.Range { return d.earlierPeriod(r, 1) }

// earlierPeriod is like before, for the nth period before r. The 0th is r.
func (d *Desk) earlierPeriod(r tally.Range, n int) tally.Range {
	before := r.Shift(-n)
	if today := d.Clock.Today(); n > 0 && r.From <= today && today < r.To {
		before.To = min(before.To, before.From+today-r.From)
	}
	return before
}

// Values returns figures for a range. They are unknown where no machine was ever heard from, and before the records
// began.
func (d *Desk) Values(ctx context.Context, q figures.Query, r tally.Range, ids ...string) ([]formula.Value, error) {
	q.Range = r
	values, err := d.Figures.Values(ctx, q, ids...)
	if d.unknown(q) {
		clear(values)
	}
	return values, err
}

func (d *Desk) cards(ctx context.Context, q figures.Query, ids ...string) ([]Card, error) {
	cards := make([]Card, len(ids))
	for n := 1 - trend; n <= 0; n++ {
		period := d.earlierPeriod(q.Range, -n)
		values, err := d.Values(ctx, q, period, ids...)
		if err != nil {
			return nil, err
		}
		for i, v := range values {
			if f, _ := d.Pack.Figure(ids[i]); n < 0 && !d.mayCompare(f, q, period) {
				v = formula.Value{State: formula.Unknown}
			}
			cards[i].Before, cards[i].Now = cards[i].Now, AmountOf(v)
			cards[i].Trend = append(cards[i].Trend, cards[i].Now.Value)
		}
	}
	for i, id := range ids {
		f, _ := d.Pack.Figure(id)
		c := &cards[i]
		c.About, c.Target = AboutOf(f), d.target(f, q)
		if c.Now.Value != nil {
			c.Band = band(f, c.Target, *c.Now.Value)
		}
	}
	if err := d.addUnknown(ctx, q, cards); err != nil {
		return nil, err
	}
	return cards, d.addUsual(ctx, q, cards)
}

// Board is the view model of a set of figures.
type Board struct {
	Frame
	Sets       []Unit    `json:"sets" nullable:"false" doc:"All that the pack has."`
	Note       node.Text `json:"note" doc:"What a reader should know about these figures."`
	Source     string    `json:"source" doc:"The legal text or other source that it follows."`
	Confidence string    `json:"confidence" doc:"V: read in the primary text. S: from a secondary source. ?: looked for and not found."`
	Cards      []Card    `json:"cards" nullable:"false" doc:"The set's main figures."`
	Groups     []Group   `json:"groups" nullable:"false" doc:"Its further figures, under their headings."`
}

// Unit is a key with its display label, such as one value of a dimension.
type Unit struct {
	Key   string    `json:"key" doc:"The value by which requests name it."`
	Label node.Text `json:"label" doc:"Its name for people."`
}

// Group is a table of figures.
type Group struct {
	Label node.Text `json:"label" doc:"Its name for people."`
	Cards []Card    `json:"cards" nullable:"false" doc:"The figures under this heading."`
}

// Board returns the figures of a set.
func (d *Desk) Board(ctx context.Context, q figures.Query, id string) (b Board, err error) {
	i := slices.IndexFunc(d.Pack.FigureSets, func(s schema.FigureSet) bool { return s.ID == id })
	if i < 0 {
		return b, node.Errorf(node.NotFound, "Không có chỉ số hay bộ chỉ số %q.", "there is no figure or set of figures %q", id)
	}
	set := d.Pack.FigureSets[i]
	if id == "morning" {
		set.Figures = d.withFinishedShares(set.Figures)
	}
	b = Board{Note: set.Note, Source: set.Source, Confidence: string(set.Confidence), Groups: []Group{}}
	for _, s := range d.Pack.FigureSets {
		b.Sets = append(b.Sets, Unit{s.ID, s.Label})
	}
	cards, err := d.cards(ctx, q, set.All()...)
	if err != nil {
		return b, err
	}
	if b.Frame, err = d.frame(ctx, q, set.All()...); err != nil {
		return b, err
	}
	b.Cards, cards = cards[:len(set.Figures)], cards[len(set.Figures):]
	for _, g := range set.Groups {
		b.Groups, cards = append(b.Groups, Group{g.Label, cards[:len(g.Figures)]}), cards[len(g.Figures):]
	}
	return b, nil
}

// withFinishedShares appends the cards that the morning's set had in earlier releases, since programs may read them.
func (d *Desk) withFinishedShares(ids []string) []string {
	all := slices.Clone(ids)
	for _, id := range ids {
		if f, has := d.Pack.Figure(finishedShare(id)); has && !slices.Contains(all, f.ID) {
			all = append(all, f.ID)
		}
	}
	return all
}

// CommuneName returns the name in the national list, or else the code.
func CommuneName(code string) string {
	if c, ok := places.Member(code); ok {
		return c.Name
	}
	return code
}
