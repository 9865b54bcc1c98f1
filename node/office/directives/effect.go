package directives

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// window is how many days are compared before and after: whole weeks, so that both sides have
// the same weekdays.
const window = 28

// few is the number of records below which a share or a mean is mostly chance.
const few = 20

// silence is how long a commune may be out of touch after a directive and still be compared. A silent commune seems to
// get nothing done, which would flatter any directive.
const silence = 7 * 24 * time.Hour

// Effect shows how one figure changed after a directive. It proves no cause, as units aren't chosen at random.
type Effect struct {
	Figure   overview.About `json:"figure"`
	Baseline *float64       `json:"baseline" doc:"As it was known when the directive was issued. Late entries may have changed before since."`
	Target   float64        `json:"target"`
	Directed Comparison     `json:"directed"`
	Others   *Comparison    `json:"others,omitempty" doc:"The units that had no directive on this figure. Absent: there are none, or they aren't known here."`
	Line     *Line          `json:"line,omitempty" doc:"Absent in a list of directives."`

	// Provinces is a pointer, so that an empty list is sent and an absent one is not.
	Provinces *[]ProvinceEffect `json:"provinces,omitempty" doc:"At the centre, and absent in a list of directives."`
}

// Comparison is a figure's value before and after a directive, for a group of units such as hamlets or communes.
type Comparison struct {
	Before overview.Amount `json:"before"`
	After  overview.Amount `json:"after"`
	Until  string          `json:"until" doc:"The last day that after covers."`
	Units  int             `json:"units"`
	Few    bool            `json:"few" doc:"One side rests on fewer than 20 records."`

	Rebound *Rebound `json:"rebound,omitempty" doc:"Only with the others, in one directive that isn't early."`

	records float64 // of the side that has fewer
}

func (d *Directive) before() tally.Range {
	return tally.Range{From: d.issued - window, To: d.issued - 1}
}

// end is the last day on which the directive's effect is measured.
func (d *Directive) end() tally.Day {
	return max(d.issued+window-1, min(d.deadline, cmp.Or(dayOf(d.Withdrawn), d.deadline)))
}

// after returns the days over which a directive's effect is measured: the latest whole window, or the first one while
// that is still running.
func (d *Directive) after(today tally.Day) tally.Range {
	last := max(d.issued+window-1, min(today-1, d.end()))
	return tally.Range{From: last - window + 1, To: last}
}

func (d *Directive) communes() (codes []string) {
	for _, c := range d.Copies {
		codes = append(codes, c.Commune)
	}
	return codes
}

// follow fills in d's progress and effects. all has every directive, so that other directed units aren't compared with.
func (b *Book) follow(ctx context.Context, d *Directive, all []*Directive) error {
	after := d.after(b.Clock.Today())
	q := b.Within(figures.Query{Range: after, By: d.By, Keys: d.keys}, d.communes())
	d.Before, d.After, d.Early = overview.PeriodOf(d.before()), overview.PeriodOf(after), after.To >= b.Clock.Today()
	var ids []string
	for _, aim := range d.aims {
		ids = append(ids, aim.Figure)
	}
	both := q
	both.Range.From = d.before().From
	d.Reach = b.ReachOf(both, ids...)
	slices.SortFunc(d.Copies, func(x, y Copy) int { return cmp.Compare(x.Commune, y.Commune) })
	if err := b.addProgress(ctx, d); err != nil {
		return err
	}
	for _, aim := range d.aims {
		f, known := b.Pack.Figure(aim.Figure)
		if !known { // only the issuer's pack defines it
			continue
		}
		for _, key := range d.keys[len(d.Units):] {
			d.Units = append(d.Units, b.UnitOf(f, d.By, key))
		}
		e, err := b.effect(ctx, d, q, f, alongside(d, all, f.ID, after.To))
		if err != nil {
			return err
		}
		if e.Target, e.Baseline = aim.Target, aim.Baseline; len(d.Copies) > 1 {
			e.Baseline = aim.Together
		}
		d.Effects = append(d.Effects, e)
	}
	if f := b.widestFigure(d.By); f != nil { // The units have no names yet if the directive has no figure.
		for _, key := range d.keys[len(d.Units):] {
			d.Units = append(d.Units, b.UnitOf(f, d.By, key))
		}
	}
	return nil
}

// addUndecided counts the directed units' records on either side of d that wait for a decision, such as duplicates.
func (b *Book) addUndecided(ctx context.Context, d *Directive) (err error) {
	var ids []string
	for _, e := range d.Effects {
		ids = append(ids, e.Figure.ID)
	}
	days := tally.Range{From: d.before().From, To: d.after(b.Clock.Today()).To}
	q := b.Within(figures.Query{Range: days, By: d.By, Keys: d.keys}, d.communes())
	d.Reach.Undecided, err = b.CountUndecided(ctx, q, ids...)
	return err
}

