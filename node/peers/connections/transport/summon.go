package transport

import (
	"context"
	"crypto/ed25519"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

// summonWait allows for a caller's backoff, a thin call that is turned away, and connecting by TCP.
const summonWait = 45 * time.Second

// Summon replaces a thin connection with a peer by TCP, which alone can carry a page, and waits for that. If the peer
// has called, it hangs up and turns the next thin call away. A peer without TCP is let in at the call after that.
func (c *Chooser) Summon(ctx context.Context, peer ed25519.PublicKey) {
	done := make(chan struct{})
	before := c.update(peer, func(s *linkState) {
		if s.calledThin != nil {
			s.summoned, s.turnAway, s.calledThin = done, true, nil
		}
	})
	switch {
	case before.calledThin != nil:
		_ = before.calledThin.Close() // Its session notices.
	case before.leaveThin != nil:
		go func() { before.leaveThin(); close(done) }()
	default:
		return
	}
	select {
	case <-done:
	case <-ctx.Done():
	case <-time.After(summonWait):
	}
}

// admits notes a call from a peer, and reports whether it is to be taken.
func (c *Chooser) admits(conn replica.Conn, isThin bool) bool {
	before := c.update(conn.PeerKey(), func(s *linkState) {
		turnAway := s.turnAway && isThin
		if s.turnAway, s.calledThin = false, nil; turnAway {
			return
		}
		if isThin {
			s.calledThin = conn
		}
		if s.summoned != nil {
			close(s.summoned)
			s.summoned = nil
		}
	})
	return !isThin || !before.turnAway
}
