package doctor

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/storage/datadir"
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
		stamp := s.identityStamp()
		if live.Identity.has(stamp) {
			return checks
		}
		var err error
		if self, err = live.ReadSelf(); err != nil {
			return append(checks, troubled(trouble.Identity, "Máy sẽ không khởi động lại được: %s",
				"The node won't start again: %s", node.Reason(err)))
		}
		if live.Identity != nil && len(self.Bad)+len(self.Lacking) == 0 {
			live.Identity.whole.Store(&stamp)
		}
	}
	for _, file := range slices.Concat(self.Bad, self.Lacking) {
		checks = append(checks, troubled(trouble.Identity, "Tệp %s bị mất hoặc hỏng.",
			"The file %s is missing or damaged.", file.Name))
	}
	return checks
}

// IdentityCache remembers that the keys and certificates were whole, since a server has thousands to verify.
type IdentityCache struct {
	whole atomic.Pointer[string] // the stamp that they had
}

func (c *IdentityCache) has(stamp string) bool {
	if c == nil {
		return false
	}
	whole := c.whole.Load()
	return whole != nil && *whole == stamp
}

// identityStamp changes with the machine's own files, when another's certificate comes or goes, and every hour.
func (s *Service) identityStamp() string {
	stamp := fmt.Appendln(nil, s.cfg.Now().Truncate(time.Hour).Unix())
	for _, name := range []string{
		datadir.FileConfig, datadir.FileCertificate, datadir.FileSealKey, datadir.FilePeerKey,
		datadir.FileNoiseKey, datadir.FileHPKEKey,
		datadir.FileNoiseBefore, datadir.FileOfficeKey, datadir.DirCertificates,
	} {
		if info, err := os.Stat(filepath.Join(s.cfg.Dir, name)); err != nil {
			stamp = fmt.Appendln(stamp, err)
		} else {
			stamp = fmt.Appendln(stamp, info.Size(), info.ModTime().UnixNano(), info.Mode())
		}
	}
	return string(stamp)
}
