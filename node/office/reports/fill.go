package reports

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Where a cell's value comes from.
const (
	fromRegister = "register"
	fromLast     = "last"
	fromOfficer  = "typed"
	fromNowhere  = "empty"
)

// filling is an office's report with all its cells filled in, as it would be sent now.
type filling struct {
	*report
	counted
	form          *form.Form
	office        string
	editing       bool
	typed, values form.Values
	typedOver     form.Values // see draft.Over
	sent          *merged
	inputs        []*form.Input
	cells         map[form.Ref]*ReportInput
	shares        map[form.Ref]sources.Share // the cells that follow from other cells
	draftKey      string

	// Only a report for which the hamlets were asked has these.
	replies []Replies
	offered form.Values // what their answers give
	newRows form.Values // the names of the hamlets that a table lacked
	heard   form.Values // see draft

	// Only a disaster has these.
	list    listCount
	saw     map[form.Ref]typedBeside // see draft
	taken   form.Values              // see draft
	marks   map[form.Ref]mark        // of its numbers
	pending map[form.Ref]*mergedCell // its numbers once the draft is sent
}

type counted struct {
	basis        *basis
	plan         *sources.Plan
	found        map[form.Ref]sources.Found
	recordsBegin string // see Desk.recordsBegin
	seesPeople   bool
}

func (c counted) holds() bool { return c.basis.holds() }

func (w *filling) version() string {
	return downlink.Digest([]byte(w.values.Encode() + w.sent.seen() + w.changed()))
}

// fill gives each cell the first available of: the typed value, the count from the registers, the value sent before,
// the last period's number, and the template's text. A count of people is today's, so it comes after the value sent
// before, and last period's never stands in for it.
func (d *Desk) fill(ctx context.Context, r *report) (w *filling, err error) {
	w = &filling{report: r, office: d.Office, values: form.Values{}, cells: map[form.Ref]*ReportInput{}}
	earlier, err := d.earlier(ctx, r)
	if err != nil {
		return nil, err
	}
	if w.form, err = d.form(ctx, r); err != nil {
		return nil, err
	}
	if w.sent, err = d.merge(ctx, r, r.own()); err != nil {
		return nil, err
	}
	if err := d.loadDraft(w); err != nil {
		return nil, err
	}
	sent := w.sent.values
	known := maps.Clone(sent)
	maps.Copy(known, w.typed)
	if w.counted, err = d.count(ctx, r, w.form, known); err != nil {
		return nil, err
	}
	if err := d.addDamages(ctx, w, known); err != nil {
		return nil, err
	}
	for ref, f := range w.found {
		known[ref] = cmp.Or(known[ref], f.Value)
	}
	if err := d.addReplies(w, known); err != nil {
		return nil, err
	}
	var last form.Values
	if r.disaster {
		last = sent
	} else if earlier != nil {
		last = w.form.Carry(earlier, known)
	}
	w.inputs = w.form.InputsOf(d.Office, known)
	for _, in := range w.inputs {
		w.cells[in.Ref] = w.cell(in, sent[in.Ref], last[in.Ref])
		w.values[in.Ref] = w.cells[in.Ref].Value
	}
	if r.disaster {
		w.markNumbers()
	}
	w.fillShares(sent)
	return w, nil
}

// fillShares computes the percentage cells from the report's own numbers. sent has the values that were sent before.
func (w *filling) fillShares(sent form.Values) {
	w.shares = map[form.Ref]sources.Share{}
	own := slices.DeleteFunc(slices.Clone(w.inputs), func(in *form.Input) bool { return !in.Concerns(w.office) })
	for _, in := range own {
		if share, ok := w.plan.Share(in, own, w.values); ok {
			w.shares[in.Ref] = share
			w.cells[in.Ref] = w.cell(in, sent[in.Ref], "")
			w.values[in.Ref] = w.cells[in.Ref].Value
		}
	}
}

func (w *filling) cell(in *form.Input, sent, last string) *ReportInput {
	c := newInput(in, in.Preset)
	c.Last, c.Counted = last, w.found[in.Ref].Value
	if share, ok := w.shares[in.Ref]; ok {
		if c.Counted = share.Value; c.Counted != "" {
			c.Counts = new(ReportText(share.Says))
		}
	} else if c.Counted != "" && w.countsHouseholds() {
		c.Counts = &fromDamages
	} else if c.Counted != "" {
		c.Counts = new(ReportText(w.plan.Describe(w.plan.Of(in.Ref))))
	}
	ofPeople := w.plan.Of(in.Ref).CountsPeople()
	switch typed, is := w.typed[in.Ref]; {
	case is && (typed != c.Counted || typed == "" || w.countsHouseholds()):
		c.Value, c.Origin = typed, fromOfficer
	case !is && w.keepsSent(in.Ref) && sent != c.Counted:
		c.Value, c.Origin = sent, fromOfficer
	case c.Counted != "" && !w.countsHouseholds():
		c.Value, c.Origin = c.Counted, fromRegister
	case asOf(in):
	case len(w.own().answers) > 0 && !w.disaster:
		c.Value, c.Origin = sent, fromOfficer
	case last != "" && (!ofPeople || w.disaster): // A disaster's last is its own number.
		c.Value, c.Origin = last, fromLast
	case w.isEvent() && in.Cell() == kindCell:
		c.Value, c.Origin = w.kindName(), fromOfficer
	}
	if awaited := w.awaited(in.Ref); awaited != "" && (c.Value == in.Preset || c.Value == "" || c.Origin == fromLast) {
		c.Value, c.Origin = awaited, fromOfficer // An empty cell would count as 0.
	}
	value, fault := in.Clean(in.AsTyped(c.Value))
	if fault == nil && w.isEvent() {
		fault = impossibleCasualties(in, value)
	}
	if c.Value, c.Fault = value, (*ReportText)(fault); value == "" {
		c.Origin = fromNowhere
	}
	if ofPeople && c.Value == "" && c.Counted == "" {
		c.Counts = w.whyUncounted(in.Ref)
	}
	return c
}

