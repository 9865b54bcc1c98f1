package registers

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/facts"
	"github.com/vungxa/vungxa/node/internal/base/fields"
)

// settlePapers takes the papers that a save adds to the received ones off the list of those that are missing.
func (s *saving) settlePapers(context.Context) error {
	missingField, receivedField := s.c.Slips["missing"], s.c.Slips["papers"]
	had := fields.List(receivedField).Get(s.before)
	has := fields.List(receivedField).Get(s.said)
	missing := fields.List(missingField).Get(s.after())
	left := slices.DeleteFunc(slices.Clone(missing), func(paper string) bool {
		return slices.Contains(has, paper) && !slices.Contains(had, paper)
	})
	switch {
	case s.id == nil || len(left) == len(missing):
	case len(left) == 0:
		s.said[missingField] = nil
	default:
		s.said[missingField] = left
	}
	return nil
}

// redate gives an open dossier whose procedure is corrected the term of the right one. The due date stays if the
// officer gives one with the correction, if it was extended, or if the procedure has no known term.
//
// A later date for a dossier that has missed its deadline is an extension. Without the right or a reason for one, the
// procedure is corrected and the date stays.
func (s *saving) redate(ctx context.Context) error {
	clock, after := s.c.Clock, s.after()
	if !s.correctsProcedure() || s.c.KPI == nil {
		return nil
	}
	if s.changes(s.c.KPI.Due) {
		if _, err := s.allowLaterDeadline(ctx, s.said); err != nil {
			return err
		}
	}
	if s.c.Done(after) {
		return nil
	}
	computed, err := s.Desk.Recompute(s.c, after)
	if err != nil {
		return err
	}
	if _, given := s.said[clock.Term]; !given && clock.Term != "" {
		s.said[clock.Term] = computed[clock.Term]
	}
	if s.changes(s.c.KPI.Due) || after[clock.First] != nil {
		return nil
	}
	if allowed, err := s.allowLaterDeadline(ctx, computed); err != nil || !allowed {
		return err
	}
	s.said[clock.Steps] = nil // the explanation is that of the wrong procedure
	maps.Copy(s.said, computed)
	delete(s.said, "") // a pack needn't have fields for the term and its explanation
	return nil
}

// allowLaterDeadline reports whether a change of procedure may set the deadline in next, and keeps the first deadline
// if that makes it an extension. It refuses a date that the officer has given and may not set.
func (s *saving) allowLaterDeadline(ctx context.Context, next map[string]any) (bool, error) {
	dates, clock, now := s.c.KPI, s.c.Clock, s.Desk.Now().UnixMilli()
	state, due := facts.Now(s.c, s.before, now), s.c.Moment(dates.Due, next)
	was := s.c.Moment(dates.Due, s.before)
	if _, sets := next[dates.Due]; !sets || !state.Late || was == nil || due != nil && *due <= *was {
		return true, nil
	}
	began := func(values map[string]any) *int64 {
		return cmp.Or(s.c.Moment(clock.Elsewhere, values), s.c.Moment(dates.Received, values))
	}
	from, to := began(s.before), began(s.after())
	if from == nil || to == nil || *was < *from || *state.FirstDue+*to-*from >= *cmp.Or(state.Ended, &now) {
		return true, nil // The date was impossible, or a corrected receipt shows that it wasn't missed.
	}
	if undoes, err := s.undoesCorrection(ctx, due); undoes || err != nil {
		return undoes, err
	}
	reason := s.c.Slips["reason"]
	hasReason := reason == "" || strings.TrimSpace(fields.Text(reason).Get(s.said)) != ""
	switch hasRight := !s.reservesExtensions() || s.decides(); {
	case hasRight && hasReason:
		s.fill(clock.First, s.before[dates.Due])
		return true, nil
	case !s.changes(dates.Due):
		return false, nil
	case hasRight:
		return false, refuse(reason, "hồ sơ đã quá hạn, nên lùi ngày hẹn là gia hạn; hãy ghi lý do",
			"the dossier is overdue, so a later date is an extension; give its reason")
	}
	return false, refuseExtension(dates.Due)
}

