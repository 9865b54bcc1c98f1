package daemon

import (
	"context"
	"errors"
	"strconv"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/recovery/lostfiles"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// lostFiles returns the service for vanished attachments. A running node makes it with its parts, a command on first
// use.
func (d *Daemon) lostFiles() *lostfiles.Service {
	if d.losses == nil {
		d.losses = lostfiles.New(d.lostFilesConfig())
	}
	return d.losses
}

func (d *Daemon) lostFilesConfig() lostfiles.Config {
	cfg := lostfiles.Config{
		Index: d.engine.AttachmentIndex(), Attachments: d.attachments, Restore: d.files.Restore, Log: d.opts.Log,
		Copies:        d.dailyBackups().Copies,
		Offer:         func(h attach.Hash) { d.currentReplica().Came(h) },
		SendHeartbeat: func() { d.heartbeats.SendNow() },
		Audit: func(ctx context.Context, officer string, count int) error {
			return d.acts().Note(ctx, audit.Act{Kind: audit.FilesLost, By: officer, About: strconv.Itoa(count)})
		},
	}
	if !d.files.Server {
		cfg.Author = &d.self.Claims.Device
	}
	return cfg
}

// recoverAfterRestore notes the attachments that a node lacks which was just restored, and counts those of which the
// set's other backups have no copy either. The node can't open that set later, because it has a new data key.
func recoverAfterRestore(
	ctx context.Context, dir string, o recovery.RestoreOrder, opts Options,
) (missing int, err error) {
	set, err := backup.Open(o.From, o.Who...)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	opts.Secrets = []keyring.Secret{o.Secret}
	d, err := OpenStored(dir, opts)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	cfg := d.lostFilesConfig()
	cfg.Offer = func(attach.Hash) {} // No peer is connected.
	cfg.Copies = func(ctx context.Context, wanted []attach.Hash, found func(attach.Hash, []byte) error) error {
		return recovery.FindCopies(ctx, set, wanted, func(h attach.Hash, _ *backup.Manifest, content []byte) error {
			return found(h, content)
		})
	}
	lost, restored, err := lostfiles.New(cfg).Recover(ctx)
	return lost - restored, err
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
