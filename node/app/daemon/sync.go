package daemon

import (
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// maxPeers bounds the connections. A province has up to 168 communes, each with a box and some laptops.
const maxPeers = 4096

// listenSync opens the port for other nodes. Only machines with a known certificate get past the handshake.
func (d *Daemon) listenSync() (err error) {
	address := d.self.Config.Sync
	c := link.Config{
		Key: d.self.Keys.Peer, Listen: address, Allow: d.self.Directory.Allows, MaxConns: maxPeers, Log: d.opts.Log,
		Notices: d.revocation, Tunnel: d.router.Tunnel, Count: d.trafficCounter(),
		ConnectTimeout: d.routing.pacer.ConnectTimeout,
	}
	if d.cluster.Clustered() {
		c.Streams = members.Streams
	}
	if d.isUplink {
		c.KeepAlive, c.Stall = uplinkKeepAlive, uplinkStall
	}
	d.host, err = link.New(c)
	isCalled := d.self.Claims.Role == identity.RoleBox || d.self.Claims.Role == identity.RoleHub
	if errors.Is(err, link.ErrPortTaken) && d.opts.SharedPC && !isCalled {
		c.Listen = net.JoinHostPort(ports.HostOf(address), "0")
		d.host, err = link.New(c)
	}
	if errors.Is(err, link.ErrPortTaken) {
		return ports.Taken(address, "node.json: sync", err)
	}
	if err != nil {
		return fmt.Errorf("listen for other nodes on %s: %w", address, err)
	}
	d.onClose(d.host.Close)
	return nil
}

// openHub opens Raft on a server.
func (d *Daemon) openHub() (err error) {
	if d.self.Claims.Role != identity.RoleHub {
		return nil
	}
	if d.hub, err = d.cluster.OpenRaft(d.host, d.sharedItems()); err != nil {
		return err
	}
	d.onClose(d.hub.Close)
	return nil
}

// retryMax is the longest wait before an unreachable peer is called again. It is short so that an officer sees a
// restored connection being used.
const retryMax = 15 * time.Second

// openReplica prepares syncing with the peers that node.json names.
func (d *Daemon) openReplica() error {
	peers, err := d.peers()
	if err != nil {
		return err
	}
	config := d.replicaConfig(peers, d.cluster.WrapCarrier(d.carrier()))
	config.Check, config.Unanswered = d.host.Check, d.routing.pacer.Unanswered
	d.replica, err = replica.New(config)
	return err
}

func (d *Daemon) replicaConfig(peers []replica.Peer, carrier replica.Carrier) replica.Config {
	asides := d.withFallback(d.cluster.WrapAsides(d.health))
	if d.catchUp != nil {
		d.catchUp.Asides, asides = asides, d.catchUp
	}
	d.peerClocks = doctor.NewPeerClocks(asides, func() { d.replica.Speak() }, d.opts.Now)
	if d.opts.Uptime != nil {
		d.peerClocks.Watch(d.opts.clock, d.describePeer)
	}
	return replica.Config{
		Root: d.self.Authority, Certificate: d.self.Certificate, Directory: d.self.Directory,
		Scopes: d.self.Config.Scopes, Peers: peers,
		Log: watchedLog{d.cluster.SharingEngine(), d.rollback}, Ingest: d.ingest, Sign: d.receipt,
		Hear: contactRecorder{d.engine, d.health}, Asides: d.peerClocks, Notes: d.engine,
		Files: d.transfer.Beside(d.files), FilesWait: d.filesWaitFor, Carrier: carrier, Meets: d.acceptPeer,
		FilesRoom:   d.routing.meter.Room,
		Checkpoints: watchedCheckpoints{d.checkpoints, d.rollback},
		Incarnation: d.engine.Incarnation, SharesRaft: d.cluster.SharesRaft, TakesLong: d.cluster.AllReadLong,
		Statements: d.heartbeats.Statements(), Copied: d.health.NoteCopy,
		DiskFull: func(err error) bool { return store.IsReadOnly(err) && !d.store.ReadOnly() && !d.storeHasStopped() },

		Cut: func(log crdt.LogID) (uint64, bool) { return d.engine.Authority(log.Scope).Cut(log) },
		Now: d.officeTime, Rand: d.opts.Rand, Logger: d.opts.Log, RetryMax: retryMax,
	}
}

// ingest stores verified segments from a peer. A fork of a known log becomes the protocol's refusal.
func (d *Daemon) ingest(ctx context.Context, segments []*wire.Segment) error {
	err := d.rollback.Ingest(segments, func() error {
		if d.handback != nil {
			return d.handback.Ingest(ctx, segments, d.commit)
		}
		return d.commit(ctx, segments)
	})
	if errors.Is(err, engine.ErrFork) {
		return reconcile.Refuse(reconcile.Fork, "%v", err)
	}
	if errors.Is(err, hub.ErrLong) {
		return reconcile.Refuse(reconcile.TooLong, "members")
	}
	return err
}

// commit stores segments: through Raft on a server, and directly in an office.
func (d *Daemon) commit(ctx context.Context, segments []*wire.Segment) (err error) {
	if d.hub == nil {
		return d.engine.Ingest(ctx, segments)
	}
	return d.cluster.Commit(ctx, segments)
}

// receipt signs a receipt that this node durably holds a scope's logs up to heads. A server adds its Raft index.
func (d *Daemon) receipt(_ context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error) {
	r := &identity.Receipt{Signer: d.self.Claims.Device, Scope: scope, Heads: heads}
	if d.hub != nil {
		index, err := d.engine.Applied()
		if err != nil {
			return nil, err
		}
		r.HubEpoch, r.Index = d.hub.Epoch(), index
	}
	return r, r.Sign(d.sign)
}

// listenThin opens the thin link if node.json gives it a port or a peer.
func (d *Daemon) listenThin() (err error) {
	wanted := d.self.Config.Thin != ""
	for _, p := range d.self.Config.Peers {
		wanted = wanted || p.Thin != ""
	}
	if !wanted {
		return nil
	}
	if d.self.Keys.Noise == nil {
		d.opts.Log.Warn("no thin link: this device's certificate has no key for it; certify the device again")
		return nil
	}
	d.thin, err = d.newThinHost()
	if errors.Is(err, thin.ErrPortTaken) {
		return ports.Taken(d.self.Config.Thin, "node.json: thin", err)
	}
	if err != nil {
		return node.Errorf(node.Invalid, "node.json: không mở được cổng cho đường truyền chậm (thin) %s: %w",
			"node.json: the port for the thin link (thin) %s can't be opened: %w", d.self.Config.Thin, err)
	}
	d.onClose(d.thin.Close)
	d.opts.Log.Debug("the thin link is open", "address", d.thin.Addr())
	return nil
}

// packetTime reads the clock by which datagrams are timed.
func (d *Daemon) packetTime() time.Time {
	if d.opts.PacketClock != nil {
		return d.opts.PacketClock()
	}
	return d.opts.clock.System()
}

func (d *Daemon) newThinHost() (*thin.Host, error) {
	keys := []*ecdh.PrivateKey{d.self.Keys.Noise}
	if d.self.Keys.NoiseBefore != nil {
		keys = append(keys, d.self.Keys.NoiseBefore)
	}
	return thin.NewHost(thin.HostConfig{
		Keys: keys, Directory: d.self.Directory, Listen: d.self.Config.Thin, MaxLines: maxPeers,
		Now: d.packetTime, Rand: d.opts.Rand, AcceptRevoked: true, Count: d.trafficCounter(),
		Frugal: d.routing.meter.IsLow,
		// Only the chooser dials, so it exists by then.
		Overdue: func(peer ed25519.PublicKey, overdue bool) { d.routing.chooser.ThinOverdue(peer, overdue) },
	})
}

// thinCarrier returns the thin link and a function that aborts its calls to a peer, or nil. If node.json doesn't name
// the thin link, it is opened at the first call.
func (d *Daemon) thinCarrier() (replica.Carrier, func(ed25519.PublicKey)) {
	if d.thin != nil {
		return replica.Over(d.thin), d.thin.Disconnect
	}
	if d.self.Claims.Role == identity.RoleHub || d.self.Keys.Noise == nil {
		return nil, nil
	}
	var host *thin.Host // set before the first call, and so before any is aborted
	later := &transport.OnDemand{Open: func() (_ replica.Carrier, _ func() error, err error) {
		host, err = d.newThinHost()
		return replica.Over(host), host.Close, err
	}}
	d.onClose(later.Close)
	return later, func(peer ed25519.PublicKey) { host.Disconnect(peer) }
}

// fastCarrier returns libp2p, which asks for the reason when it is refused.
func (d *Daemon) fastCarrier() replica.Carrier {
	d.refusals = transport.CountRefusals(replica.Over(d.host))
	d.refusals.AskWhy = d.askWhyRefused
	return d.refusals
}

// carrier returns libp2p together with the thin link, where there is one.
func (d *Daemon) carrier() replica.Carrier {
	slow, abort := d.thinCarrier()
	if slow == nil {
		return d.router.Fast(d.fastCarrier())
	}
	d.routing.chooser = d.router.Carrier(transport.Config{
		Fast: d.fastCarrier(), Thin: d.revocation.OverThinLink(slow, d.opts.Now), AbortThin: abort,
		Now: d.opts.clock.Steady,
	})
	return d.routing.chooser
}

// contactRecorder notes each contact with a peer, for the engine and for the province's list of machines.
type contactRecorder struct {
	engine *engine.Engine
	health *heartbeat.Keeper
}

// Heard records the time of a contact with a peer.
func (c contactRecorder) Heard(device crdt.Device, atMS int64) {
	c.engine.Heard(device, atMS)
	c.health.Touch(device)
}
