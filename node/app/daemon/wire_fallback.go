package daemon

import (
	"time"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// newOnline must be listed before fallbackPart.
func (d *Daemon) newOnline() *online.Watch {
	d.routing.online = &online.Watch{
		Peers: d.peerStates, RoleOf: d.roleOf, Unsent: d.engine.Unsent, Elapsed: d.opts.clock.Elapsed,
		OfMain:  func() *online.ProvinceLink { return d.routing.caller.MainsLink() },
		Changed: []func() <-chan struct{}{d.Changed, d.engine.Changed}, Announce: func() { d.replica.Announce() },
	}
	return d.routing.online
}

// fallbackPart lets a main machine publish its servers, and a PC call them while that machine is away.
func (d *Daemon) fallbackPart() part.Part {
	revoked := func() bool { return d.revocation.RevokedAtMS() != 0 }
	if d.self.Claims.Role == identity.RoleBox {
		d.routing.publisher = &fallback.Publisher{
			Directory: d.self.Directory, Settings: d.routing.settings, Peers: d.configuredPeers, Revoked: revoked,
			PeersChanged: d.Changed, SettingsChanged: d.routing.changed, Speak: func() { d.replica.Speak() },
			AllowanceMB: d.routing.meter.LimitMB, Link: d.routing.online.Link,
		}
		return d.routing.publisher.Part()
	}
	d.routing.caller = fallback.NewCaller(fallback.Config{
		Self: d.self, Store: d.store, Engine: d.engine, Syncer: func() fallback.Syncer { return d.replica },
		Revoked: revoked, IsLocked: discovery.IsLocked, SendHeartbeat: d.heartbeats.SendNow,
		Elapsed: d.opts.clock.Elapsed, Now: d.officeTime, Log: d.opts.Log,
	})
	return d.routing.caller.Part()
}

// officeTime returns the time in which a link's permitted hours are given.
func (d *Daemon) officeTime() time.Time { return d.opts.Now().In(d.pack.Zone()) }

func (d *Daemon) withFallback(asides replica.Asides) replica.Asides {
	switch {
	case d.routing.publisher != nil:
		return d.routing.publisher.Asides(asides)
	case d.routing.caller != nil:
		return d.routing.caller.Asides(asides)
	}
	return asides
}
