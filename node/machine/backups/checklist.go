package backups

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
)

// Checklist returns the item about backups. A machine without daily backups of its own may rely on a colleague's, since
// both hold the same records.
func (s *Scheduler) Checklist(context.Context) ([]protection.ChecklistItem, error) {
	plan, err := s.load()
	own := s.lastDaily(plan)
	item := protection.ChecklistItem{ID: "backup", Lack: trouble.NoDailyBackup, Page: "backup"}
	colleagues := s.cfg.Colleagues()
	switch {
	case s.isRecent(own):
		at := own.In(s.cfg.Zone).Format("15:04 02/01")
		item.Done, item.Title = true, node.Text{VI: "Đã tự sao lưu", EN: "Backups are made daily"}
		item.Detail = node.Text{VI: "lúc " + at + "; đã đọc lại để kiểm tra", EN: "last at " + at + ", and read back"}
	case len(plan.Destinations) > 0:
		item.Title = node.Text{VI: "Kiểm tra ổ sao lưu", EN: "Check the drive for backups"}
		item.Detail = node.Text{VI: "chưa có bản tự sao lưu nào gần đây", EN: "it has no recent daily backup"}
	case s.isRecent(colleagues):
		day := colleagues.In(s.cfg.Zone).Format("02/01")
		item.Done, item.Title = true, node.Text{VI: "Máy khác đã sao lưu", EN: "Another machine is backed up"}
		item.Detail = node.Text{VI: "ngày " + day + "; máy này không tự sao lưu", EN: "on " + day + "; this one isn't"}
	default:
		item.Title = node.Text{VI: "Bật tự sao lưu hằng ngày", EN: "Set up daily backups"}
		item.Detail = node.Text{VI: "phòng khi máy hỏng hoặc mất", EN: "in case this machine breaks or is lost"}
	}
	return []protection.ChecklistItem{item}, err
}

// HasRecent reports whether this machine has a recent daily backup, which is always on another disk.
func (s *Scheduler) HasRecent() (bool, error) {
	plan, err := s.load()
	return s.isRecent(s.lastDaily(plan)), err
}

func (s *Scheduler) lastDaily(plan schedule) (last time.Time) {
	for _, d := range plan.Destinations {
		if made := time.UnixMilli(d.GoodMS); d.heldMS() != 0 && made.After(last) && !s.isMisdated(made) {
			last = made
		}
	}
	return last
}

func (s *Scheduler) isRecent(made time.Time) bool {
	return s.cfg.Node.Now().Sub(made) < officestatus.BackupOldAfter
}

// isMisdated reports whether a backup was made under a date that is still to come. It must not pass for a recent one.
func (s *Scheduler) isMisdated(made time.Time) bool { return made.Sub(s.cfg.Node.Now()) > 24*time.Hour }
