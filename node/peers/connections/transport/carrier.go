// Package transport chooses how a node reaches a peer: by TCP, or by the thin UDP link. The thin link goes first where
// the link has proved slow or lossy, and TCP elsewhere. Once a call has failed, both are tried side by side. A
// connection moves to TCP when it carries a fast transfer, or when its frames stop getting through. The package also
// notices when a peer keeps refusing this machine.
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
	// With a round trip of 1.5 s, these waits for the thin link's first frame allow for one lost call.
	thinFirstWait = 5 * time.Second // before TCP is tried too
	thinWait      = 8 * time.Second // beside TCP, or as long as TCP keeps trying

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
	thinMissed bool              // the thin link went first and was silent, so the next call tries both
	thinBroke  bool              // the thin link answered and later stalled, so the next call is by TCP
	leaveThin  func()            // moves this node's own call from the thin link to TCP; nil if it isn't there
	overdue    func(bool)        // is told whether that call's frames are overdue; likewise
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

// Dial implements replica.Carrier. A call that goes over the thin link first always seems to succeed. If nothing
// arrives, its ReadFrame fails with [replica.ErrOtherWay].
func (c *Chooser) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	if at, only := strings.CutPrefix(address, ThinOnly); only {
		c.update(peer, func(s *linkState) { s.leaveThin, s.overdue = nil, nil })
		return c.cfg.Thin.Dial(ctx, at, peer)
	}
	if conn, err := c.awaitMove(ctx, peer); conn != nil || err != nil {
		return conn, err
	}
	to := target{c, peer, address, c.cfg.ThinAddress(peer)}
	state := c.update(peer, func(s *linkState) {
		s.thinMissed, s.thinBroke, s.leaveThin, s.overdue = false, false, nil, nil
	})
	switch {
	case to.thinAt == "":
	case state.thinMissed || state.failures > 0:
		return to.dialBoth(ctx, state)
	case state.ThinFirst() && !state.thinBroke && !c.cfg.Now().Before(state.fastUntil):
		if conn, err := to.dialThinFirst(ctx); err == nil {
			return conn, nil
		}
		return to.dialBoth(ctx, state)
	}
	if state.thinBroke {
		return to.dialAfterStall(ctx)
	}
	conn, err := to.dialFast(ctx, true, false)
	if err != nil {
		return nil, err
	}
	return to.watchFast(conn, false), nil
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
			if wasUp {
				s.Poor, s.SkipThin = proved, 0
			} else {
				s.failures++
			}
		}
	})
	return conn, err
}

func (t target) dialThinFirst(ctx context.Context) (replica.Conn, error) {
	conn, err := t.dialThin(ctx, endsAfter(thinFirstWait), func(s *linkState, took time.Duration, err error) {
		switch {
		case err == nil:
			s.thinAnswered(took)
		case errors.Is(err, io.EOF): // The peer has hung up, as Summon does. So UDP gets through.
			s.fastUntil = t.cfg.Now().Add(fastPause)
		default:
			s.thinMissed = true
		}
	})
	if err != nil {
		return nil, err
	}
	return t.watchThin(conn), nil
}

// dialBoth calls over both carriers side by side, so that neither waits for the other, and returns the first to answer.
// TCP has a head start, which is enough on a good link.
func (t target) dialBoth(ctx context.Context, state linkState) (replica.Conn, error) {
	calling, end := context.WithCancel(ctx)
	defer end()
	headStart, startThin := context.WithTimeout(calling, slowFastCall)
	defer startThin()
	if state.ThinFirst() {
		startThin()
	}
	var thin replica.Conn
	var thinErr error
	thinEnded := make(chan struct{}) // closed when those two are set
	go func() {
		defer close(thinEnded)
		if <-headStart.Done(); calling.Err() != nil {
			return
		}
		if thin, thinErr = t.answeredThin(calling, (*linkState).thinWon); thinErr == nil {
			end()
		}
	}()
	enough := time.After(thinWait)
	// Every other call may take as long as TCP needs, since the link may be very slow and drop UDP too.
	fast, err := t.dialFast(calling, state.failures%2 == 0 && state.SkipThin <= 0, false)
	if err != nil {
		startThin()
		select {
		case <-thinEnded:
		case <-enough:
		}
	}
	end()
	switch <-thinEnded; {
	case err != nil && thin == nil:
		return nil, errors.Join(err, thinErr)
	case err != nil:
		t.update(t.peer, func(s *linkState) { s.failures = 0 })
		return thin, nil
	case thin != nil:
		_ = thin.Close() // The peer keeps the later one.
	case state.failures == 0:
		t.update(t.peer, func(s *linkState) { s.SkipThin = doubted })
	}
	return t.watchFast(fast, state.ThinFirst()), nil
}

// thinWon notes that the thin link has answered before TCP.
func (s *linkState) thinWon(_ time.Duration, err error) {
	switch {
	case err != nil:
	case s.Stalled && s.SkipThin > doubted: // It has answered before too, so the connection has to move to TCP.
		s.Poor = suspected
	default:
		s.Poor, s.SkipThin, s.fastUntil = max(s.Poor, suspected), 0, time.Time{}
	}
}

// endsAfter returns a context that ends after a time.
func endsAfter(wait time.Duration) context.Context {
	ctx, end := context.WithCancel(context.Background())
	time.AfterFunc(wait, end)
	return ctx
}

// thinNote is told how long a call on the thin link has waited for its first frame, and the error if none came.
type thinNote func(s *linkState, took time.Duration, err error)

// dialThin returns a connection that fails with [replica.ErrOtherWay] unless a frame arrives before waiting ends.
func (t target) dialThin(ctx, waiting context.Context, note thinNote) (replica.Conn, error) {
	conn, err := t.cfg.Thin.Dial(ctx, t.thinAt, t.peer)
	if err != nil {
		return nil, err
	}
	began := t.cfg.Now()
	keep := context.AfterFunc(waiting, func() { t.cfg.AbortThin(t.peer); _ = conn.Close() }) // The reader notices.
	return OnFirstRead(conn, func(err error) error {
		if keep() && errors.Is(err, net.ErrClosed) { // This side has hung up, which shows nothing.
			return err
		}
		t.update(t.peer, func(s *linkState) { note(s, t.cfg.Now().Sub(began), err) })
		if err != nil {
			return replica.ErrOtherWay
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
