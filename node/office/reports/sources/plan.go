package sources

import (
	"slices"
	"time"

	days "github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Source is where a cell's value comes from: a figure, or the records of a register.
type Source struct {
	Figure *schema.Figure

	register *register
	stage    string
	timing   []string
	where    []condition
	sum      string  // the field that is added up; empty: records are counted
	books    books   // counted together with the register
	shows    string  // in a list: the field that the column shows
	date     string  // a field whose day is in the period
	shift    string  // previousPeriod or lastYear, to count another period than the report's
	whole    *Source // of a percentage: the records of which this source's are a share

	unit int64       // of a sum of money: how many đồng its cell counts as one; 0 for anything else
	cell *form.Input // that has this unit

	year, within, rest, named bool
	besideEarly               bool // what was early has a cell of its own
}

type condition struct {
	field    string
	codes    []string
	not      bool
	orStatus string // a status that says the same
}

// Plan says how each cell of a report template is filled automatically, by mapping the cells to their Sources.
type Plan struct {
	// CountUnused makes a register without any record count as 0. Otherwise its cells are left to the officer, who
	// may keep that register on paper.
	CountUnused bool
	// PeriodEnd is the end of a period that is counted only up to now. Earlier periods are measured by it.
	PeriodEnd time.Time
	// Unrecorded says that the period ended before the office's records began. Its cells are left to the officer.
	Unrecorded bool
	// Roll is what households and residents are counted in. Without it, their cells are left to the officer.
	Roll *households.Roll
	// Hits yields the office's records behind a figure. Without it, fees count as they were charged.
	Hits func(figure string, in days.Range, yield func(figures.Hit) bool) error

	form      *form.Form
	pack      *schema.Pack
	registers []*register
	figures   map[string]*schema.Figure // by their gist
	sources   map[form.Ref]*Source
	shares    []share
	unknown   map[form.Ref]lacking // of the last count

	// Only in a plan that follows ties:
	ties    map[string]Tie // by their lines' keys
	lines   []*form.Line
	reasons map[form.Ref]*node.Text // why a tied cell has no source
}

// Collections returns the main registers that a source counts. A nil source has none.
func (s *Source) Collections() (all []*schema.Collection) {
	switch {
	case s == nil:
	case s.Figure != nil:
		for _, count := range s.Figure.Counts() {
			all = append(all, count.Counted.Collection)
		}
	case s.register != nil:
		all = append(all, s.register.collection)
	}
	return all
}

// Of is a cell's source; nil if a person fills it in.
func (p *Plan) Of(r form.Ref) *Source {
	r.Extra = 0
	return p.sources[r]
}

// CountsPeople reports whether any cell needs [Plan.Roll].
func (p *Plan) CountsPeople() bool {
	for _, s := range p.sources {
		if s.CountsPeople() {
			return true
		}
	}
	return false
}

// Listed returns the registers whose fields some list shows, in no order.
func (p *Plan) Listed() (all []*schema.Collection) {
	for _, s := range p.sources {
		if s.shows != "" && !slices.Contains(all, s.register.collection) {
			all = append(all, s.register.collection)
		}
	}
	return all
}

func newPlan(f *form.Form, pack *schema.Pack, load func(*schema.Pack) ([]*register, []share, error)) (*Plan, error) {
	registers, shares, err := load(pack)
	if err != nil {
		return nil, err
	}
	p := &Plan{
		form: f, pack: pack, registers: registers, shares: shares,
		sources: map[form.Ref]*Source{}, figures: map[string]*schema.Figure{},
	}
	for _, figure := range pack.Figures {
		if figure.Unit != "points" { // a score is named like the count behind it
			p.figures[gist(figure.Label.VI)] = figure
		}
	}
	return p, nil
}

func (p *Plan) register(id string) *register {
	if i := slices.IndexFunc(p.registers, func(r *register) bool { return r.ID == id }); i >= 0 {
		return p.registers[i]
	}
	return nil
}
