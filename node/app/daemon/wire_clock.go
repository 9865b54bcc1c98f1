package daemon

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/machine/timekeeper"
	"github.com/vungxa/vungxa/sync/identity"
)

// withClock returns options whose Now is the node's time. A node's successors and its uplink share its clock.
func (o Options) withClock(dir string) Options {
	if o.clock != nil {
		return o
	}
	var err error
	o.clock, err = clock.Open(clock.Config{System: o.Now, Uptime: o.Uptime, Boot: heartbeat.BootID(), Dir: dir})
	if err != nil {
		o.Log.Warn("the time of the last run is unknown, so the clock isn't compared with it", "error", err)
	}
	if o.Uptime != nil {
		o.Now = o.clock.Now
	}
	return o
}

// keepClock stores the clock's state now and at the end, for a node that may date something.
func (d *Daemon) keepClock() error {
	if d.self.Claims.Role == identity.RoleHub {
		d.opts.clock.AsServer()
	}
	save := func() error {
		if err := d.opts.clock.Save(); err != nil { // A full disk must not keep anybody from reading.
			d.opts.Log.Warn("the time of this run can't be stored", "error", err)
		}
		return nil
	}
	d.onClose(save)
	return save()
}

// Timekeeper returns the service by which a person confirms or corrects the node's time.
func (d *Daemon) Timekeeper() *timekeeper.Service {
	return &timekeeper.Service{
		Env: d.env(), IsServer: d.self.Claims.Role == identity.RoleHub, Rights: d.pack.Rights,
		ConsoleUser: d.atConsole,
		TellPeers:   func() { d.replica.Speak() },
		SetSystem:   d.opts.SetSystemClock, IsDemo: d.self.Config.Demo,
	}
}

// describePeer returns what the clock needs to know of a device.
func (d *Daemon) describePeer(device crdt.Device) clock.Peer {
	claims, _ := d.self.Directory.ByDevice(device)
	if d.self.Claims.Role == identity.RoleHub { // Every commune has a "main machine".
		claims.Name += ", " + claims.Issuer
	}
	peer := clock.Peer{
		Device: device.String(), Name: claims.Name, IsServer: claims.Role == identity.RoleHub,
	}
	if len(claims.Scopes) > 0 { // They are sorted, so an office's own comes first.
		peer.Office = string(claims.Scopes[0])
	}
	return peer
}
