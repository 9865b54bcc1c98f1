package signin

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
)

// RollbackChecks says how many officers have yet to renew their printed codes after a rollback. Each is also asked on
// her own page. s may be nil, as on a node that isn't running.
func (s *Service) RollbackChecks() []rollback.Check {
	if s == nil || s.Auth == nil {
		return nil
	}
	stale := slices.DeleteFunc(s.Auth.Officers(), func(o auth.Officer) bool { return !o.StaleCodes })
	if len(stale) == 0 {
		return nil
	}
	return []rollback.Check{{Page: "/settings/" + settingsPage, Text: node.Textf(
		"Mã dự phòng đã dùng từ lúc đó lại dùng được. Còn %d người phải lấy mã dự phòng mới.",
		"Printed codes that were used since then work again. Officers who have yet to renew theirs: %d.", len(stale))}}
}
