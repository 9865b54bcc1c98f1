package workflow

import (
	"cmp"
	"context"
	"maps"
)

// keepFirst stores a record's original deadline when an officer postpones or removes the deadline.
func (s *saving) keepFirst(context.Context) error {
	if s.timed() || s.c.Clock != nil {
		s.c.KeepFirstDeadline(s.before, s.said, s.Desk.Now().UnixMilli())
	}
	return nil
}

// date computes a record's deadline from its term, unless a person has chosen the deadline.
func (s *saving) date(context.Context) error {
	fields, after := s.c.KPI, s.after()
	if !s.timed() || s.changes(fields.Due) || s.c.Done(after) {
		return nil
	}
	termChanges := s.id == nil || s.changes(s.w.Kind) || s.changes(fields.Received)
	if !termChanges && !s.c.IsUrgent(s.before) && !s.c.IsUrgent(after) {
		return nil
	}
	terms, err := s.terms()
	if err != nil {
		return err
	}
	var next any
	switch {
	case s.id != nil && s.c.IsUrgent(after):
		next, err = s.urgentDeadline(terms)
	case s.c.IsUrgent(s.before):
		next, err = s.deadlineAfterUrgency(terms)
	default:
		next, err = s.deadlineByTerm(terms)
	}
	at, has := next.(int64)
	if err != nil || !has || next == s.before[fields.Due] {
		return err
	}
	s.said[fields.Due] = at
	if first := s.c.Moment(s.w.First, s.before); first != nil && at < *first && s.c.IsUrgent(after) {
		s.said[s.w.First] = at // urgent work is judged by its short term, even if it was extended before
	}
	// Another term doesn't undo a deadline that was missed; a corrected day of receipt does.
	was := s.c.Moment(fields.Due, s.before)
	if was != nil && *was < min(at, s.Desk.Now().UnixMilli()) && !s.changes(fields.Received) {
		s.fill(s.w.First, s.before[fields.Due])
	}
	return nil
}

// deadlineByTerm returns the deadline that the saved record has by its term, or nil if the one
// that it has now doesn't follow from its term.
func (s *saving) deadlineByTerm(terms terms) (any, error) {
	old, err := terms.deadline(s.c, s.before)
	if err != nil || s.before[s.c.KPI.Due] != old {
		return nil, err
	}
	return terms.deadline(s.c, s.after())
}

// urgentDeadline returns the new deadline of an urgent record, or nil if it keeps its own. The
// short term runs from the receipt. If that has passed when the record is found to be urgent,
// it runs from now, so that nobody becomes late in hindsight.
func (s *saving) urgentDeadline(terms terms) (any, error) {
	wasUrgent, was := s.c.IsUrgent(s.before), s.c.Moment(s.c.KPI.Due, s.before)
	if wasUrgent && s.changes(s.c.KPI.Received) {
		return s.deadlineByTerm(terms)
	}
	// An import, or an earlier release, may have left an urgent record with its usual deadline.
	usual, err := terms.deadline(s.c, withValue(s.before, s.w.Urgent, nil))
	if err != nil || wasUrgent && (s.before[s.c.KPI.Due] != usual || s.before[s.w.First] != nil) {
		return nil, err
	}
	next, err := terms.deadline(s.c, s.after())
	at, has := next.(int64)
	if now := s.Desk.Now().UnixMilli(); has && at < now {
		at, err = s.urgentTermFromNow(terms)
	}
	if !has || was != nil && *was <= at {
		return nil, err
	}
	return at, err
}

// deadlineAfterUrgency returns the usual deadline of a record that is no longer urgent, or nil
// if a person has given it more time than the short term would.
func (s *saving) deadlineAfterUrgency(terms terms) (any, error) {
	was := s.c.Moment(s.c.KPI.Due, s.before)
	if was == nil || s.before[s.w.First] != nil {
		return nil, nil
	}
	latest, err := s.urgentTermFromNow(terms)
	if err != nil || *was > latest {
		return nil, err
	}
	return terms.deadline(s.c, s.after())
}

func (s *saving) urgentTermFromNow(terms terms) (int64, error) {
	now, values := s.Desk.Now().UnixMilli(), withValue(s.after(), s.w.Urgent, true)
	received, _, _ := s.c.Fact(values)
	return terms.after(now, terms.of(s.c, values, *cmp.Or(received, &now)).finish)
}

func withValue(values map[string]any, name string, value any) map[string]any {
	values = maps.Clone(values)
	values[name] = value
	return values
}

// noteExtension notes when a record is first extended, so that no earlier period counts it.
func (s *saving) noteExtension(context.Context) error {
	if s.id != nil {
		s.c.NoteExtension(s.before, s.said, s.Desk.Now().UnixMilli())
	}
	return nil
}