// widestFigure returns the figure that splits the most registers by a dimension, or nil if none does. It finds and
// names the units of a directive that has no figure of its own.
func (b *Book) widestFigure(by string) (widest *schema.Figure) {
	if by == "" {
		return nil
	}
	most := 0
	for _, f := range b.Pack.Figures {
		registers := map[*schema.Counted]bool{}
		for _, count := range f.Counts() {
			if _, splits := count.Counted.FieldFor(by); splits {
				registers[count.Counted] = true
			}
		}
		if len(registers) > most {
			widest, most = f, len(registers)
		}
	}
	return widest
}

// alongside returns the directives, d among them, that aimed at a figure during the days compared.
func alongside(d *Directive, all []*Directive, figure string, last tally.Day) []*Directive {
	return slices.DeleteFunc(slices.Clone(all), func(other *Directive) bool {
		aims := slices.ContainsFunc(other.aims, func(a keptAim) bool { return a.Figure == figure })
		held := other.Withdrawn != other.Issued && other.issued <= last && other.end() >= d.before().From
		return other != d && !(aims && held && other.Collection == d.Collection && other.By == d.By)
	})
}

func (b *Book) effect(ctx context.Context, d *Directive, q figures.Query, f *schema.Figure, alongside []*Directive) (e Effect, err error) {
	e.Figure = overview.AboutOf(f)
	if e.Directed, err = b.compare(ctx, d, q, f); err != nil {
		return e, err
	}
	if shared, ok := d.shared[f.ID]; ok && b.SaveIn == nil {
		e.Others = &shared
		return e, nil
	}
	others, found, err := b.others(ctx, d, q, f, alongside)
	if err != nil || !found {
		return e, err
	}
	compared, err := b.compare(ctx, d, others, f)
	e.Others = &compared
	return e, err
}

// others returns a query for the units that none of the alongside directives addressed, and whether there are any.
func (b *Book) others(ctx context.Context, d *Directive, q figures.Query, f *schema.Figure, alongside []*Directive) (_ figures.Query, found bool, err error) {
	if d.Collection == OfProvince {
		rest := slices.DeleteFunc(b.Communes(), func(code string) bool {
			reach := b.Reach(b.Within(q, []string{code}))
			return reach.SilentSince(reach.AsOfMS - silence.Milliseconds())
		})
		for _, other := range alongside {
			directed := other.communes()
			rest = slices.DeleteFunc(rest, func(code string) bool { return slices.Contains(directed, code) })
		}
		return b.Within(q, rest), len(rest) > 0, nil
	}
	both := q
	both.Range.From, q.Keys = d.before().From, nil
	units, err := b.Units(ctx, both, f)
	for _, unit := range units {
		if !slices.ContainsFunc(alongside, func(other *Directive) bool {
			return other.Copies[0].scope == d.Copies[0].scope && slices.ContainsFunc(other.keys, func(key string) bool {
				return key == unit.Key || d.By == "hamlet" && b.Pack.Successors.Hamlets.Successor(key) == unit.Key
			})
		}) {
			q.Keys = append(q.Keys, unit.Key)
		}
	}
	return q, len(q.Keys) > 0, err
}

// Units returns the values of the query's dimension that had any work in a figure's registers.
// A unit with nothing overdue is one too, although the figure itself has no record of it.
func (b *Book) Units(ctx context.Context, q figures.Query, f *schema.Figure) (units []overview.Unit, err error) {
	counts, seen := f.Counts(), map[string]bool{overview.NoKey: true}
	for _, other := range b.Pack.Figures {
		if !slices.ContainsFunc(counts, func(count *schema.Figure) bool { return count.Counted == other.Counted }) {
			continue
		}
		split, err := b.Split(ctx, q, other)
		if err != nil {
			return nil, err
		}
		for _, s := range split {
			if !seen[s.Key] {
				seen[s.Key], units = true, append(units, s.Unit)
			}
		}
	}
	return units, nil
}

func (b *Book) compare(ctx context.Context, d *Directive, q figures.Query, f *schema.Figure) (Comparison, error) {
	c := Comparison{Until: min(q.Range.To, b.Clock.Today()).String(), Units: cmp.Or(len(q.Keys), len(q.Scopes))}
	c.records = math.Inf(1)
	ids := []string{f.ID}
	for _, count := range f.Counts() {
		if count.Sum == "" {
			ids = append(ids, count.ID)
		}
	}
	for amount, r := range map[*overview.Amount]tally.Range{&c.Before: d.before(), &c.After: q.Range} {
		values, err := b.Values(ctx, q, r, ids...)
		if err != nil {
			return c, err
		}
		records := 0.0 // counts may overlap, so the largest stands for them
		for _, v := range values[1:] {
			records = max(records, v.N)
		}
		c.records = min(c.records, records)
		*amount, c.Few = overview.AmountOf(values[0]), c.Few || f.Unit != "count" && records < few
	}
	return c, nil
}
