package link

import (
	"errors"
	"net/netip"
	"sync"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

var errCrowd = errors.New("too many connections of one address that haven't proved a key")

// strangers adds a limit to libp2p's: one address gets only a share of the unauthenticated connections. Otherwise one
// machine that connects and stays silent could lock everyone out.
type strangers struct {
	network.ResourceManager
	most int // of an address

	mu   sync.Mutex // guards from
	from map[netip.Prefix]int
}

// OpenConnection reserves resources for a new connection. It refuses an incoming one if its address already has its
// share of the unauthenticated connections.
func (s *strangers) OpenConnection(dir network.Direction, usefd bool, at ma.Multiaddr) (network.ConnManagementScope, error) {
	ip, err := manet.ToIP(at)
	if dir == network.DirOutbound || err != nil {
		return s.ResourceManager.OpenConnection(dir, usefd, at)
	}
	address, _ := netip.AddrFromSlice(ip)
	address = address.Unmap()
	sender, _ := address.Prefix(min(address.BitLen(), 64)) // an IPv6 host chooses its lower 64 bits
	if !s.enter(sender) {
		return nil, errCrowd
	}
	scope, err := s.ResourceManager.OpenConnection(dir, usefd, at)
	if err != nil {
		s.leave(sender)
		return nil, err
	}
	return &stranger{ConnManagementScope: scope, known: sync.OnceFunc(func() { s.leave(sender) })}, nil
}

func (s *strangers) enter(sender netip.Prefix) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.from[sender] >= s.most {
		return false
	}
	s.from[sender]++
	return true
}

func (s *strangers) leave(sender netip.Prefix) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.from[sender]--; s.from[sender] == 0 {
		delete(s.from, sender)
	}
}

// stranger is an incoming connection's resource scope. It counts against its address until it authenticates or ends.
type stranger struct {
	network.ConnManagementScope
	known func()
}

func (s *stranger) SetPeer(id peer.ID) error {
	err := s.ConnManagementScope.SetPeer(id)
	if err == nil {
		s.known()
	}
	return err
}

func (s *stranger) Done() {
	s.known()
	s.ConnManagementScope.Done()
}