// keepsSent reports whether a cell has a count of people that was sent, which today's replaces only if an officer asks.
// Each of a disaster's answers is about its own day.
func (w *filling) keepsSent(cell form.Ref) bool {
	return !w.disaster && w.plan.Of(cell).CountsPeople() && w.sent.values[cell] != ""
}

// whyUncounted says what a cell of people counts and why it has no number, or is nil if there is no reason to give.
func (w *filling) whyUncounted(cell form.Ref) *ReportText {
	why := w.found[cell].Lacks
	if !w.seesPeople {
		why = node.Textf("bạn không có quyền xem hộ dân", "you lack the right to see households")
	}
	if why.VI == "" {
		return nil
	}
	what := w.plan.Describe(w.plan.Of(cell))
	return &ReportText{VI: what.VI + ". Ô để trống vì " + why.VI + ".", EN: what.EN + ". It is empty, as " + why.EN + "."}
}

// earlier returns the office's filled-in workbook for the same report in the previous period, or nil if there is none.
func (d *Desk) earlier(ctx context.Context, r *report) (*form.Book, error) {
	if r.disaster || r.isOwn() {
		return nil, nil
	}
	all, err := d.predecessors(r, r.own().scope)
	best := r.predecessor(all, r.own().scope)
	if err != nil || best == nil {
		return nil, err
	}
	return cached(&d.kept, "earlier", fmt.Sprint(best.own().answers), func() (*form.Book, error) {
		return d.answeredBook(ctx, best, best.own())
	})
}

// predecessor returns the latest earlier report of the same series that a commune has answered, or nil.
func (r *report) predecessor(all []*report, commune crdt.Scope) (best *report) {
	order := func(a, b *report) int { return cmp.Or(cmp.Compare(a.to, b.to), cmp.Compare(a.askedMS, b.askedMS)) }
	for _, o := range all {
		answered := o.parts[commune] != nil && len(o.parts[commune].answers) > 0
		if o.series == r.series && answered && order(o, r) < 0 && (best == nil || order(o, best) > 0) {
			best = o
		}
	}
	return best
}

func (d *Desk) answeredBook(ctx context.Context, r *report, p *part) (*form.Book, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	m, err := d.merge(ctx, r, p)
	if err != nil {
		return nil, err
	}
	return f.Fill("", d.now(), m.values)
}

// count computes cells from the registers and the figures. known has the values so far, which name the rows of lists. A
// period that hasn't ended is counted up to now.
func (d *Desk) count(ctx context.Context, r *report, f *form.Form, known form.Values) (counted, error) {
	rows := form.Values{} // only these bear on what is counted
	for _, in := range f.Inputs(known) {
		if value, ok := known[in.Ref]; ok && in.Table.Grows() && in.Kind != form.Number {
			rows[in.Ref] = value
		}
	}
	begin, err := d.recordsBegin(r, nil)
	if err != nil {
		return counted{}, err
	}
	seesPeople := d.Roll != nil && d.SeesPeople(ctx)
	key := fmt.Sprintf("%q %v", []string{r.id, r.from, r.to, r.template, r.marks, r.ties, begin, rows.Encode()},
		[]any{r.disaster, seesPeople, d.Now().Truncate(10 * time.Minute).Unix()})
	c, err := cached(&d.kept, "count", key, func() (c counted, err error) {
		c.basis = &basis{desk: d, pack: d.Pack(), revisions: map[string]uint64{}}
		if c.plan, err = d.plan(r, f); err != nil {
			return c, err
		}
		c.plan.CountUnused, c.plan.Unrecorded = r.isPeriodic(), begin > r.to
		d.useFigures(ctx, c.plan, nil)
		c.basis.watchHits(c.plan)
		if c.seesPeople = seesPeople; seesPeople && c.plan.CountsPeople() {
			defer func() { c.plan.Roll = nil }() // The plan is kept for longer than the roll may be.
			if c.plan.Roll, err = c.basis.readRoll(); err != nil {
				return c, err
			}
		}
		if slices.ContainsFunc(f.Inputs(nil), func(in *form.Input) bool { return c.plan.Of(in.Ref) != nil }) {
			c.recordsBegin = begin
		}
		period := d.period(r, c.plan)
		if !period.Until.Equal(c.plan.PeriodEnd) {
			c.basis.fromMS, c.basis.untilMS = period.Until.UnixMilli()-1, math.MaxInt64
		}
		c.found, err = c.plan.Count(c.basis, period, d.Office, rows)
		return c, err
	})
	if err != nil {
		return c, err
	}
	c.found = maps.Clone(c.found) // The figures are always up to date, so they aren't kept.
	return c, d.addFigures(ctx, r, f, c)
}

