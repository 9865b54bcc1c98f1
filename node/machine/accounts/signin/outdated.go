package signin

import (
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
)

// refuseAmongOutdated refuses to limit an officer to figures while a machine of the office runs a release that doesn't
// know such a role. Her password would unlock that machine like anybody's.
func refuseAmongOutdated(cfg Config, c officers.Change) error {
	pack := cfg.Pack()
	if cfg.Outdated == nil || !pack.OnlyFigures(c.After.Roles) || pack.OnlyFigures(c.Before.Roles) {
		return nil
	}
	names := cfg.Outdated()
	if len(names) == 0 {
		return nil
	}
	return node.Errorf(node.Conflict,
		"Chưa giao được vai trò này: máy %s còn chạy bản cũ, nên mật khẩu của người này sẽ mở khóa được máy đó. "+
			"Hãy cập nhật máy đó và cho đồng bộ trước.",
		"this role can't be given yet: %s runs an earlier release, so this person's password would unlock it; "+
			"update it and let it sync first", strings.Join(names, ", "))
}
