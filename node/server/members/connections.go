package members

import (
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/replica"
)

// Connected returns which machines have a sync session with this node or with another member. It includes this node.
func (c *Cluster) Connected() map[crdt.Device]bool {
	connected := map[crdt.Device]bool{c.self.Claims.Device: true}
	if r := c.cfg.Replica(); r != nil {
		for _, peer := range r.Peers() {
			connected[peer.Device] = peer.Connected
		}
	}
	for _, device := range c.ConnectedElsewhere() {
		connected[device] = true
	}
	return connected
}

// VisiblePeers returns the connections that people are shown. An office sees its province as one peer: the member that
// it is connected to, or was last. A member doesn't see the other members here, because they have their own page.
func (c *Cluster) VisiblePeers() []replica.State {
	peers := c.cfg.Replica().Peers()
	if c.certifiedGroup().Epoch <= 1 && !c.Clustered() {
		return peers
	}
	var best *replica.State
	for _, peer := range peers {
		if c.cfg.Raft() == nil && c.isServer(peer.Device) && (best == nil || c.rank(peer) > c.rank(*best)) {
			best = &peer
		}
	}
	if c.Clustered() {
		c.addContactsElsewhere(peers)
	}
	return slices.DeleteFunc(peers, func(peer replica.State) bool {
		return c.isServer(peer.Device) && (best == nil || peer.Device != best.Device)
	})
}

// rank is highest for the connection to a member that best stands for the province.
func (c *Cluster) rank(member replica.State) int64 {
	switch {
	case member.Connected:
		return math.MaxInt64
	case c.IsFormer(member.Device):
		return -1
	case member.LastContactMS != nil:
		return *member.LastContactMS
	}
	return 0
}

// addContactsElsewhere keeps an office that has moved to another member from being shown as silent here.
func (c *Cluster) addContactsElsewhere(peers []replica.State) {
	connected, last := c.Connected(), c.cfg.Health().LastContacts()
	for i := range peers {
		peer := &peers[i]
		peer.Connected = connected[peer.Device]
		if ms, known := last[peer.Device]; known {
			peer.LastContactMS = &ms
		}
	}
}
