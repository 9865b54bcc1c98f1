// Package transport chooses how a node reaches a peer: by TCP, or by the thin UDP link. The thin link goes first where
// the link has proved slow or lossy, and TCP elsewhere. Each is tried when the other fails. A connection moves to TCP
// when it carries a fast transfer. The package also notices when a peer keeps refusing this machine.
package transport

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/sync/replica"
)

// ThinOnly is the prefix of the address of a peer that can be reached only by the thin link.
const ThinOnly = "thin/"

// WayTimeout is how long connecting may take where another way could be tried instead.
const WayTimeout = 20 * time.Second

const (
	thinWait = 8 * time.Second // for the first frame; it allows for lost datagrams on a round trip of 1.5 s

	acceptBackoffMin = time.Second
	acceptBackoffMax = 5 * time.Minute
)

// Config is what a Chooser needs. Fields must be set unless their comment says otherwise.
type Config struct {
	Fast, Thin replica.Carrier
	// ThinAddress returns a peer's address on the thin link, or "" if that isn't to be tried.
	ThinAddress func(peer ed25519.PublicKey) string
	// AbortThin stops repeating an unanswered call, as thin.Host.Disconnect does. If that call arrived late, it would
	// displace the session that has begun over TCP.
	AbortThin func(peer ed25519.PublicKey)
	// Ways returns how many addresses Fast tries in turn. Each gets the whole timeout. It may be nil.
	Ways func(address string, peer ed25519.PublicKey) int
	// Recall and Remember keep a peer's Memory across restarts. Both may be nil.
	Recall   func(peer ed25519.PublicKey) Memory
	Remember func(peer ed25519.PublicKey, m Memory)
	Now      func() time.Time // only for durations, so setting the clock shouldn't affect it
	Log      *slog.Logger
}

// Chooser is a [replica.Carrier] that chooses between two carriers by what earlier calls have shown.
type Chooser struct {
	cfg Config

	mu    sync.Mutex            // guards links, and what they hold
	links map[string]*linkState // by peer key

	startAccepting sync.Once
	accepted       chan replica.Conn
}

// linkState is what is known of the link to one peer.
type linkState struct {
	Memory
	thinMissed bool              // the thin link went first and was silent, so the next call is by TCP
	failures   int               // calls by TCP that have failed since the peer last answered on either carrier
	fastUntil  time.Time         // TCP goes first until then, after a fast transfer or at the peer's wish
	moving     chan replica.Conn // gives the connection that is being made in the background; nil if none is

	calledThin replica.Conn  // the peer's latest call, if that came over the thin link
	turnAway   bool          // its next call over the thin link isn't taken
	summoned   chan struct{} // closed when its next call is taken; may be nil
}

// NewChooser combines two carriers.
func NewChooser(cfg Config) *Chooser {
	return &Chooser{cfg: cfg, links: map[string]*linkState{}, accepted: make(chan replica.Conn)}
}

// update changes what is known of a link, and returns what was known before. change may be nil.
func (c *Chooser) update(peer ed25519.PublicKey, change func(*linkState)) (before linkState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	state := c.links[string(peer)]
	if state == nil {
		state = &linkState{}
		if c.links[string(peer)] = state; c.cfg.Recall != nil {
			state.Memory = c.cfg.Recall(peer)
		}
	}
	if before = *state; change != nil {
		change(state)
	}
	if state.Memory != before.Memory && c.cfg.Remember != nil {
		c.cfg.Remember(peer, state.Memory)
	}
	return before
}

// Dial implements replica.Carrier. A call on the thin link always seems to succeed. If nothing arrives, its ReadFrame
// fails with [replica.ErrOtherWay] or [replica.ErrNoAnswer].
func (c *Chooser) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	if at, only := strings.CutPrefix(address, ThinOnly); only {
		return c.cfg.Thin.Dial(ctx, at, peer)
	}
	if conn, err := c.awaitMove(ctx, peer); conn != nil || err != nil {
		return conn, err
	}
	to := target{c, peer, address, c.cfg.ThinAddress(peer)}
	state := c.update(peer, func(s *linkState) { s.thinMissed = false })
	thinTried := state.thinMissed
	if to.thinAt != "" && !thinTried && state.ThinFirst() && !c.cfg.Now().Before(state.fastUntil) {
		if conn, err := to.dialThinFirst(ctx, state.failures == 0); err == nil {
			return conn, nil
		}
		thinTried = true
	}
	// Every other call may take as long as TCP needs, since the link may be very slow and drop UDP too.
	conn, err := to.dialFast(ctx, state.failures%2 == 0 && state.SkipThin <= 0, false)
	switch {
	case err == nil && thinTried && state.failures == 0:
		c.update(peer, func(s *linkState) { s.SkipThin = doubted })
		fallthrough
	case err == nil:
		return to.watchFast(conn, thinTried), nil
	case thinTried || to.thinAt == "" || ctx.Err() != nil:
		return nil, err
	}
	return to.dialThinLast(ctx, err)
}

