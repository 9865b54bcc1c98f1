package scores

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
)

// The kinds of step, as in the pack's list BuocDanhGia.
const (
	stateWork = "state"
	retract   = "retract"
	submit    = "submit"
	mark      = "mark"
	split     = "split"
	confirm   = "confirm"
	reopen    = "reopen"
	object    = "object"

	// withdraw is how reopening is stored if its author had seen no confirmation, so that it never undoes one.
	withdraw = "withdraw"
)

// The statuses of a sheet.
const (
	open      = "open"
	submitted = "submitted"
	confirmed = "confirmed"
)

// ScoreStatement is work that the registers don't hold, in the officer's own words.
type ScoreStatement struct {
	Text      string `json:"text" maxLength:"300"`
	Product   string `json:"product" maxLength:"64"`
	Quantity  int64  `json:"quantity" minimum:"1" maximum:"9999"`
	Undone    bool   `json:"undone,omitempty"`
	Late      bool   `json:"late,omitempty"`
	Unplanned bool   `json:"unplanned,omitempty"`
}

// ScoreMark is what a head has found about one piece of work.
type ScoreMark struct {
	Errors        int  `json:"errors,omitempty" minimum:"0" maximum:"4" doc:"How often it had a major error."`
	ErrorsExcused bool `json:"errors_excused,omitempty" doc:"They had an outside cause."`
	DelaysExcused bool `json:"delays_excused,omitempty"`
	Omitted       bool `json:"omitted,omitempty" doc:"It doesn't count for this officer."`

	HandoverRefused bool `json:"handover_refused,omitempty" doc:"It had no good reason: the work is unfinished or late."`
}

// ScoreOnPaper is a month that was scored outside the program.
type ScoreOnPaper struct {
	Month int     `json:"month" minimum:"1" maximum:"12"`
	Total float64 `json:"total" minimum:"0" maximum:"100"`
}

func (p ScoreOnPaper) isValid() bool {
	return p.Month >= 1 && p.Month <= 12 && p.Total >= 0 && p.Total <= 100
}

// ScoreAssessment is what a person says of a period: the officer when she submits, or her head when she confirms.
type ScoreAssessment struct {
	General    []float64 `json:"general,omitempty" maxItems:"10" nullable:"false" doc:"Of a month, by criterion."`
	Met        []bool    `json:"met,omitempty" maxItems:"3" nullable:"false" doc:"Of a head's month: d, đ and e."`
	Grade      string    `json:"grade,omitempty" enum:"excellent,good,complete,failed" doc:"Of a year."`
	Strengths  string    `json:"strengths,omitempty" maxLength:"2000"`
	Weaknesses string    `json:"weaknesses,omitempty" maxLength:"2000"`
	Comment    string    `json:"comment,omitempty" maxLength:"2000" doc:"The head's; of a year, what she proposes."`

	Paper []ScoreOnPaper `json:"paper,omitempty" maxItems:"12" nullable:"false" doc:"Of a year."`
}

// agrees reports whether two assessments give the same points and grade.
func (a ScoreAssessment) agrees(b ScoreAssessment) bool {
	return slices.Equal(a.General, b.General) && slices.Equal(a.Met, b.Met) && a.Grade == b.Grade &&
		slices.Equal(a.Paper, b.Paper)
}

// ScoreRequest is a step that somebody takes. Which fields it needs depends on its kind.
type ScoreRequest struct {
	Kind       string           `json:"kind" enum:"state,retract,submit,mark,split,confirm,reopen,object"`
	Reason     string           `json:"reason,omitempty" maxLength:"2000" doc:"Or the text of an objection."`
	Line       string           `json:"line,omitempty" maxLength:"32" doc:"For retract, mark and split: its key."`
	Statement  *ScoreStatement  `json:"statement,omitempty"`
	Mark       *ScoreMark       `json:"mark,omitempty"`
	Assessment *ScoreAssessment `json:"assessment,omitempty" doc:"For submit and confirm."`
	To         string           `json:"to,omitempty" maxLength:"64" doc:"For split: who gets a part in this month."`
	Percent    int              `json:"percent,omitempty" minimum:"0" maximum:"100" doc:"For split; 0 undoes it."`
	Version    string           `json:"version,omitempty" maxLength:"32" doc:"For confirm: the sheet's, as seen."`
}

// content is the part of a step that is encrypted once the office has marked a machine.
type content struct {
	ScoreRequest
	By   string   `json:"by"`
	Kept *numbers `json:"kept,omitempty"` // of a confirmation
	// DropsPaper is set in a confirmation whose author saw the months from paper, and removed them all.
	DropsPaper bool `json:"drops_paper,omitempty"`
	// Replaces is set in the copy of a statement whose words were erased.
	Replaces *replaced `json:"replaces,omitempty"`

	ends []string // of a reopening: the IDs of the steps that it ends, which are stored unencrypted
}

// replaced is what a copy keeps of the step whose place it has taken.
type replaced struct {
	Key    string `json:"key"`
	MadeMS int64  `json:"made_ms"`
}

// step is a stored step. Its content is empty if this machine can't read it.
type step struct {
	content
	record   engine.Placed
	position int64
	locked   bool
	changes  bool // somebody other than its officer has changed the sheet by it
}

func stepOf(record engine.Placed) step {
	s := step{record: record, position: storedSteps.Position.Get(record.Values)}
	s.Kind, s.ends = storedSteps.Kind.Get(record.Values), storedSteps.Ends.Get(record.Values)
	return s
}

type sheetID struct {
	period  period
	officer string
}

func sheetOf(values map[string]any) sheetID {
	return sheetID{period(storedSteps.Period.Get(values)), storedSteps.Officer.Get(values)}
}

