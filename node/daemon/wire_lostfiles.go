package daemon

import (
	"context"
	"strconv"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/internal/machine/lostfiles"
)

// lostFiles returns the service for vanished attachments. A running node makes it with its parts, a command on first
// use.
func (d *Daemon) lostFiles() *lostfiles.Service {
	if d.losses == nil {
		cfg := lostfiles.Config{
			Index: d.engine.AttachmentIndex(), Attachments: d.attachments, Restore: d.files.Restore, Log: d.opts.Log,
			Copies:        d.dailyBackups().Copies,
			Offer:         func(h attach.Hash) { d.currentReplica().Came(h) },
			SendHeartbeat: func() { d.heartbeats.SendNow() },
			Audit: func(ctx context.Context, officer string, count int) error {
				return d.acts().Note(ctx, acts.Act{Kind: acts.FilesLost, By: officer, About: strconv.Itoa(count)})
			},
		}
		if !d.files.Server {
			cfg.Author = &d.self.Claims.Device
		}
		d.losses = lostfiles.New(cfg)
	}
	return d.losses
}

// recoverFiles starts the recovery of vanished attachments. A command on a stopped node recovers none.
func (d *Daemon) recoverFiles() {
	if d.losses != nil {
		d.losses.Wake()
	}
}

// maxFilesCounted bounds the work of counting the attachments that haven't reached the province.
const maxFilesCounted = 1000

func (d *Daemon) unsentFiles() (int, error) {
	if d.files.Server {
		return 0, nil
	}
	return d.engine.AttachmentIndex().Undelivered(maxFilesCounted)
}