// target is a peer with its addresses. thinAt may be empty.
type target struct {
	*Chooser
	peer           ed25519.PublicKey
	fastAt, thinAt string
}

// dialFast calls by TCP. wasUp says that the thin link is working at this moment.
func (t target) dialFast(ctx context.Context, hurried, wasUp bool) (replica.Conn, error) {
	if hurried && t.thinAt != "" {
		timeout := WayTimeout
		if t.cfg.Ways != nil {
			timeout *= time.Duration(t.cfg.Ways(t.fastAt, t.peer))
		}
		limited, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		ctx = limited
	}
	began := t.cfg.Now()
	conn, err := t.cfg.Fast.Dial(ctx, t.fastAt, t.peer)
	t.update(t.peer, func(s *linkState) {
		if err == nil {
			s.failures = 0
			s.fastConnected(t.cfg.Now().Sub(began), wasUp)
		} else if !errors.Is(ctx.Err(), context.Canceled) {
			if s.fastFailed(wasUp); !wasUp {
				s.failures++
			}
		}
	})
	return conn, err
}

func (t target) dialThinFirst(ctx context.Context, wasUp bool) (replica.Conn, error) {
	return t.dialThin(ctx, replica.ErrOtherWay, func(s *linkState, took time.Duration, err error) {
		switch {
		case err == nil:
			s.thinAnswered(took, wasUp)
		case errors.Is(err, io.EOF): // The peer has hung up, as Summon does. So UDP gets through.
			s.fastUntil = t.cfg.Now().Add(fastPause)
		default:
			s.thinMissed = true
		}
	})
}

func (t target) dialThinLast(ctx context.Context, fastErr error) (replica.Conn, error) {
	silence := errors.Join(fastErr, replica.ErrNoAnswer)
	conn, err := t.dialThin(ctx, silence, func(s *linkState, _ time.Duration, err error) {
		if err == nil {
			s.Poor, s.fastUntil = max(s.Poor, suspected), time.Time{}
		}
	})
	if err != nil {
		return nil, errors.Join(fastErr, err)
	}
	return conn, nil
}

// dialThin returns a connection that fails with silence unless a frame arrives within thinWait. note is told which.
func (t target) dialThin(
	ctx context.Context, silence error, note func(s *linkState, took time.Duration, err error),
) (replica.Conn, error) {
	conn, err := t.cfg.Thin.Dial(ctx, t.thinAt, t.peer)
	if err != nil {
		return nil, err
	}
	began, watched := t.cfg.Now(), t.watchThin(conn)
	giveUp := time.AfterFunc(thinWait, func() { t.cfg.AbortThin(t.peer); _ = conn.Close() }) // The reader notices.
	return OnFirstRead(watched, func(err error) error {
		if giveUp.Stop() && errors.Is(err, net.ErrClosed) { // This side has hung up, which shows nothing.
			return err
		}
		t.update(t.peer, func(s *linkState) {
			if note(s, t.cfg.Now().Sub(began), err); err == nil {
				s.failures = 0
			}
		})
		if err != nil {
			return silence
		}
		return nil
	}), nil
}

// OnFirstRead returns a connection that passes the error of its first ReadFrame, which may be nil, through first.
func OnFirstRead(conn replica.Conn, first func(error) error) replica.Conn {
	return &unprovenConn{Conn: conn, first: first}
}

type unprovenConn struct {
	replica.Conn
	first func(error) error // nil after the first read; used only by the reading goroutine
}

// ReadFrame implements replica.Conn.
func (c *unprovenConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	if first := c.first; first != nil {
		c.first, err = nil, first(err)
	}
	return frame, err
}

// Accept implements replica.Carrier. One carrier's failure to accept is logged and retried, and never returned, so the
// other carrier and outgoing calls keep working.
func (c *Chooser) Accept(ctx context.Context) (replica.Conn, error) {
	c.startAccepting.Do(func() {
		go c.acceptFrom(ctx, "libp2p", c.cfg.Fast, false)
		go c.acceptFrom(ctx, "thin", c.cfg.Thin, true)
	})
	select {
	case conn := <-c.accepted:
		return conn, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (c *Chooser) acceptFrom(ctx context.Context, name string, from replica.Carrier, isThin bool) {
	wait := acceptBackoffMin
	for {
		conn, err := from.Accept(ctx)
		if err != nil {
			if ctx.Err() != nil {
				return
			}
			c.cfg.Log.Warn("can't accept calls over a carrier; trying again", "carrier", name, "in", wait, "error", err)
			loop.Sleep(ctx, wait)
			wait = min(2*wait, acceptBackoffMax)
			continue
		}
		wait = acceptBackoffMin
		if !c.admits(conn, isThin) {
			_ = conn.Close() // The peer calls again.
			continue
		}
		select {
		case c.accepted <- conn:
		case <-ctx.Done():
			_ = conn.Close() // Nobody is left to take it.
			return
		}
	}
}
