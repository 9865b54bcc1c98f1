package members

import (
	"bytes"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/replica"
)

// An office learns the members' addresses from the member that it syncs with. They travel as an aside, which is a
// message beside the entries, as heartbeats do.

// nameAddresses is an office's local item of kindMembers, with the addresses that it received last.
const nameAddresses = "places"

// maxAnnouncements is in how many sessions a machine is sent each roster's addresses. Nothing acknowledges them, and a
// connection may break.
const maxAnnouncements = 3

// WrapAsides adds the members' addresses to the node's asides, and relays the heartbeats among them to other members.
func (c *Cluster) WrapAsides(inner replica.Asides) replica.Asides { return asides{inner, c} }

type asides struct {
	replica.Asides
	cluster *Cluster
}

func (a asides) Talk(peer crdt.Device) replica.Talk {
	return &sessionAsides{Talk: a.Asides.Talk(peer), cluster: a.cluster, peer: peer}
}

func (a asides) Write(to crdt.Device, limit int) ([][]byte, error) {
	roster, _ := a.cluster.known()
	if len(roster.Members) == 0 || a.cluster.isServer(to) {
		return a.Asides.Write(to, limit)
	}
	addresses, err := roster.Word()
	messages, innerErr := a.Asides.Write(to, limit-1)
	return append(messages, addresses), errors.Join(err, innerErr)
}

func (a asides) Read(from crdt.Device, message []byte) error {
	return errors.Join(a.cluster.receiveAside(from, message), a.Asides.Read(from, message))
}

// sessionAsides are the asides of one sync session.
type sessionAsides struct {
	replica.Talk
	cluster *Cluster
	peer    crdt.Device
	serial  uint64 // of the newest roster that this session has dealt with
}

// Next sends new addresses even if the connection isn't idle, because a busy one may never be.
func (s *sessionAsides) Next(idle bool) ([]byte, error) {
	if roster, _ := s.cluster.known(); roster.Serial > s.serial {
		s.serial = roster.Serial
		if !s.cluster.isServer(s.peer) && s.cluster.countAnnouncement(s.peer) {
			return roster.Word()
		}
	}
	return s.Talk.Next(idle)
}

func (s *sessionAsides) Heard(message []byte) error {
	return errors.Join(s.cluster.receiveAside(s.peer, message), s.Talk.Heard(message))
}

// countAnnouncement counts one more announcement to a machine, and reports whether it should be sent.
func (c *Cluster) countAnnouncement(to crdt.Device) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.announced[to]++
	return c.announced[to] <= maxAnnouncements
}

// receiveAside relays any aside on a server. In an office, it stores addresses that come from a server.
func (c *Cluster) receiveAside(from crdt.Device, message []byte) error {
	if c.cfg.Raft() != nil {
		c.queueHeartbeat(from, message)
		return nil
	}
	if !c.isServer(from) || Places(message) == nil {
		return nil
	}
	stored, err := c.cfg.Unfiltered.Local(kindMembers, nameAddresses)
	if err != nil || bytes.Equal(stored, message) {
		return err
	}
	defer c.wakeAddresses.Notify()
	return store.IgnoreReadOnly(c.cfg.Unfiltered.StoreLocal(kindMembers, nameAddresses, message))
}
