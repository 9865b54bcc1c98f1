package daemon

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/server/citizens/websettings"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
)

// makeDesk constructs the service by which a province admits its offices, or the centre its provinces.
func (d *Daemon) makeDesk() (err error) {
	if d.self.Config.Province == nil {
		return nil
	}
	d.desk, err = province.NewDesk(province.DeskConfig{
		Env: d.env(), Dir: d.dir, Self: d.self, Store: d.store, Cluster: d.cluster, Checkpoints: d.checkpoints,
		Rollback: d.rollback, Writer: d.writer, Console: d.atConsole(), Drives: usbdrive.Mounted,
		MemberInvitation: func(id [4]byte) *members.Invitation { return d.admin.Invitation(id) },
		LastContacts:     func() map[crdt.Device]int64 { return d.health.LastContacts() },
		Meet:             func(ctx context.Context, proof []byte) error { return d.handback.Meet(ctx, proof) },
		Forgotten:        func() (map[string]bool, error) { return d.handback.Forgotten() },
		AcceptTunnel:     d.acceptTunnel,
	})
	if err == nil {
		d.makeHandback()
	}
	return err
}

func (d *Daemon) newWebSettings() *websettings.Service {
	s := d.webSettings(d.reload)
	if d.packHas(slipcode.AddressCollection)() && level.Of(d.self.Config.Province.Code) != level.Centre {
		s.Phones = d.publicSettings()
	}
	return s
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

func (d *Daemon) newSigner() *province.Signer {
	d.signer = province.NewSigner(province.SignerConfig{
		Env: d.env(), Self: d.self, Store: d.store, Cluster: d.cluster, Checkpoints: d.checkpoints,
		Raft: d.currentHub,
	})
	return d.signer
}

// revoker returns the service that revokes machines. It must be called after newSigner.
func (d *Daemon) revoker() *province.Revoker {
	return &province.Revoker{
		Env: d.env(), Self: d.self, Cluster: d.cluster, Checkpoints: d.checkpoints, Signer: d.signer,
		Desk: d.desk, AuditLog: d.acts(), Console: d.atConsole(), Replica: d.currentReplica,
		Health:     d.currentHealth,
		ReportLost: func(device string) error { return d.watch.ReportLost(device, true) },
	}
}

// noProvincePart refuses the commands with which a province administers its communes.
func (d *Daemon) noProvincePart() part.Part {
	return part.Part{Name: "no province", Jobs: slices.Concat(
		members.NoAdmin(province.ErrNoProvince).Jobs, province.NoDesk().Jobs, province.NoRevoker(d.provinceName).Jobs,
		part.RefusedJobs(province.ErrNoProvince, addresses.Job, websettings.Job),
	)}
}

// communes returns the communes of a province's server, or the centre's provinces.
func (d *Daemon) communes() []places.Commune {
	_, communes, _ := places.Members(d.self.Config.Province.Code)
	return communes
}
