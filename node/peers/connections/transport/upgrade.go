package transport

import (
	"context"
	"crypto/ed25519"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

// A thin connection that carries busyBytes within busyTime, which is 260 kbit/s, has much to send and a link that
// suits TCP. Its own narrow window would then be the limit.
const (
	busyBytes = 96 << 10
	busyTime  = 3 * time.Second
)

// upgradingConn is a thin connection that tries the fast carrier when it is busy, at most once in fastPause.
type upgradingConn struct {
	replica.Conn
	now     func() time.Time
	upgrade func()

	mu        sync.Mutex // guards what follows
	bytes     int
	since     time.Time // when the count of bytes began
	notBefore time.Time // of the next try
}

// upgrading returns a thin connection that closes itself once the fast carrier has connected in its place. If that
// fails, the thin connection goes on undisturbed.
func (f *Fallback) upgrading(thin replica.Conn, fastAt string, peer ed25519.PublicKey) replica.Conn {
	return &upgradingConn{Conn: thin, now: f.now, upgrade: func() {
		// The peer closes the thin connection when it accepts this one, so that must not end the call.
		fast, err := f.dialFast(context.Background(), fastAt, peer, true)
		if err != nil {
			f.log.Debug("files stay on the thin link", "error", err)
			return
		}
		_ = thin.Close() // Its session notices, and the replica calls again.
		select {
		case f.upgraded(peer) <- fast:
		case <-time.After(WayTimeout):
			_ = fast.Close() // Nobody has come for it.
		}
	}}
}

// upgraded returns the channel on which a fast connection waits for the next call to a peer.
func (f *Fallback) upgraded(peer ed25519.PublicKey) chan replica.Conn {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.upgrades[string(peer)] == nil {
		f.upgrades[string(peer)] = make(chan replica.Conn)
	}
	return f.upgrades[string(peer)]
}

// ReadFrame implements replica.Conn.
func (c *upgradingConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	c.count(frame)
	return frame, err
}

// WriteFrames implements replica.Conn.
func (c *upgradingConn) WriteFrames(frames [][]byte) error {
	c.count(frames...)
	return c.Conn.WriteFrames(frames)
}

func (c *upgradingConn) count(frames ...[]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.now()
	if now.Sub(c.since) > busyTime {
		c.bytes, c.since = 0, now
	}
	for _, frame := range frames {
		c.bytes += len(frame)
	}
	if c.bytes >= busyBytes && !now.Before(c.notBefore) {
		c.notBefore = now.Add(fastPause)
		go c.upgrade()
	}
}
