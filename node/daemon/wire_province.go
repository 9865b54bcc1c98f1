package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/websettings"
)

// makeDesk constructs the service by which a province admits its offices, or the centre its provinces.
func (d *Daemon) makeDesk() (err error) {
	if d.self.Config.Province == nil {
		return nil
	}
	d.desk, err = province.NewDesk(province.DeskConfig{
		Dir: d.dir, Self: d.self, Store: d.store, Engine: d.engine, Cluster: d.cluster, Checkpoints: d.checkpoints,
		Rollback: d.rollback,
		Writer:   d.writer, Console: d.atConsole(), Drives: usbdrive.Mounted, Pack: d.Pack, Audit: d.acts().Note,
		MemberInvitation: func(id [4]byte) *members.Invitation { return d.admin.Invitation(id) },
		LastContacts:     func() map[crdt.Device]int64 { return d.health.LastContacts() },
		Meet:             func(ctx context.Context, proof []byte) error { return d.handback.Meet(ctx, proof) },
		Forgotten:        func() (map[string]bool, error) { return d.handback.Forgotten() },
		AcceptTunnel:     d.acceptTunnel,
		Now:              d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand, Log: d.opts.Log,
	})
	if err == nil {
		d.makeHandback()
	}
	return err
}

func (d *Daemon) webSettings(apply func(context.Context, func(dir string) error) error) *websettings.Service {
	return &websettings.Service{Config: d.self.Config, Audit: d.acts().Note, Console: d.atConsole(), Apply: apply}
}

// ChangeWebSettings changes the page's name and the public side of a server that isn't running.
func (d *Daemon) ChangeWebSettings(ctx context.Context, r websettings.WebSettings) (websettings.WebSettings, error) {
	if d.desk == nil {
		return r, province.ErrNoProvince
	}
	return d.webSettings(func(_ context.Context, change func(string) error) error { return change(d.dir) }).Do(ctx, r)
}

func (d *Daemon) signerPart() part.Part {
	d.signer = province.NewSigner(province.SignerConfig{
		Self: d.self, Store: d.store, Engine: d.engine, Cluster: d.cluster, Checkpoints: d.checkpoints,
		Raft: d.currentHub, Now: d.opts.Now, Log: d.opts.Log,
	})
	return d.signer.Part()
}

// revoker returns the service that revokes machines. It must be called after signerPart.
func (d *Daemon) revoker() *province.Revoker {
	return &province.Revoker{
		Self: d.self, Engine: d.engine, Cluster: d.cluster, Checkpoints: d.checkpoints, Signer: d.signer, Desk: d.desk,
		Audit: d.acts(), Console: d.atConsole(), Replica: d.currentReplica, Health: d.currentHealth,
		ReportLost: func(device string) error { return d.monitoring.ReportLost(device, true) },
	}
}
