package doctor

import (
	"crypto/ed25519"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// WaysOf returns a router's ways to the servers above a node, and the addresses that node.json gives its other peers.
func WaysOf(router *connections.Router, dir string) ([]connections.Way, error) {
	all, err := router.List()
	if err != nil {
		return nil, err
	}
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return all, err
	}
	for _, peer := range configuredPeers(config) {
		if peer.Address != "" && !slices.ContainsFunc(all, func(w connections.Way) bool { return w.Server == peer.Device }) {
			all = append(all, connections.Way{Server: peer.Device, Address: peer.Address, Kind: connections.TCP})
		}
	}
	return all, nil
}

func configuredPeers(config *datadir.Config) []datadir.Peer {
	if config.Group == nil {
		return config.Peers
	}
	return slices.Concat(config.Peers, config.Group.Members)
}

// IdlePeers returns the peers that node.json names, for a node that isn't running here.
func IdlePeers(self *datadir.Self, lastContactMS map[crdt.Device]int64) (peers []PeerStatus) {
	for _, peer := range self.Config.Peers {
		device, _ := crdt.ParseDevice(peer.Device) // Starting the node reports a malformed one.
		if claims, known := self.Directory.ByDevice(device); known {
			peers = append(peers, PeerStatus{
				Device: peer.Device, Name: claims.Name, Kind: KindOf(claims), State: Unknown, Address: peer.Address,
				LastContactMS: lastContactMS[device],
			})
		}
	}
	return peers
}

// FromPublicFiles returns the Service of a node whose store isn't open. It completes a Config that has only Dir,
// Version, State, Unopened, Now and Log. The node's own key is sealed, so it probes with a new one, which shows whether
// a peer answers but not whether it would accept this machine.
func FromPublicFiles(cfg Config, rand io.Reader) (*Service, error) {
	self, err := datadir.ReadPublic(cfg.Dir)
	if err != nil {
		return nil, err
	}
	if _, self.Keys.Peer, err = ed25519.GenerateKey(rand); err != nil {
		return nil, err
	}
	router := connections.New(connections.Config{
		Self: self, Log: cfg.Log, Peers: func() ([]datadir.Peer, error) { return self.Config.Peers, nil },
		Announced: func(crdt.Device) ([][]string, error) { return nil, nil }, PacketClock: cfg.Now,
	})
	network := Network{
		Peers: func() []PeerStatus { return IdlePeers(self, nil) },
		Ways:  func() ([]connections.Way, error) { return WaysOf(router, cfg.Dir) }, Probe: router.Probe,
		Name: func(device crdt.Device) string {
			claims, _ := self.Directory.ByDevice(device)
			return claims.Name
		},
	}
	cfg.Self, cfg.Networks = self, func() []Network { return []Network{network} }
	cfg.Province = func() string { return provincejoin.ProvinceName(self) }
	cfg.Room = func() (store.Room, error) { return store.RoomAt(cfg.Dir) }
	return New(cfg), nil
}
