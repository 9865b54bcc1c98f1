package scores

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/facts"
)

// ScoreLine is a piece of work on a sheet.
type ScoreLine struct {
	ScoreEntry
	Counts     bool        `json:"counts" doc:"It is part of the score."`
	Kind       *node.Text  `json:"kind,omitempty" doc:"Absent for a statement, and if its record has left the month."`
	Title      string      `json:"title,omitempty" doc:"The record's number, or the statement."`
	Collection string      `json:"collection,omitempty"`
	Record     string      `json:"record,omitempty" doc:"Absent if the caller may not see it."`
	SelfSet    []node.Text `json:"self_set,omitempty" nullable:"false" doc:"Scored fields that she set herself."`

	Subject   string          `json:"subject,omitempty" doc:"What it is about; absent for a restricted record."`
	DayMS     int64           `json:"day_ms,omitempty" doc:"When she finished it, or else when it was received."`
	Handovers []ScoreHandover `json:"handovers,omitempty" nullable:"false"`
	Waited    bool            `json:"waited,omitempty" doc:"It is late, but her wait for approval isn't counted."`
}

// ScoreEvent is a step in a sheet's history.
type ScoreEvent struct {
	Kind    string `json:"kind" enum:"state,retract,submit,mark,split,confirm,reopen,object"`
	By      string `json:"by"`
	AtMS    int64  `json:"at_ms"`
	Line    string `json:"line,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Changes bool   `json:"changes,omitempty" doc:"A head has changed the sheet by it."`
}

// ScoreCriterion is a general criterion.
type ScoreCriterion struct {
	Code  string    `json:"code"`
	Label node.Text `json:"label"`
	Max   float64   `json:"max"`
}

// ScoreSheet is an officer's month or year. If it is locked, it has no score, its lines are the registers' work as it
// is now, and an encrypted step has only its kind and its time.
type ScoreSheet struct {
	ScoreRow
	Version   string           `json:"version" doc:"It changes with the sheet's steps and numbers."`
	May       []string         `json:"may" nullable:"false" doc:"The kinds of step that the caller may take now."`
	Basis     string           `json:"basis" doc:"Of the formula."`
	Fault     float64          `json:"fault" doc:"The percentage that a delay or a major error takes."`
	Catalogue string           `json:"catalogue" doc:"Its basis; empty if the month has none."`
	Products  []ScoreProduct   `json:"products" nullable:"false"`
	Criteria  []ScoreCriterion `json:"criteria" nullable:"false"`
	Own       ScoreAssessment  `json:"own" doc:"What she submitted last, or else full marks."`
	Decided   *ScoreAssessment `json:"decided,omitempty" doc:"What was confirmed."`
	Lines     []ScoreLine      `json:"lines" nullable:"false"`
	Later     []ScoreLine      `json:"later" nullable:"false" doc:"Lines that differ from the confirmed, as of now."`
	Events    []ScoreEvent     `json:"events" nullable:"false"`
	Unheard   []ScoreMachine   `json:"unheard" nullable:"false" doc:"Machines whose records may be missing."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

var errNoSheet = node.Errorf(node.Forbidden, "Chỉ công chức, cấp trên của người đó và lãnh đạo xem được phiếu này.",
	"only the officer, her heads and the leaders see this sheet")

// Sheet returns an officer's month or year.
func (o *Office) Sheet(ctx context.Context, caller route.Caller, path *SheetPath) (ScoreSheet, error) {
	r, officer, err := o.open(ctx, caller, path)
	if err != nil {
		return ScoreSheet{}, err
	}
	return o.sheetOf(ctx, caller, r, officer)
}

func (o *Office) preview(ctx context.Context, caller route.Caller, in *previewInput) (formula.Score, error) {
	r, officer, err := o.open(ctx, caller, &in.SheetPath)
	if err != nil {
		return formula.Score{}, err
	}
	return r.live(officer.ID, in.Body).Score, nil
}

// open reads a sheet's period, and refuses a caller who may not see the sheet.
func (o *Office) open(ctx context.Context, caller route.Caller, path *SheetPath) (*reading, Officer, error) {
	r, err := o.read(ctx, path.Period)
	if err != nil {
		return nil, Officer{}, err
	}
	officer, known := r.officer(path.Officer)
	if !known || !r.sees(caller.Officer.ID, officer.ID) {
		return nil, officer, errNoSheet
	}
	o.logRead(ctx, r, officer.ID)
	return r, officer, nil
}

// logRead puts an officer's sheets of the period into the access log, each under its first step.
func (o *Office) logRead(ctx context.Context, r *reading, officer string) {
	for id, st := range r.states {
		if id.officer == officer {
			o.LogRead(ctx, storedSteps.Name(), st.steps[0].record.ID)
		}
	}
}

func (o *Office) sheetOf(ctx context.Context, caller route.Caller, r *reading, officer Officer) (ScoreSheet, error) {
	sheet := ScoreSheet{
		ScoreRow: r.row(officer), May: r.allowed(caller.Officer.ID, officer.ID), Products: r.catalogue.Products,
		Criteria: []ScoreCriterion{}, Lines: []ScoreLine{}, Later: []ScoreLine{}, Events: []ScoreEvent{},
		Unheard: []ScoreMachine{},
	}
	colleagues, err := o.Colleagues()
	if err != nil {
		return sheet, err
	}
	for _, c := range roster.Unheard(colleagues, time.UnixMilli(r.span.To), o.Now()) {
		sheet.Unheard = append(sheet.Unheard, ScoreMachine(c))
	}
	if sheet.ShortSources, err = o.shortSources(r); err != nil {
		return sheet, err
	}
	st, shown := r.state(officer.ID), r.shown(officer.ID)
	if sheet.Locked {
		shown.Entries = r.work[officer.ID]
	}
	sheet.Version, sheet.Own = r.version(officer.ID), r.complete(officer.ID, st.own)
	sheet.Basis, sheet.Fault, sheet.Catalogue = shown.Basis, shown.Fault, shown.Catalogue
	for i, item := range r.pack.CodeLists["TieuChiChung"].Items {
		if i < len(shown.Maxima) {
			sheet.Criteria = append(sheet.Criteria, ScoreCriterion{item.Code, item.Label, shown.Maxima[i]})
		}
	}
	for _, e := range shown.Entries {
		sheet.Lines = append(sheet.Lines, r.line(ctx, caller, officer.ID, e))
	}
	if st.confirmation != nil && !sheet.Locked {
		sheet.Decided = st.confirmation.Assessment
		for _, e := range differences(shown.Entries, r.live(officer.ID, st.own).Entries) {
			sheet.Later = append(sheet.Later, r.line(ctx, caller, officer.ID, e))
		}
	}
	for _, s := range st.steps {
		if s.Kind == withdraw {
			s.Kind = reopen
		}
		by, _ := r.officer(s.By)
		sheet.Events = append(sheet.Events, ScoreEvent{
			s.Kind, cmp.Or(by.Name, s.By), s.record.MadeMS, s.Line, s.Reason, s.changes,
		})
	}
	return sheet, nil
}

// version identifies what a head looks at when she confirms.
func (r *reading) version(officer string) string {
	st := r.state(officer)
	live := r.live(officer, st.own)
	live.Entries = slices.DeleteFunc(live.Entries, func(e ScoreEntry) bool { return !e.counts() })
	encoded, _ := json.Marshal(live) // It has only texts and finite numbers.
	return fmt.Sprintf("%d-%.8x", len(st.steps), sha256.Sum256(encoded))
}

// differences returns the lines that count differently now than when they were kept. One that is gone is given as
// dropped.
func differences(kept, live []ScoreEntry) (changed []ScoreEntry) {
	before := map[string]ScoreEntry{}
	for _, e := range kept {
		before[e.Key] = e
	}
	for _, e := range live {
		old := before[e.Key]
		if delete(before, e.Key); old.counts() != e.counts() || e.counts() && old.item() != e.item() {
			changed = append(changed, e)
		}
	}
	for _, e := range kept {
		if _, gone := before[e.Key]; gone && e.counts() {
			e.Outcome = formula.Dropped
			changed = append(changed, e)
		}
	}
	return changed
}

// isOutdated reports whether the records no longer give a confirmed sheet's numbers.
func (r *reading) isOutdated(officer string) bool {
	st := r.state(officer)
	if st.kept() == nil {
		return false
	}
	decided := st.confirmation.assessment()
	if len(decided.Paper) == 0 && !st.confirmation.DropsPaper {
		decided.Paper = st.own.Paper // An earlier release confirms a year without seeing them.
	}
	live := r.live(officer, decided)
	return len(differences(st.kept().Entries, live.Entries)) > 0 || !reflect.DeepEqual(live.Months, st.kept().Months) ||
		!reflect.DeepEqual(live.Score.Total, st.kept().Score.Total)
}

func (r *reading) line(ctx context.Context, caller route.Caller, officer string, e ScoreEntry) ScoreLine {
	st := r.state(officer)
	line := ScoreLine{ScoreEntry: e, Counts: e.counts()}
	if i := slices.IndexFunc(st.steps, func(s step) bool { return e.Stated && s.key() == e.Key }); i >= 0 {
		line.Title = st.steps[i].Statement.Text
	}
	p, ok := r.pieces[e.Key]
	if !ok {
		return line
	}
	c, v := p.register, p.record
	line.Kind, line.SelfSet = &p.label, p.setBy(r.staff, officer)
	line.Handovers = r.handoversFrom(p, officer)
	isLate := p.FirstDue != 0 && facts.At(c, v.Values, r.span.To).Late
	line.Waited = isLate && e.Delays == 0 && p.Waits.Deadline(p.FirstDue, 0) > p.FirstDue
	if c.IsSecret(v.Values) || c.Working().Field != "" { // Only such records are kept from some officers.
		if _, err := caller.Records.Get(ctx, c.ID, v.ID); err != nil {
			return line
		}
	}
	line.Collection, line.Record, line.Title = c.ID, v.ID.String(), c.ShownCode(v.Values)
	line.Subject, line.DayMS = p.subject(r.staff), p.Holders[0].Since
	if e.NoReceipt {
		line.DayMS = 0
	}
	if c.ID == tasks.Name() && line.Subject != "" {
		line.Title = shorten(line.Title+" "+line.Subject, 100)
	}
	if e.Outcome == formula.Finished && p.Ended != 0 && p.Ended <= r.span.To {
		line.DayMS = p.Ended
	}
	return line
}
