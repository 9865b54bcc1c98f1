package replica

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Nearby reports a local address at which the device with this key was discovered. It is kept until the next start. A
// device that isn't in the Config becomes a peer if Config.Meets agrees. Of two devices that find each other, the one
// with the smaller key dials. A peer that also has a configured address is dialled at both in turn.
func (r *Replica) Nearby(key ed25519.PublicKey, address string) error {
	p := r.byKey(key)
	if p == nil {
		met, ok := r.meets(key)
		if !ok {
			return nil
		}
		if err := r.add(met); err != nil {
			return err
		}
		r.announce()
		if p = r.byKey(key); p == nil {
			return nil // It was removed at once.
		}
	}
	if p.Address == "" && bytes.Compare(r.ownKey, key) > 0 {
		return nil // the peer dials
	}
	p.found(address)
	return nil
}

// Add makes a device a peer while the replica runs. One that is a peer already stays as it is.
func (r *Replica) Add(p Peer) error {
	if r.peer(p.Device) != nil {
		return nil
	}
	if err := r.add(p); err != nil {
		return err
	}
	r.announce()
	return nil
}

// Remove ends the calls to a peer and its session, and takes it off the list. It waits until the session is over or
// abandoned. The device becomes a peer again if it connects and Config.Meets agrees.
func (r *Replica) Remove(d crdt.Device) {
	p := r.peer(d)
	if p == nil {
		return
	}
	r.listing.Lock()
	end := p.end
	r.listing.Unlock()
	if end != nil {
		end()
	}
	r.listing.Lock()
	r.peers = slices.DeleteFunc(slices.Clone(r.peers), func(other *peer) bool { return other == p })
	r.listing.Unlock()
	r.announce()
}

func (r *Replica) meets(key ed25519.PublicKey) (Peer, bool) {
	if r.cfg.Meets == nil || r.ownKey.Equal(key) {
		return Peer{}, false
	}
	return r.cfg.Meets(key)
}

// caller returns the peer for an incoming connection's key, or nil if it isn't accepted.
func (r *Replica) caller(key ed25519.PublicKey) *peer {
	if p := r.byKey(key); p != nil {
		return p
	}
	met, ok := r.meets(key)
	if !ok {
		return nil
	}
	if err := r.add(met); err != nil {
		return r.byKey(key) // it was added concurrently
	}
	r.announce()
	return r.byKey(key)
}

// found records a discovered address, and dials a new one at once.
func (p *peer) found(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.nearby == address {
		return
	}
	p.nearby = address
	p.failures, p.notBefore = 0, time.Time{}
	p.nudge()
}

// place returns the address at which to dial the peer, or "". Failures alternate the discovered and the configured one.
func (p *peer) place() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.nearby != "" && (p.Address == "" || p.failures%2 == 0) {
		return p.nearby
	}
	return p.Address
}
