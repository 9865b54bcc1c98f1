package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/notices"
	"github.com/vungxa/vungxa/node/internal/personal/restricted"
)

// openVault gives the engine its keys to restricted records. Commands need them as much as a running node does.
func (d *Daemon) openVault() {
	var err error
	d.vault, err = restricted.Open(restricted.Config{
		Self: d.self, Engine: d.engine, Pack: d.pack, Attachments: d.attachments, Erasures: d.erasures,
		SaveIn: d.SaveIn, Audit: d.acts().Note, Rand: d.opts.Rand, IsBackedUp: d.isBackedUp,
		Notify: func(ctx context.Context, n notices.Notice) error { return d.noticeBoard().Post(ctx, n) },
	})
	if err != nil {
		d.opts.Log.Warn("some keys to restricted records can't be read; `vungxa verify` says more", "error", err)
	}
}
