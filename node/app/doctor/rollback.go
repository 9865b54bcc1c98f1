package doctor

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
)

// checkRollback says that the machine has gone back in time, until an administrator closes that.
func (s *Service) checkRollback(ctx context.Context) (checks []HealthCheck) {
	const id = "rollback"
	if s.cfg.Stored == nil || s.cfg.Stored.Rollback == nil {
		return nil
	}
	report, err := s.cfg.Stored.Rollback(ctx)
	if err != nil {
		return unreadable(id, err)
	}
	if report.Finding != nil {
		finding := *report.Finding
		for _, text := range report.CameBack {
			finding = node.Textf("%s %s", "%s %s", finding, text)
		}
		t := trouble.Of(trouble.Rollback)
		advice := t.Advice
		for i := len(report.Checks) - 1; i >= 0; i-- {
			advice = node.Textf("%s %s", "%s %s", report.Checks[i].Text, advice)
		}
		found := declared(t.Code)
		found.Finding = finding
		found.Advice = &advice
		checks = append(checks, found)
	}
	if report.TemporaryCodes != nil {
		found := declared(trouble.TemporaryCodes)
		found.Finding = *report.TemporaryCodes
		checks = append(checks, found)
	}
	return checks
}
