package transport

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

const (
	// A connection that carries busyBytes one way within busyTime, which is 130 kbit/s, has much to send and a link
	// that suits TCP. The thin link's window still reaches that rate with a round trip of 1.5 s.
	busyBytes = 96 << 10
	busyTime  = 6 * time.Second
	fastPause = 10 * time.Minute // TCP goes first for this long after a fast transfer

	// settleTime is how long a connection is left alone before the other carrier may be tried in its place.
	settleTime = 15 * time.Second
)

var errNoAnswer = errors.New("the thin link hasn't answered")

// watchThin moves a connection to TCP when it is busy or overdue, or when nothing proves the link poor. It notes a
// stall.
func (t target) watchThin(conn replica.Conn) replica.Conn {
	toFast := func(pause time.Duration) {
		t.move(conn, func() (replica.Conn, error) {
			// The peer closes the thin connection when it accepts this one, so that must not end the call.
			fast, err := t.dialFast(context.Background(), true, true)
			if err != nil {
				return nil, err
			}
			t.preferFast(pause)
			return t.watchFast(fast, false), nil
		})
	}
	var notBefore time.Time // of the next try for a fast transfer
	t.update(t.peer, func(s *linkState) {
		s.leaveThin, s.overdue = func() { toFast(fastPause) }, t.whenOverdue(conn)
	})
	return t.watch(&stallingConn{Conn: conn, to: t}, func() {
		if now := t.cfg.Now(); !now.Before(notBefore) {
			notBefore = now.Add(fastPause)
			go toFast(fastPause)
		}
	}, func() {
		if t.update(t.peer, nil).Poor <= suspected {
			toFast(0)
		}
	})
}

// ThinOverdue is thin.Config.Overdue: it is told when frames stop getting through to a peer or from it, and when they
// get through again. Calls must not overlap.
func (c *Chooser) ThinOverdue(peer ed25519.PublicKey, overdue bool) {
	if note := c.update(peer, nil).overdue; note != nil {
		note(overdue)
	}
}

// whenOverdue returns a function that calls by TCP beside a thin connection, once each time that it becomes overdue.
// An outage looks the same as blocked UDP, so the connection stays unless TCP answers before it has recovered.
func (t target) whenOverdue(conn replica.Conn) func(overdue bool) {
	giveUp := func() {}
	return func(overdue bool) {
		if giveUp(); !overdue {
			t.update(t.peer, func(s *linkState) { s.failures = 0 })
			return
		}
		calling, cancel := context.WithCancel(context.Background())
		giveUp = cancel
		go t.move(conn, func() (replica.Conn, error) { return t.dialAfterStall(calling) })
	}
}

// dialAfterStall calls by TCP when the thin link has stopped carrying frames, and notes what that shows.
func (t target) dialAfterStall(ctx context.Context) (replica.Conn, error) {
	conn, err := t.dialFast(ctx, true, false)
	t.update(t.peer, func(s *linkState) { s.thinBroke = false; s.thinStalled(err == nil) })
	if err != nil {
		return nil, err
	}
	t.preferFast(fastPause)
	return t.watchFast(conn, false), nil
}

// stallingConn is a thin connection that notes when it ends after an answer, although neither side has hung up.
type stallingConn struct {
	replica.Conn
	to       target
	answered bool // used only by the reading goroutine
}

// ReadFrame implements replica.Conn.
func (c *stallingConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	if err == nil {
		c.answered = true
	} else if c.answered && !errors.Is(err, io.EOF) && !errors.Is(err, net.ErrClosed) {
		c.to.update(c.to.peer, func(s *linkState) { s.thinBroke = true })
	}
	return frame, err
}

// watchFast tries the thin link again beside a connection on a poor link, if the thin link has just been silent or is
// due for another try. Only silence beside a working connection shows that the network drops UDP.
func (t target) watchFast(conn replica.Conn, thinTried bool) replica.Conn {
	if t.thinAt == "" {
		return conn
	}
	t.update(t.peer, func(s *linkState) { s.leaveThin, s.overdue = nil, nil })
	return t.watch(conn, func() { t.preferFast(fastPause) }, func() {
		s := t.update(t.peer, nil)
		if s.Poor > 0 && (thinTried || s.SkipThin == doubted) && !t.cfg.Now().Before(s.fastUntil) {
			t.move(conn, t.proveThin)
		}
	})
}

