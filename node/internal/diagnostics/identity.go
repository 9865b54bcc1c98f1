package diagnostics

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/trouble"
)

// checkIdentity looks at the files without which the node won't start again. A running node has them in memory, and
// would otherwise notice nothing until it is too late to tell anybody.
func (s *Service) checkIdentity() (checks []HealthCheck) {
	self, live := s.cfg.Self, s.cfg.Live
	if live != nil && live.ReadKeyFile != nil {
		if keys, err := live.ReadKeyFile(); err != nil || keys.Damaged {
			checks = append(checks, declared(trouble.KeyFile).because(err))
		}
	}
	if live != nil && live.ReadSelf != nil {
		var err error
		if self, err = live.ReadSelf(); err != nil {
			return append(checks, troubled(trouble.Identity, "Máy sẽ không khởi động lại được: %s",
				"The node won't start again: %s", node.Reason(err)))
		}
	}
	for _, file := range slices.Concat(self.Bad, self.Lacking) {
		checks = append(checks, troubled(trouble.Identity, "Tệp %s bị mất hoặc hỏng.",
			"The file %s is missing or damaged.", file.Name))
	}
	return checks
}
