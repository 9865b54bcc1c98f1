package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ReportTying is what the province's clerk needs to tie a template's lines to the registers.
type ReportTying struct {
	Lines     []ReportLine          `json:"lines" nullable:"false"`
	Registers []sources.TieRegister `json:"registers" nullable:"false"`
	Figures   []sources.TieChoice   `json:"figures" nullable:"false"`
	Kept      string                `json:"kept,omitempty" doc:"The earlier report whose choices were taken over."`
	From      string                `json:"from" doc:"The first day that the trial numbers count."`
	To        string                `json:"to"`
	Total     *ReportTrialTotal     `json:"total,omitempty"`

	Casualties []ReportText `json:"casualties,omitempty" doc:"Which cells a disaster's toll would count."`
}

// ReportLine is a table, a row, a column or a single cell, with what it counts.
type ReportLine struct {
	Tie    sources.Tie `json:"tie"`
	Axis   string      `json:"axis" enum:"table,row,column,cell"`
	Name   string      `json:"name"`
	Table  string      `json:"table,omitempty" doc:"The key of its table's line."`
	Shape  string      `json:"shape" enum:"fixed,hamlets,list" doc:"What its table's rows are."`
	Types  []string    `json:"types" nullable:"false" enum:"count,amount,rate,yesno,choice,text,moment"`
	Chosen bool        `json:"chosen" doc:"The tie is the clerk's, and not a proposal."`
	Waits  bool        `json:"waits" doc:"Cells could be filled once it is confirmed."`
	Counts *ReportText `json:"counts,omitempty" doc:"What it counts by itself."`
	Trial  string      `json:"trial,omitempty" doc:"That count in the trial commune's records."`
}

// ReportTie describes what a template's cell will count in the registers, given the clerk's choices for its lines.
type ReportTie struct {
	Lines    []string    `json:"lines" nullable:"false" doc:"The keys of its table, row and column, and its own."`
	Counts   *ReportText `json:"counts,omitempty" doc:"What it counts, or would once its lines are confirmed."`
	Trial    string      `json:"trial,omitempty" doc:"That count in the trial commune's records."`
	Obstacle *ReportText `json:"obstacle,omitempty" doc:"Why its lines don't fill it."`
}

// Try shows how a template is understood, with the title and period that it names, and fills the cells that the request
// ties to registers. They are counted in the records of its first commune, if it names one, or at an office in its own.
// The period is the request's, or else the template's, or else this month.
func (d *Desk) Try(ctx context.Context, o Order) (*ReportPage, error) {
	t, err := d.tie(ctx, o.Template, o.Marks, o.Ties)
	if err != nil {
		return nil, err
	}
	f := t.form
	trial, err := sources.NewTrial(f, d.Pack(), slices.Collect(maps.Values(t.ties)))
	if err != nil {
		return nil, err
	}
	out := &ReportTying{
		Figures: trial.Figures(), Kept: t.kept, Casualties: casualtyCells(f),
		From: cmp.Or(o.From, f.From, d.now().Format("2006-01")+"-01"),
		To:   cmp.Or(o.To, f.To, d.now().Format(time.DateOnly)),
	}
	if out.Registers, err = trial.Registers(); err != nil {
		return nil, err
	}
	if out.Total, err = d.trialTotal(t); err != nil {
		return nil, err
	}
	numbers := map[*sources.Source]*string{} // where each source's trial number goes
	describe := func(s *sources.Source, number *string) *ReportText {
		if s == nil {
			return nil
		}
		numbers[new(*s)] = number // a copy, since a line and its cell may have the same source
		return new(ReportText(trial.Describe(s)))
	}
	cells, onLine := map[form.Ref]*ReportInput{}, map[string][]*form.Input{}
	for _, in := range f.Inputs(nil) {
		c := newInput(in, "")
		c.Tie = &ReportTie{Lines: keysOf(in), Obstacle: (*ReportText)(trial.Obstacle(in.Ref))}
		if c.Tie.Counts = describe(trial.Of(in.Ref), &c.Tie.Trial); trial.Fills(in.Ref) {
			c.Origin, c.Counts = fromRegister, c.Tie.Counts
		}
		cells[in.Ref] = c
		for _, key := range c.Tie.Lines {
			onLine[key] = append(onLine[key], in)
		}
	}
	out.Lines = make([]ReportLine, len(t.lines))
	for i, l := range t.lines {
		out.Lines[i] = t.line(l, onLine[l.Key])
		out.Lines[i].Counts = describe(trial.OfLine(l), &out.Lines[i].Trial)
	}
	if len(o.Communes) > 0 && d.Scoped != nil && !d.Centre || d.SaveIn == nil {
		// While the search index is being built, the clerk can go on without the numbers.
		err := d.tryOut(ctx, trial, &report{from: out.From, to: out.To}, o.Communes, numbers)
		if err != nil && node.CodeOf(err) != node.Unavailable {
			return nil, err
		}
		tryShares(trial, f, cells, out.Lines)
	}
	return d.templatePage(f, cells, out)
}

