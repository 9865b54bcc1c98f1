package workflow

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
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
// officer gives one with the correction, if it was extended, if the procedure has no known term, or if a later one
// would need a leader.
func (s *saving) redate(ctx context.Context) error {
	clock, after := s.c.Clock, s.after()
	if !s.correctsProcedure() || s.c.KPI == nil {
		return nil
	}
	computed, err := s.Desk.Recompute(s.c, after)
	if err != nil {
		return err
	}
	corrects := s.correctFirstByTerm(s.c.Moment(s.c.KPI.Due, computed))
	if s.c.Done(after) {
		return nil
	}
	if _, given := s.said[clock.Term]; !given && clock.Term != "" {
		s.said[clock.Term] = computed[clock.Term]
	}
	if corrects || s.changes(s.c.KPI.Due) || after[clock.First] != nil {
		return nil
	}
	redated := *s
	redated.said = maps.Clone(s.said)
	redated.said[clock.Steps] = nil // the explanation is that of the wrong procedure
	maps.Copy(redated.said, computed)
	delete(redated.said, "") // A pack needn't have fields for the term and its explanation.
	if isLater(storedFirst(s.c, redated.after()), storedFirst(s.c, s.before)) && (!s.Relays || s.wasLate()) {
		if free, err := redated.anybodyMayPutOff(ctx); !free || err != nil {
			return err
		}
	}
	s.said = redated.said
	return nil
}

// correctFirstByTerm clears as much of a dossier's lateness as its wrong procedure had caused, if a leader corrects
// that with a reason. Whatever more time she gives is an extension. It reports whether it has set the first deadline.
func (s *saving) correctFirstByTerm(byTerm *int64) bool {
	first, was := s.c.Clock.First, storedFirst(s.c, s.before)
	if byTerm == nil || first == "" || s.changes(first) || !s.wasLate() || !s.decides() || s.Listed {
		return false
	}
	next := byTerm
	if given := s.c.Moment(s.c.KPI.Due, s.said); s.changes(s.c.KPI.Due) && isLater(given, was) {
		next = new(min(max(*byTerm, *was), *cmp.Or(given, byTerm)))
	} else if s.changes(s.c.KPI.Due) || !isLater(byTerm, was) || s.reason() == "" {
		return false
	}
	s.said[first] = *next
	return true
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