// stepsQuery finds all officers' steps of a month, or of a year and its months.
func stepsQuery(p period) engine.Query {
	last := p
	if p.isYear() {
		last += 12
	}
	return engine.Query{Collection: storedSteps.Name(), Filters: between(storedSteps.Period.Name(), int64(p), int64(last))}
}

// ownStepsQuery is like stepsQuery, without a year's months.
func ownStepsQuery(p period) engine.Query {
	return engine.Query{Collection: storedSteps.Name(), Filters: between(storedSteps.Period.Name(), int64(p), int64(p))}
}

// states replays the sheets that stepsQuery finds.
func (o *Office) states(ctx context.Context, p period) (map[sheetID]state, error) {
	return o.replayAll(ctx, stepsQuery(p))
}

func (o *Office) replayAll(ctx context.Context, q engine.Query) (map[sheetID]state, error) {
	views, err := searchAll(ctx, o.Unfiltered, q)
	if err != nil {
		return nil, err
	}
	return replayViews(views)
}

func replayViews(views []*engine.View) (map[sheetID]state, error) {
	steps := map[sheetID][]step{}
	for _, v := range views {
		if slices.Contains(v.Erased, ContentField) {
			continue // The order has come before the save that puts a copy in its place.
		}
		s := stepOf(engine.Placed{ID: v.ID, MadeMS: v.CreatedMS, Values: v.Values})
		if s.locked = v.Locked; !s.locked {
			if err := unpack(storedSteps.Content.Get(v.Values), &s.content); err != nil {
				return nil, err
			}
		}
		if s.Replaces != nil {
			s.record.MadeMS = s.Replaces.MadeMS
		}
		steps[sheetOf(v.Values)] = append(steps[sheetOf(v.Values)], s)
	}
	states := map[sheetID]state{}
	for id, ofSheet := range steps {
		states[id] = replay(ofSheet)
	}
	return states, nil
}

// state is what a sheet's steps add up to. The zero value is a sheet without steps.
type state struct {
	steps        []step // in order
	locked       bool
	submission   *step   // nil while it is open
	confirmation *step   // nil unless it is confirmed
	unended      []*step // the submissions and confirmations that no reopening has ended
	own          ScoreAssessment
	statements   []step
	marks        map[string]ScoreMark // by line
}

// replay orders a sheet's steps, and applies them. Of two confirmations that were made apart, the first stands.
func replay(steps []step) state {
	slices.SortFunc(steps, func(a, b step) int {
		return cmp.Or(cmp.Compare(a.position, b.position), cmp.Compare(a.record.MadeMS, b.record.MadeMS),
			slices.Compare(a.record.ID[:], b.record.ID[:]))
	})
	st := state{steps: steps, marks: map[string]ScoreMark{}}
	retracted := map[string]bool{}
	for i := range steps {
		s := &steps[i]
		st.locked = st.locked || s.locked
		s.changes = st.isChangedBy(s)
		switch {
		case s.Kind == stateWork && s.Statement != nil:
			st.statements = append(st.statements, *s)
		case s.Kind == retract:
			retracted[s.Line] = true
		case s.Kind == mark && s.Mark != nil:
			st.marks[s.Line] = *s.Mark
		case s.Kind == submit, s.Kind == confirm:
			st.unended = append(st.unended, s)
		case s.Kind == reopen, s.Kind == withdraw && st.confirmation == nil:
			st.unended = slices.DeleteFunc(st.unended, func(seen *step) bool {
				return len(s.ends) == 0 || slices.Contains(s.ends, seen.record.ID.String())
			})
		}
		st.settle()
	}
	// A statement stays if a head marked it on one machine while the officer removed it on another.
	st.statements = slices.DeleteFunc(st.statements, func(stated step) bool {
		return retracted[stated.key()] && st.marks[stated.key()] == ScoreMark{}
	})
	return st
}

// settle finds the first confirmation that stands, and the last submission before it.
func (st *state) settle() {
	st.submission, st.confirmation = nil, nil
	for _, s := range st.unended {
		if s.Kind == confirm {
			st.confirmation = s
			return
		}
		st.submission, st.own = s, s.assessment()
	}
}

// standing returns what a reopening ends.
func (st state) standing() (ids []string) {
	for _, s := range st.unended {
		ids = append(ids, s.record.ID.String())
	}
	return ids
}

// isChangedBy reports whether the next step is known to be a head's, and to do more than agree with the officer.
func (st state) isChangedBy(s *step) bool {
	switch s.Kind {
	case withdraw:
		return !s.locked && s.By != sheetOf(s.record.Values).officer
	case confirm:
		return st.confirmation == nil && (st.submission == nil || !st.locked && !st.own.agrees(s.assessment()))
	}
	return s.Kind == mark || s.Kind == split || s.Kind == reopen
}

func (s *step) key() string {
	if s.Replaces != nil {
		return s.Replaces.Key
	}
	return keyOf(stateWork, s.record.ID)
}

func (s *step) assessment() ScoreAssessment {
	if s == nil || s.Assessment == nil {
		return ScoreAssessment{}
	}
	return *s.Assessment
}

func (st state) nextPosition() int64 {
	if len(st.steps) == 0 {
		return 1
	}
	return st.steps[len(st.steps)-1].position + 1
}

func (st state) status() string {
	switch {
	case st.confirmation != nil:
		return confirmed
	case st.submission != nil:
		return submitted
	}
	return open
}

// kept returns the numbers of a confirmed sheet, or nil.
func (st state) kept() *numbers {
	if st.confirmation == nil {
		return nil
	}
	return st.confirmation.Kept
}
