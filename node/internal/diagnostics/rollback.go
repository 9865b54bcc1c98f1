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
		found := check(id, Warning, "%s", "%s", phrase{finding, node.Text{
			VI: "Dữ liệu của máy đã lùi về một thời điểm cũ, và quản trị viên chưa kiểm tra xong.",
			EN: "The machine has gone back in time, and no administrator has finished checking it.",
		}})
		found.Advice = &advice
		checks = append(checks, found)
	}
	if report.TemporaryCodes != nil {
		checks = append(checks, check(id, Warning, "%s", "%s", phrase{*report.TemporaryCodes, node.Text{
			VI: "Máy đang cấp mã hồ sơ tạm.", EN: "The machine gives temporary codes to dossiers.",
		}}))
	}
	return checks
}