// useFigures lets a plan read what was paid in some scopes, or with nil in all.
func (d *Desk) useFigures(ctx context.Context, plan *sources.Plan, scopes []string) {
	plan.Hits = func(figure string, in tally.Range, yield func(figures.Hit) bool) error {
		return d.Engine.Figures().Hits(ctx, figures.Query{Range: in, Scopes: scopes}, figure, yield)
	}
}

// recordsBegin returns the day on which the records begin, if they miss the start of a report's period. It returns ""
// while the figures are being counted again, which mustn't hold up a report.
func (d *Desk) recordsBegin(r *report, scopes []string) (string, error) {
	q, invalid := r.query()
	if invalid != nil || r.disaster { // It has no fixed period.
		return "", nil
	}
	q.Scopes = scopes
	day, err := d.Engine.Figures().RecordsBegin(q)
	if errors.Is(err, figures.ErrCounting) {
		return "", nil
	}
	return day, err
}

// period returns the time span that a report counts, up to now at most, and sets plan.PeriodEnd.
func (d *Desk) period(r *report, plan *sources.Plan) sources.Period {
	from, _ := time.ParseInLocation(time.DateOnly, r.from, d.Pack().Zone())
	to, _ := time.ParseInLocation(time.DateOnly, r.to, d.Pack().Zone())
	period := sources.Period{From: from, Until: to.AddDate(0, 0, 1)}
	if plan.PeriodEnd = period.Until; r.disaster || period.Until.After(d.now()) {
		period.Until = d.now().Add(time.Millisecond)
	}
	return period
}

func (r *report) query() (figures.Query, error) {
	days, err := tally.ParseRange(r.from + ".." + r.to)
	return figures.Query{Range: days}, err
}

func (d *Desk) addFigures(ctx context.Context, r *report, f *form.Form, c counted) error {
	for _, in := range f.Inputs(nil) {
		s := c.plan.Of(in.Ref)
		if s == nil || s.Figure == nil || !in.Concerns(d.Office) {
			continue
		}
		q, err := r.query()
		if err != nil {
			return err
		}
		value, err := d.figure(ctx, q, s.Figure.ID)
		if err != nil {
			return err
		}
		if value != "" {
			c.found[in.Ref] = sources.Found{Value: value}
		}
	}
	return nil
}

// figure returns a figure's value as a cell has it, or "" if it isn't known.
func (d *Desk) figure(ctx context.Context, q figures.Query, id string) (string, error) {
	values, err := d.Engine.Figures().Values(ctx, q, id)
	if err != nil || values[0].State != formula.Known {
		return "", err
	}
	return form.FormatNumber(math.Round(values[0].N*100) / 100), nil
}

// Row is one of the records that a report's cell counts.
type Row struct {
	Collection string
	ID         crdt.RecordID
}

func rowsOf(found sources.Found) (rows []Row) {
	for _, id := range found.Records {
		rows = append(rows, Row{found.Collection, id})
	}
	for _, book := range found.Books {
		for _, id := range book.Records {
			rows = append(rows, Row{book.Collection, id})
		}
	}
	return rows
}

// Rows returns the records that a cell currently counts, without checking who may see them.
func (d *Desk) Rows(ctx context.Context, id string, cell form.Ref) (rows []Row, err error) {
	err = d.edit(ctx, id, func(w *filling) error {
		if share, ok := w.shares[cell]; ok && share.Cells != nil {
			for _, part := range share.Cells {
				rows = append(rows, rowsOf(w.found[part])...)
			}
			return nil
		}
		found, ok := w.found[cell]
		if !ok && !w.plan.Of(cell).CountsPeople() {
			return node.Errorf(node.NotFound, "Ô này không lấy từ sổ.", "this cell doesn't come from a register")
		}
		rows = rowsOf(found)
		source := w.plan.Of(cell)
		if source == nil || source.Figure == nil {
			return nil
		}
		q, err := w.query()
		if err != nil {
			return err
		}
		return d.Engine.Figures().Rows(ctx, q, source.Figure.ID, func(x *views.Record) bool {
			rows = append(rows, Row{x.Collection.ID, x.ID})
			return true
		})
	})
	return rows, err
}

// Ending returns when a record's work ended, or nil. It ignores a reopening after a report's period.
func (d *Desk) Ending(id string, c *schema.Collection, values map[string]any) (*int64, error) {
	r, err := d.find(id)
	if err != nil {
		return nil, err
	}
	return facts.EndingBefore(c, values, d.period(r, &sources.Plan{}).Until.UnixMilli()), nil
}
