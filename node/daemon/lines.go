package daemon

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// maxPeers bounds connections: a province has a few hundred communes, each with
// a box and some laptops.
const maxPeers = 4096

// listenSync opens the port for other nodes. Only devices whose certificate is
// known get past the handshake.
func (d *Daemon) listenSync() (err error) {
	address := d.self.Config.Sync
	c := link.Config{Key: d.self.Keys.Peer, Listen: address, Allow: d.self.Directory.Allows, MaxConns: maxPeers, Log: d.opts.Log}
	if d.cluster.Clustered() {
		c.Streams = cluster.Streams
	}
	d.host, err = link.New(c)
	if errors.Is(err, link.ErrPortTaken) {
		return PortTaken(address, "node.json: sync", err)
	}
	if err != nil {
		return fmt.Errorf("listen for other nodes on %s: %w", address, err)
	}
	d.onClose(d.host.Close)
	return nil
}

// openHub opens raft where the node is a member of a hub.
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

// retryMax is how long a peer that can't be reached is left alone at most: a line
// that is back is used while an officer still looks.
const retryMax = 15 * time.Second

// openReplica prepares the lines to the peers that node.json names.
func (d *Daemon) openReplica() error {
	peers, err := d.peers()
	if err != nil {
		return err
	}
	d.replica, err = replica.New(d.replicaConfig(peers, d.cluster.WrapCarrier(d.carrier(peers))))
	return err
}

func (d *Daemon) replicaConfig(peers []replica.Peer, carrier replica.Carrier) replica.Config {
	return replica.Config{
		Root: d.self.Authority, Certificate: d.self.Certificate, Directory: d.self.Directory,
		Scopes: d.self.Config.Scopes, Peers: peers,
		Log: d.cluster.SharingEngine(), Ingest: d.ingest, Sign: d.receipt, Hear: contactRecorder{d.engine, d.health}, Asides: d.cluster.WrapAsides(d.health), Notes: d.engine, Files: d.transfer.Beside(d.files), Checkpoints: d.checkpoints, Carrier: carrier, Meets: d.meets,
		Incarnation: d.engine.Incarnation,

		Cut:  func(log crdt.LogID) (uint64, bool) { return d.engine.Authority(log.Scope).Cut(log) },
		Now:  func() time.Time { return d.opts.Now().In(d.Pack().Zone()) }, // hours of a line are the office's
		Rand: d.opts.Rand, Logger: d.opts.Log, RetryMax: retryMax,
	}
}

// cutLines is the local item that remembers which lines the demo has cut.
const cutLines = "cut"

func (d *Daemon) peers() ([]replica.Peer, error) {
	var peers []replica.Peer
	for _, p := range d.self.Config.Peers {
		device, err := crdt.ParseDevice(p.Device)
		if err != nil {
			return nil, fmt.Errorf("node.json: peers: %w", err)
		}
		claims, ok := d.self.Directory.ByDevice(device)
		if !ok {
			return nil, node.Errorf(node.Invalid,
				"node.json: máy %v chưa có chứng thư ở đây. Hãy chạy `vungxa repair --from BẢN_SAO_LƯU`, hoặc chép lại tệp chứng thư của nó từ nơi đã cấp vào thư mục certificates.",
				"node.json: there is no certificate here for the peer %v; run `vungxa repair --from BACKUP`, or copy its certificate again from whoever issued it into the directory certificates", device)
		}
		cut, err := d.engine.Local(cutLines, device.String())
		if err != nil {
			return nil, err
		}
		terms, err := p.Terms.Parse()
		if err != nil {
			return nil, err
		}
		peers = append(peers, replica.Peer{
			Device: device, PeerKey: claims.PeerKey, Address: addressOf(p), Cut: string(cut) == "cut" || d.checkpoints.IsRevoked(device), Terms: terms,
		})
	}
	return peers, nil
}

// ingest takes verified segments in. Another history than the one that is held is refused in
// the protocol's words.
func (d *Daemon) ingest(ctx context.Context, segments []*wire.Segment) error {
	err := d.takeIn(ctx, segments)
	if errors.Is(err, engine.ErrFork) {
		return reconcile.Refuse(reconcile.Fork, "%v", err)
	}
	return err
}

// takeIn takes segments in: on a hub through raft, but for what fills holes of this
// member alone; elsewhere at once.
func (d *Daemon) takeIn(ctx context.Context, segments []*wire.Segment) (err error) {
	if d.hub == nil {
		return d.engine.Ingest(ctx, segments)
	}
	return d.cluster.Commit(ctx, segments)
}

// receipt signs what this node holds durably; on a hub with the raft index that
// it had applied.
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

// Cut cuts the demo's line to a device, or restores it. The next start keeps that.
func (d *Daemon) Cut(device string, cut bool) error {
	id, err := crdt.ParseDevice(device)
	if err != nil {
		return node.Errorf(node.Invalid, "Mã máy không đọc được: %w", "the device can't be read: %w", err)
	}
	if err := d.replica.SetCut(id, cut); err != nil {
		return node.Errorf(node.NotFound, "Nút này không có đường truyền tới máy đó: %w", "this node has no line to that device: %w", err)
	}
	state := "whole"
	if cut {
		state = "cut"
	}
	return d.engine.StoreLocal(cutLines, id.String(), []byte(state))
}
