package registers

import (
	"context"

	"github.com/vungxa/vungxa/node/schema"
)

// keepFirst keeps the first deadline when an officer puts the deadline off or takes it away.
func (s *saving) keepFirst(context.Context) error {
	if s.c.KPI == nil || !s.changes(s.c.KPI.Due) {
		return nil
	}
	was, next := s.c.Moment(s.c.KPI.Due, s.before), s.c.Moment(s.c.KPI.Due, s.said)
	if was != nil && (next == nil || *next > *was) && (s.timed() || s.missedPromise()) {
		s.fill(s.c.FirstDueField(), s.before[s.c.KPI.Due])
	}
	return nil
}

// missedPromise reports whether a dossier whose date an officer changes is open and late. A
// later date is then an extension, with or without an apology. It is a correction if the old
// date was impossible, or if the save also corrects what the date follows from.
func (s *saving) missedPromise() bool {
	c := s.c
	if c.Clock == nil || c.Done(s.before) || c.Awaits(s.before) && !c.Waiting(s.before) {
		return false
	}
	received, _, _ := c.Fact(s.before)
	promised := c.FirstDeadline(s.before)
	corrects := s.changes(c.KPI.Received) || s.changes(c.Clock.Procedure) || s.changes(c.Clock.Elsewhere)
	return !corrects && received != nil && promised != nil && *received <= *promised && *promised < s.Desk.Now().UnixMilli()
}

// date sets the deadline by the term, unless a person has chosen it.
func (s *saving) date(context.Context) error {
	if !s.timed() || s.changes(s.c.KPI.Due) {
		return nil
	}
	due := s.c.KPI.Due
	if s.c.Done(s.after()) || s.id != nil && !s.changes(s.w.Kind) && !s.changes(s.c.KPI.Received) {
		return nil
	}
	terms, err := s.terms()
	if err != nil {
		return err
	}
	old, err := terms.deadline(s.c, s.before)
	if err != nil || s.before[due] != old { // a person chose that date
		return err
	}
	next, err := terms.deadline(s.c, s.after())
	now, has := next.(int64)
	if !has {
		return err
	}
	s.said[due] = now
	// Another kind doesn't undo a deadline that was missed; a corrected day of receipt does.
	if was, had := old.(int64); had && was < min(now, s.Desk.Now().UnixMilli()) && !s.changes(s.c.KPI.Received) {
		s.fill(s.w.First, was)
	}
	return err
}

// noteExtension notes when a record is first extended, so that no earlier period counts it.
func (s *saving) noteExtension(context.Context) error {
	first := s.c.FirstDueField()
	if f, ok := s.c.Kept(schema.KeeperExtensions); ok && s.id != nil && s.before[first] == nil && s.said[first] != nil {
		s.said[f.Name] = s.Desk.Now().UnixMilli()
	}
	return nil
}
