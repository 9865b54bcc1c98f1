package daemon

import (
	"crypto/ed25519"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/allowance"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) newAllowance() *allowance.Service {
	zone := d.pack.Zone()
	d.routing.meter = allowance.Open(allowance.Config{
		Items: d.engine, Directory: d.self.Directory, Log: d.opts.Log,
		Now: func() time.Time { return d.opts.Now().In(zone) },
		Changed: func() {
			d.replica.Speak()
			d.replica.Announce()
			d.heartbeats.SendNow()
			d.transfer.Review()
			d.routing.changed.Notify()
		},
	})
	return &allowance.Service{
		Meter: d.routing.meter, Index: d.engine.AttachmentIndex(), Attachments: d.attachments,
		Scopes: d.self.Config.Scopes, AwaitsUpdate: d.transfer.Awaits, MainIsLow: d.mainIsLow,
	}
}

// trafficCounter returns what the links report their traffic to, or nil on a server.
func (d *Daemon) trafficCounter() func(ed25519.PublicKey, int) {
	if d.routing.meter == nil {
		return nil
	}
	return d.routing.meter.Count
}

func (d *Daemon) mainIsLow() bool {
	return d.routing.caller.ReliesOnMain() &&
		allowance.MainIsLow(d.self.Directory, d.health.Machines(), d.self.Config.Scopes[0], d.opts.Now())
}

// filesWait reports whether this office's files wait for its allowance.
func (d *Daemon) filesWait() bool { return d.routing.meter.IsLow() || d.mainIsLow() }

func (d *Daemon) filesWaitFor(peer crdt.Device) bool {
	claims, known := d.self.Directory.ByDevice(peer)
	return known && claims.Role == identity.RoleHub && d.filesWait()
}

// fileWaits reports whether an allowance keeps an attachment from where it is missing.
func (d *Daemon) fileWaits(scope crdt.Scope, here, atProvince bool) bool {
	if d.files.Server {
		isCommunes := scope != d.self.Config.Scopes[0]
		return !here && isCommunes && allowance.MainIsLow(d.self.Directory, d.health.Machines(), scope, d.opts.Now())
	}
	return here != atProvince && d.filesWait()
}