// undoesCorrection reports whether a dossier gets back the deadline that a change of procedure has taken away today.
func (s *saving) undoesCorrection(ctx context.Context, due *int64) (bool, error) {
	if s.History == nil || due == nil {
		return false, nil
	}
	history, err := s.History(ctx, s.c.ID, *s.id, "", engine.MaxPage)
	return slices.ContainsFunc(history.Saves, func(save engine.Saved) bool {
		was := s.c.Moment(s.c.KPI.Due, map[string]any{s.c.KPI.Due: replaced(save, s.c.KPI.Due)})
		return s.isToday(save.AtMS) && replaced(save, s.c.Clock.Procedure) != nil && was != nil && *due <= *was
	}), err
}

// correctsProcedure reports whether the save gives a stored record another procedure.
func (s *saving) correctsProcedure() bool {
	return s.id != nil && s.c.Clock != nil && s.changes(s.c.Clock.Procedure)
}

// restoreAnswers brings back the answers that a change of procedure has cleared, when the dossier returns to the
// procedure that it had. An answer that the other procedure asks for too was never cleared, and stays as it is now.
func (s *saving) restoreAnswers(ctx context.Context) error {
	if !s.correctsProcedure() || s.c.Answers == nil || s.History == nil {
		return nil
	}
	history, err := s.History(ctx, s.c.ID, *s.id, "", engine.MaxPage)
	after := s.after()
	asked, _ := s.Desk.Pack().Successors.AsAsked(s.c, s.before)
	for _, save := range history.Saves {
		if replaced(save, s.c.Clock.Procedure) != after[s.c.Clock.Procedure] {
			continue
		}
		lines, _ := replaced(save, s.c.Answers.Lines).([]string)
		for name, value := range s.c.ReadLines(after, lines) {
			if s.before[name] == nil && !s.c.Asked(asked, name) {
				s.fill(name, value)
			}
		}
		break
	}
	return err
}

// completeInherited does for inherited questions what the engine, which knows no rules, does for those of the pack.
// Answers about the applicant follow her correction, and another procedure clears those that it doesn't ask for.
func (s *saving) completeInherited(context.Context) error {
	successors := s.Desk.Pack().Successors
	after, inherited := successors.AsAsked(s.c, s.after())
	if !inherited || s.id == nil {
		return nil
	}
	before, _ := successors.AsAsked(s.c, s.before)
	delete(after, s.c.Answers.Lines)
	was := maps.Clone(after)
	s.c.CompleteAnswers(before, after)
	for _, f := range s.c.Fields {
		if f.Answer && after[f.Name] != was[f.Name] {
			s.said[f.Name] = after[f.Name]
		}
	}
	return nil
}

// replaced returns the value that a save replaced in a field, or nil.
func replaced(save engine.Saved, field string) any {
	for _, wrote := range save.Wrote {
		if wrote.Field == field && len(wrote.Replaced) > 0 {
			return wrote.Replaced[0].Value
		}
	}
	return nil
}

// requote gives a dossier whose procedure, copies or pages are corrected the right fee, or none if that isn't known. An
// amount that was paid, or that an officer set herself, stays.
func (s *saving) requote(context.Context) error {
	fee, after := s.c.Fee, s.after()
	if s.id == nil || fee == nil || s.changes(fee.Amount) || after[fee.Paid] != nil || s.c.Done(after) {
		return nil
	}
	if !s.correctsProcedure() && !s.changes(fee.Copies) && !s.changes(fee.Pages) {
		return nil
	}
	was, err := s.Desk.Fee(s.c, s.before)
	if err != nil || was.Value() != s.before[fee.Amount] {
		return err
	}
	quote, err := s.Desk.Fee(s.c, after)
	// Writing the same amount again could needlessly conflict with a colleague who enters or takes the fee.
	if s.correctsProcedure() || quote.Value() != was.Value() {
		s.said[fee.Amount] = quote.Value()
	}
	return err
}
