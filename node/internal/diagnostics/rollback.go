package diagnostics

import (
	"context"

	"github.com/vungxa/vungxa/node"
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
		advice := node.Textf("Quản trị viên đóng thông báo này trên trang đầu khi đã kiểm tra xong.",
			"An administrator closes this on the first page once all is checked.")
		for i := len(report.Checks) - 1; i >= 0; i-- {
			advice = node.Textf("%s %s", "%s %s", report.Checks[i].Text, advice)
		}
		checks = append(checks, HealthCheck{ID: id, Result: Warning, Finding: finding, Advice: &advice})
	}
	if report.TemporaryCodes != nil {
		checks = append(checks, HealthCheck{ID: id, Result: Warning, Finding: *report.TemporaryCodes})
	}
	return checks
}