func (d *Desk) templatePage(f *form.Form, cells map[form.Ref]*ReportInput, tying *ReportTying) (*ReportPage, error) {
	written := form.Values{}
	for _, in := range f.Inputs(nil) {
		written[in.Ref] = in.Preset
	}
	book, err := f.Fill("", d.now(), written)
	if err != nil {
		return nil, err
	}
	// A list of lost livestock or crops has the same words in its title.
	named := Report{Title: f.Title, From: f.From, To: f.To,
		Disaster: strings.Contains(form.Plain(f.Title), "thiet hai") && slices.ContainsFunc(topicsOf(f), topic.isCasualty)}
	page := newPage(named, book, cells)
	page.Tying, page.Doubts, page.Findings = tying, nil, nil
	if d.Centre {
		page.Withheld = withheldParts(f)
	}
	return page, nil
}

func keysOf(in *form.Input) []string {
	keys := []string{in.Key(form.WholeTable), in.Key(form.Row), in.Key(form.Column), in.Key(form.OneCell)}
	return slices.DeleteFunc(keys, func(key string) bool { return key == "" })
}

func (t *tying) line(l *form.Line, inputs []*form.Input) ReportLine {
	out := ReportLine{Tie: t.ties[l.Key], Axis: string(l.Axis), Name: l.Name(), Shape: "fixed", Types: []string{}}
	out.Table, out.Chosen = l.Inputs[0].Key(form.WholeTable), t.chosen[l.Key].Line != ""
	if l.Table.Grows() {
		out.Shape = map[form.Shape]string{form.Hamlets: "hamlets", form.List: "list"}[l.Table.Shape]
	}
	idle := (l.Axis == form.Row || l.Axis == form.Column) && t.ties[out.Table].Hand ||
		l.Axis == form.OneCell && l.Table != nil && !out.Tie.StandsAlone()
	for _, in := range inputs {
		if !slices.Contains(out.Types, string(in.Type)) {
			out.Types = append(out.Types, string(in.Type))
		}
		out.Waits = out.Waits || sources.Fillable(in) && !out.Tie.Confirmed && !idle
	}
	return out
}

// tryOut computes a preview's numbers from one commune's records. places maps each source to where its number goes.
func (d *Desk) tryOut(
	ctx context.Context, trial *sources.Trial, r *report, communes []crdt.Scope, places map[*sources.Source]*string,
) error {
	query, err := r.query()
	if err != nil {
		return errPeriod
	}
	records := sources.Records(d.Engine)
	if d.SaveIn != nil {
		query.Scopes, records = []string{string(communes[0])}, communeRecords{d, communes[0]}
	} else if d.Roll != nil && d.SeesPeople(ctx) && trial.CountsPeople() {
		if trial.Roll, err = d.Roll(); err != nil {
			return err
		}
	}
	begin, err := d.recordsBegin(r, query.Scopes)
	if err != nil {
		return err
	}
	trial.Unrecorded = begin > r.to
	d.useFigures(ctx, trial.Plan, query.Scopes)
	period := d.period(r, trial.Plan)
	numbers, err := trial.Numbers(records, period, slices.Collect(maps.Keys(places)))
	for s, place := range places {
		if *place = numbers[s]; s.Figure != nil && err == nil {
			*place, err = d.figure(ctx, query, s.Figure.ID)
		}
	}
	return err
}

// tryShares recomputes a preview's percentages from its other cells, as a commune would. It also copies each cell's
// number to the line that consists of that cell alone.
func tryShares(trial *sources.Trial, f *form.Form, cells map[form.Ref]*ReportInput, lines []ReportLine) {
	values, inputs, own := form.Values{}, f.Inputs(nil), map[string]*ReportTie{}
	for r, c := range cells {
		values[r] = c.Tie.Trial
	}
	for _, in := range inputs {
		tie := cells[in.Ref].Tie
		if share, ok := trial.Share(in, inputs, values); ok && share.Value != "" {
			tie.Trial, tie.Counts = share.Value, new(ReportText(share.Says))
		}
		own[in.Key(form.OneCell)] = tie
	}
	for i, l := range lines {
		if tie := own[l.Tie.Line]; tie != nil {
			lines[i].Trial, lines[i].Counts = tie.Trial, tie.Counts
		}
	}
}

// communeRecords are one commune's records at the province.
type communeRecords struct {
	desk  *Desk
	scope crdt.Scope
}

// trialRecords are a commune's records of one register, as they were when they were read.
type trialRecords struct {
	scope     crdt.Scope
	position  uint64
	goodUntil time.Time
	records   []engine.Placed
}

// trialPatience says how long a preview reuses outdated records: this many times as long as it took to read them. A
// province's records change all the time, and a large commune's take too long to read for each of the clerk's clicks.
const trialPatience = 30

func (c communeRecords) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	d, began := c.desk, c.desk.Now()
	last, _ := d.trials.Load(collection)
	read, _ := last.(trialRecords)
	position := d.Engine.Position()
	if read.scope != c.scope || read.position != position && !began.Before(read.goodUntil) {
		read = trialRecords{scope: c.scope, position: position}
		register, _ := d.Pack().Collection(collection)
		err := d.Scoped.EachInScope(register, c.scope, func(id crdt.RecordID, madeMS int64, v map[string]any) error {
			read.records = append(read.records, engine.Placed{ID: id, MadeMS: madeMS, Values: v})
			return nil
		})
		if err != nil {
			return err
		}
		read.goodUntil = began.Add(trialPatience * d.Now().Sub(began))
		d.trials.Store(collection, read)
	}
	for _, x := range read.records {
		if err := f(x.ID, x.MadeMS, x.Values); err != nil {
			return err
		}
	}
	return nil
}
