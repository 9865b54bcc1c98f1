package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/feature/notices"
	"github.com/vungxa/vungxa/node/internal/machine/officesheet"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// openOfficeSheet finds out whether the office shares its access. Commands need that as much as a running node does.
func (d *Daemon) openOfficeSheet() (err error) {
	d.officeSheet, err = officesheet.Open(officesheet.Config{
		Dir: d.dir, Self: d.self, Engine: d.engine, Ring: d.ring, ByCode: d.byOfficeCode,
		ChangeKeys: func(apply func(*keyring.Ring) error) error { return d.protector.ChangeKeys(apply) },
		IsMarked:   func(device crdt.Device) bool { return d.vault.IsMarked(device) },
		Notify:     func(ctx context.Context, n notices.Notice) error { return d.noticeBoard().Post(ctx, n) },
		Audit:      d.acts().Note, Now: d.opts.Now,
	})
	return err
}