func (t target) preferFast(pause time.Duration) {
	t.update(t.peer, func(s *linkState) { s.fastUntil = t.cfg.Now().Add(pause) })
}

// proveThin calls over the thin link while TCP works.
func (t target) proveThin() (replica.Conn, error) {
	return t.answeredThin(endsAfter(thinWait), func(s *linkState, took time.Duration, err error) {
		if s.SkipThin = dropped; err == nil {
			s.thinAnswered(took)
		}
	})
}

// answeredThin returns a thin connection on which the peer has answered. A peer sends its first frame unasked.
func (t target) answeredThin(ctx context.Context, note thinNote) (replica.Conn, error) {
	conn, err := t.dialThin(ctx, ctx, note)
	if err != nil {
		return nil, err
	}
	frame, err := conn.ReadFrame()
	if err != nil {
		_ = conn.Close() // It has failed already.
		return nil, errNoAnswer
	}
	return t.watchThin(&peekedConn{conn, frame}), nil
}

// peekedConn is a connection whose first frame has been read ahead.
type peekedConn struct {
	replica.Conn
	frame []byte
}

// ReadFrame implements replica.Conn.
func (c *peekedConn) ReadFrame() (frame []byte, err error) {
	if frame, c.frame = c.frame, nil; frame != nil {
		return frame, nil
	}
	return c.Conn.ReadFrame()
}

// move closes a connection once dial has made another for the next call. If dial fails, the first goes on undisturbed.
func (t target) move(from replica.Conn, dial func() (replica.Conn, error)) {
	moving := make(chan replica.Conn)
	before := t.update(t.peer, func(s *linkState) {
		if s.moving == nil {
			s.moving = moving
		}
	})
	if before.moving != nil {
		return
	}
	defer close(moving)
	defer t.update(t.peer, func(s *linkState) { s.moving = nil })
	to, err := dial()
	if err != nil {
		t.cfg.Log.Debug("a connection stays on its carrier", "error", err)
		return
	}
	_ = from.Close() // Its session notices, and the replica calls again.
	select {
	case moving <- to:
	case <-time.After(WayTimeout):
		_ = to.Close() // Nobody has come for it.
	}
}

// awaitMove returns the connection that a move brings, or nil. A call beside that move would be displaced by it.
func (c *Chooser) awaitMove(ctx context.Context, peer ed25519.PublicKey) (replica.Conn, error) {
	moving := c.update(peer, nil).moving
	if moving == nil {
		return nil, nil
	}
	select {
	case conn := <-moving:
		return conn, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// watch returns a connection that calls busy, which must not block for long, whenever it has carried a fast transfer,
// and settled if it is still open after settleTime.
func (c *Chooser) watch(conn replica.Conn, busy, settled func()) replica.Conn {
	return &watchedConn{Conn: conn, now: c.cfg.Now, busy: busy, settling: time.AfterFunc(settleTime, settled)}
}

type watchedConn struct {
	replica.Conn
	now      func() time.Time
	settling *time.Timer

	mu            sync.Mutex // guards what follows, and the calls of busy
	busy          func()
	read, written int
	since         time.Time // when the counts began
}

// ReadFrame implements replica.Conn.
func (c *watchedConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	c.count(&c.read, frame)
	return frame, err
}

// WriteFrames implements replica.Conn.
func (c *watchedConn) WriteFrames(frames [][]byte) error {
	c.count(&c.written, frames...)
	return c.Conn.WriteFrames(frames)
}

// Close implements replica.Conn.
func (c *watchedConn) Close() error {
	c.settling.Stop()
	return c.Conn.Close()
}

func (c *watchedConn) count(bytes *int, frames ...[]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := c.now(); now.Sub(c.since) > busyTime {
		c.read, c.written, c.since = 0, 0, now
	}
	for _, frame := range frames {
		*bytes += len(frame)
	}
	if *bytes >= busyBytes {
		*bytes = 0
		c.busy()
	}
}
