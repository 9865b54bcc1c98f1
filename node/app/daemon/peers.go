package daemon

import (
	"crypto/ed25519"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/replica"
)

// kindDisconnected is the kind of the local items that remember which peers the demo has disconnected.
const kindDisconnected = "cut"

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
				"node.json: máy %v chưa có chứng thư ở đây. Hãy chạy `vungxa repair --from BẢN_SAO_LƯU`, "+
					"hoặc chép lại tệp chứng thư của nó từ nơi đã cấp vào thư mục certificates.",
				"node.json: there is no certificate here for the peer %v; run `vungxa repair --from BACKUP`, "+
					"or copy its certificate again from whoever issued it into the directory certificates", device)
		}
		cut, err := d.engine.Local(kindDisconnected, device.String())
		if err != nil {
			return nil, err
		}
		terms, err := p.Terms.Parse()
		if err != nil {
			return nil, err
		}
		peers = append(peers, replica.Peer{
			Device: device, PeerKey: claims.PeerKey, Address: addressOf(p),
			Cut:   string(cut) == "cut" || d.checkpoints.IsRevoked(device) || d.blocks.IsBlocked(device),
			Terms: terms,
		})
	}
	return peers, nil
}

// Cut disconnects a peer if cut is true, and otherwise reconnects it, for the demo. The choice survives a restart.
func (d *Daemon) Cut(device string, cut bool) error {
	id, err := crdt.ParseDevice(device)
	if err != nil {
		return node.Errorf(node.Invalid, "Mã máy không đọc được: %w", "the device can't be read: %w", err)
	}
	if err := d.replica.SetCut(id, cut); err != nil {
		// The centre is a peer of the uplink's node. No page shows that node's peers, so this choice isn't stored.
		if uplink := d.routing.uplink.Load(); uplink != nil && uplink.replica.SetCut(id, cut) == nil {
			return nil
		}
		return node.Errorf(node.NotFound, "Nút này không có đường truyền tới máy đó: %w",
			"this node has no connection to that device: %w", err)
	}
	state := "whole"
	if cut {
		state = "cut"
	}
	return d.engine.StoreLocal(kindDisconnected, id.String(), []byte(state))
}

// neighbours returns the peer keys of the machines that may connect although node.json doesn't name them.
func (d *Daemon) neighbours() (keys []ed25519.PublicKey) {
	for _, c := range d.self.Directory.All() {
		if _, ok := d.acceptPeer(c.PeerKey); ok {
			keys = append(keys, c.PeerKey)
		}
	}
	return keys
}

// acceptPeer reports whether a machine that node.json doesn't name may sync, which it may if it is certified for a
// scope that is kept here. A peer that the demo has disconnected stays so.
func (d *Daemon) acceptPeer(key ed25519.PublicKey) (replica.Peer, bool) {
	claims, ok := d.self.Directory.ByPeerKey(key)
	if !ok || claims.Device == d.self.Claims.Device {
		return replica.Peer{}, false
	}
	shares := false
	for _, scope := range d.self.Config.Scopes {
		shares = shares || claims.Covers(scope)
	}
	cut, err := d.engine.Local(kindDisconnected, claims.Device.String())
	return replica.Peer{Device: claims.Device, PeerKey: claims.PeerKey, Cut: string(cut) == "cut"}, shares && err == nil
}

// addressOf returns where to call a peer, or "" if the peer calls this node.
func addressOf(p datadir.Peer) string {
	if p.Address == "" && p.Thin != "" {
		return transport.ThinOnly + p.Thin
	}
	return p.Address
}
