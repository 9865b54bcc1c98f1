package workflow

import (
	"cmp"
	"context"
	"maps"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// reopen keeps the ending of work that a save reopens in a later month, and gives the work a new term. A deadline that
// the officer gives with the save stays, but only a leader can give a dossier another one.
func (s *saving) reopen(context.Context) error {
	now := s.Desk.Now()
	if s.id == nil || s.c.KPI == nil || s.c.Done(s.after()) {
		return nil
	}
	if !facts.KeepsEnding(s.c, s.before, now.UnixMilli()) {
		return facts.KeepInterim(s.c, s.before, s.said, now.UnixMilli())
	}
	if !s.givesDeadline || s.c.Waiting(s.before) { // The end of a wait has only moved the old deadline.
		term, err := s.newTerm(now)
		if err != nil {
			return err
		}
		maps.Copy(s.said, term)
		delete(s.said, "") // A pack needn't have fields for the term and its explanation.
	} else if s.c.Clock != nil && !s.decides() {
		return refuse(s.c.KPI.Due, "hồ sơ mở lại sẽ tự có ngày hẹn mới; hãy để như cũ, rồi xin gia hạn nếu cần",
			"a reopened dossier gets its new date by itself; leave it as it was, and then ask for an extension")
	}
	return facts.Reopen(s.c, s.before, s.said, now.UnixMilli())
}

// newTerm returns the values that give reopened work its deadline: by its own term, or else after as many days as it
// had before. Work that had neither a term nor a deadline gets none.
func (s *saving) newTerm(now time.Time) (map[string]any, error) {
	c, after := s.c, s.after()
	terms, err := s.terms()
	if err != nil || c.KPI.Due == "" {
		return nil, err
	}
	term, known := deadline.Term{Unit: deadline.Hours}, false
	if c.Clock != nil {
		if term, known = deadline.ParseTerm(fields.Text(c.Clock.Term).Get(after)); !known {
			usual, err := s.Desk.Due(reception.Ask{Procedure: fields.Text(c.Clock.Procedure).Get(after), Received: now})
			if err != nil || usual.Term != nil {
				return usual.Values(c), err
			}
		}
	} else if s.timed() {
		term.Amount = terms.of(c, after, now.UnixMilli()).finish
		known = term.Amount > 0
	}
	if !known {
		if term, known = formerTerm(c, s.before, s.view.CreatedMS); !known {
			return nil, nil
		}
	}
	answer, err := terms.compute(term, now)
	if c.Clock != nil {
		return reception.Due{Answer: answer, Term: &term}.Values(c), err
	}
	if f, _ := c.Field(c.KPI.Due); f.Type == schema.Date {
		return map[string]any{f.Name: answer.At.In(c.Zone()).Format(time.DateOnly)}, err
	}
	return map[string]any{c.KPI.Due: answer.At.UnixMilli()}, err
}

// formerTerm returns the days that a record had until its first deadline: at least one, and at most a year.
func formerTerm(c *schema.Collection, values map[string]any, enteredMS int64) (deadline.Term, bool) {
	state := facts.Stored(c, values)
	if state.FirstDue == nil {
		return deadline.Term{}, false
	}
	days := (*state.FirstDue - *cmp.Or(state.Began(), &enteredMS)) / (24 * time.Hour).Milliseconds()
	return deadline.Term{Amount: int(min(max(1, days), 365)), Unit: deadline.Days}, true
}
