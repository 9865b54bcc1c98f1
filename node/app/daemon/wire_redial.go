package daemon

import (
	"context"
	"crypto/ed25519"
	"net"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/connections/redial"
	"github.com/vungxa/vungxa/sync/identity"
)

// movedPatience is how long a connection has to show that it has survived a change of the network.
const movedPatience = 5 * time.Second

func (d *Daemon) redialPart() part.Part {
	d.routing.pacer = redial.New(redial.Config{
		HasWork: d.hasWorkToSend, Addresses: net.InterfaceAddrs, Elapsed: d.opts.clock.Elapsed,
		Count: d.routing.meter.Count,
		IsServer: func(peer ed25519.PublicKey) bool {
			claims, known := d.self.Directory.ByPeerKey(peer)
			return known && claims.Role == identity.RoleHub
		},
		CallNow: func(ctx context.Context) {
			d.replica.NetworkChanged()
			for _, p := range d.replica.Peers() {
				if p.Connected && p.Address != "" {
					d.host.Check(ctx, p.PeerKey, movedPatience)
				}
			}
		},
	})
	return part.Part{Name: "redial", Loops: []loop.Loop{d.routing.pacer.Loop()}}
}

// hasWorkToSend reports whether the province lacks a save or a file that this machine may send to a peer now.
func (d *Daemon) hasWorkToSend() (bool, error) {
	mayCall, withFiles := false, false
	for _, p := range d.replica.Peers() {
		if p.Address != "" && !p.Cut && p.Terms.Allows(d.officeTime()) {
			mayCall, withFiles = true, withFiles || !p.Terms.RecordsOnly && !d.filesWaitFor(p.Device)
		}
	}
	if !mayCall {
		return false, nil
	}
	if unsent, _, err := d.engine.Unsent(); err != nil || unsent > 0 || !withFiles {
		return unsent > 0, err
	}
	unconfirmed, err := d.engine.Unsure(d.self.Config.Scopes, 1) // Those that are here come first.
	if err != nil || len(unconfirmed) == 0 {
		return false, err
	}
	return d.attachments.Has(unconfirmed[0])
}
