package registers

import (
	"context"
	"maps"
	"slices"
)

// settlePapers takes the papers that a save adds to the received ones off the list of those that are missing.
func (s *saving) settlePapers(context.Context) error {
	missingField, receivedField := s.c.Slips["missing"], s.c.Slips["papers"]
	had, _ := s.before[receivedField].([]string)
	has, _ := s.said[receivedField].([]string)
	missing, _ := s.after()[missingField].([]string)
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
func (s *saving) redate(context.Context) error {
	clock, after := s.c.Clock, s.after()
	if s.id == nil || clock == nil || s.c.KPI == nil || !s.changes(clock.Procedure) || s.c.Done(after) {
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
	s.said[clock.Steps] = nil // the explanation is that of the wrong procedure
	maps.Copy(s.said, computed)
	delete(s.said, "") // a pack needn't have fields for the term and its explanation
	return nil
}
