package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"net"
	"slices"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/allowance"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/redial"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// This file wires how a node reaches the server above it, and how a server tells where it is.

// routing is the state that the router, which chooses how to reach the province or the centre, shares with the parts.
type routing struct {
	settings  connections.Settings   // an uplink is given those of its server, where they are entered
	connected loop.Signal            // a server has been reached
	uplink    atomic.Pointer[Daemon] // on a province's server: its uplink's node, once that is open
	changed   loop.Signal            // an administrator has changed the settings
	chooser   *transport.Chooser     // on a running node that has the thin link
	publisher *fallback.Publisher    // on a running main machine
	caller    *fallback.Caller       // on a running PC
	meter     *allowance.Meter       // on an office's machine
	pacer     *redial.Pacer          // likewise
	online    *online.Watch          // likewise
}

// makeRouter constructs the router, which chooses the address and proxy by which to reach the province or the centre.
func (d *Daemon) makeRouter() {
	if !d.isUplink {
		d.routing.settings = connections.Settings{
			Items: d.engine, Inherited: func() *connections.Inherited { return d.routing.caller.Inherited() },
		}
	}
	d.routing.connected, d.routing.changed = loop.NewSignal(), loop.NewSignal()
	d.router = connections.New(connections.Config{
		Self: d.self, Settings: d.routing.settings, PacketClock: d.packetTime,
		Peers: func() ([]datadir.Peer, error) {
			peers, err := d.configuredPeers()
			return append(peers, d.routing.caller.Calling()...), err
		},
		Announced:     d.announcedAddresses,
		AnnouncedThin: func(server crdt.Device) ([]string, error) { return addresses.AnnouncedThin(d.engine, server) },
		Connected:     d.routing.connected.Notify, Log: d.opts.Log,
	})
}

// announcedAddresses returns the addresses of a server's announcements, the newest first.
func (d *Daemon) announcedAddresses(server crdt.Device) ([][]string, error) {
	announced, err := addresses.Announced(d.engine, server)
	if err != nil || !d.isUplink {
		return announced, err
	}
	adopted, err := provincejoin.AdoptedAddresses(d.engine, server)
	if adopted != nil && !slices.ContainsFunc(announced, func(a []string) bool { return slices.Equal(a, adopted) }) {
		announced = append(announced, adopted)
	}
	return announced, err
}

// configuredPeers reads node.json again, because joining and new members change it while the node runs.
func (d *Daemon) configuredPeers() ([]datadir.Peer, error) {
	config, err := datadir.ReadConfig(d.dir)
	if err != nil {
		return nil, err
	}
	return config.Peers, nil
}

func (d *Daemon) waysService() *connections.Service {
	caller := func() *Daemon { return cmp.Or(d.routing.uplink.Load(), d) }
	return &connections.Service{
		Settings: d.routing.settings, Router: func() *connections.Router { return caller().router },
		Changed: func() {
			n := caller()
			n.provinceJoiner().RetrySoon()
			n.routing.changed.Notify()
			if n.replica != nil {
				n.replica.Kick()
			}
		},
		Audit: d.acts().Note, Console: d.atConsole(),
	}
}

// Connection changes this machine's proxy or the server's address, and returns the resulting routes to the server.
func (d *Daemon) Connection(
	ctx context.Context, change connections.ConnectionChange,
) (connections.ConnectionSettings, error) {
	return d.waysService().Do(ctx, change)
}

func (d *Daemon) officeAddressesPart() part.Part {
	servers := func() (map[string]string, error) {
		if len(d.routing.caller.Calling()) > 0 { // The province must not take it that the main machine knows them.
			return nil, nil
		}
		return d.router.InUse()
	}
	return addresses.Office{
		Engine: d.engine, Servers: servers, Reaches: d.router.Reaches, Connected: d.routing.connected,
	}.Part()
}

func (d *Daemon) addressServer() *addresses.Server {
	return &addresses.Server{
		Own:     addresses.Own{Self: d.self, Unfiltered: d.engine, Now: d.opts.Now},
		Default: d.desk.SyncAddress, SaveIn: d.SaveIn, Audit: d.acts().Note, Console: d.atConsole(),
		Joined: d.desk.JoinedCommunes,
	}
}

// Addresses announces a server's public addresses, if the request has any, and returns who has learned them.
func (d *Daemon) Addresses(ctx context.Context, r addresses.AddressRequest) (addresses.ServerAddresses, error) {
	if d.desk == nil {
		return addresses.ServerAddresses{}, province.ErrNoProvince
	}
	return d.addressServer().Do(ctx, r)
}

// summon replaces a thin connection with a peer by TCP.
func (d *Daemon) summon(ctx context.Context, peer ed25519.PublicKey) {
	if d.routing.chooser != nil {
		d.routing.chooser.Summon(ctx, peer)
	}
}

// acceptTunnel hands a tunnelled sync connection to the host. The desk uses it, being constructed before the host.
func (d *Daemon) acceptTunnel(conn net.Conn) error { return d.host.AcceptTunnel(conn) }
