package doctor

import (
	"context"

	"github.com/vungxa/vungxa/node/base/trouble"
)

// searchFiles looks for vanished attachments, which checkFiles then reports.
func (s *Service) searchFiles(ctx context.Context) []HealthCheck {
	if s.cfg.Stored == nil || s.cfg.Stored.Files == nil {
		return nil
	}
	if err := s.cfg.Stored.Files.Search(ctx); err != nil {
		return unreadable("files", err)
	}
	return nil
}

// Files is what a node knows of its attachments.
type Files struct {
	Search func(context.Context) error // for vanished ones
	Lost   func() (int, error)         // those that were found to have vanished, unless the loss was accepted
	Unsent func() (int, error)
}

func (s *Service) countUnsentFiles(d *Diagnosis) []HealthCheck {
	if s.cfg.Stored == nil || s.cfg.Stored.Files == nil {
		return nil
	}
	var err error
	if d.UnsentFiles, err = s.cfg.Stored.Files.Unsent(); err != nil {
		return unreadable("files", err)
	}
	return nil
}

func (s *Service) checkFiles() []HealthCheck {
	if s.cfg.Stored == nil || s.cfg.Stored.Files == nil {
		return nil
	}
	lost, err := s.cfg.Stored.Files.Lost()
	if err != nil {
		return unreadable("files", err)
	}
	if lost == 0 {
		return nil
	}
	return []HealthCheck{troubled(trouble.Files, "%d tệp đính kèm đã mất khỏi máy này và chưa lấy lại được.",
		"Attachments that have vanished from this machine, and aren't back yet: %d.", lost)}
}

// checkAllowance says why files wait. That is no fault, since an administrator has asked for it.
func (s *Service) checkAllowance() []HealthCheck {
	if s.cfg.Live == nil || s.cfg.Live.FilesWait == nil || !s.cfg.Live.FilesWait() {
		return nil
	}
	return []HealthCheck{check("files", Note,
		"Tệp đính kèm và bản cập nhật phải chờ vì hạn mức dữ liệu di động. Hồ sơ và báo cáo không phải chờ.",
		"Attachments and updates wait because of the allowance of mobile data. Records and reports don't wait.").advise(
		"Hãy chờ tháng sau, chuyển bằng USB, hoặc tăng hạn mức ở trang Máy này của máy dùng SIM.",
		"Wait for the next month, use a USB drive, or raise the allowance on the machine with the SIM card.")}
}
