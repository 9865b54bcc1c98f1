// Package transport chooses how a node reaches a peer: by TCP where that works, and otherwise by the thin UDP link.
// A transfer moves back to TCP when the link turns out to be fast. The package also notices
// when a peer keeps refusing this machine.
package transport

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"slices"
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
	fastPause = 10 * time.Minute // after TCP has failed, the thin link is tried first for this long

	acceptBackoffMin = time.Second
	acceptBackoffMax = 5 * time.Minute
)

// Fallback is a [replica.Carrier] that tries one carrier when the other can't reach a peer. After the fast carrier has
// failed it goes second for a while, so that a place with only a slow connection doesn't wait for it at each call.
type Fallback struct {
	// Ways, unless nil, returns how many addresses the fast carrier tries in turn. Each gets the whole timeout.
	Ways func(address string, peer ed25519.PublicKey) int
	// ThinAddress, unless nil, returns the address on the thin link of a peer that was added later, or "".
	ThinAddress func(peer ed25519.PublicKey) string

	fast, thin    replica.Carrier
	thinAddresses map[string]string // by peer key; never changed
	now           func() time.Time
	log           *slog.Logger

	mu             sync.Mutex                   // guards the maps
	thinFirstUntil map[string]time.Time         // by peer key
	upgrades       map[string]chan replica.Conn // likewise

	startAccepting sync.Once
	accepted       chan replica.Conn
}

// NewFallback combines two carriers. thinAddresses has the peers' addresses on the thin link, by peer key.
func NewFallback(
	fast, thin replica.Carrier, thinAddresses map[string]string, now func() time.Time, log *slog.Logger,
) *Fallback {
	return &Fallback{
		fast: fast, thin: thin, thinAddresses: thinAddresses, now: now, log: log,
		thinFirstUntil: map[string]time.Time{}, upgrades: map[string]chan replica.Conn{},
		accepted: make(chan replica.Conn),
	}
}

// Dial implements replica.Carrier.
func (f *Fallback) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	select {
	case conn := <-f.upgraded(peer):
		return conn, nil
	default:
	}
	thinAt, fastAt := f.thinAddresses[string(peer)], address
	if thinAt == "" && f.ThinAddress != nil {
		thinAt = f.ThinAddress(peer)
	}
	if at, only := strings.CutPrefix(address, ThinOnly); only {
		thinAt, fastAt = at, ""
	}
	var ways []func() (replica.Conn, error)
	if fastAt != "" {
		ways = append(ways, func() (replica.Conn, error) { return f.dialFast(ctx, fastAt, peer, thinAt != "") })
	}
	if thinAt != "" {
		ways = append(ways, func() (replica.Conn, error) { return f.dialThin(ctx, thinAt, fastAt, peer) })
	}
	if f.thinFirst(peer) {
		slices.Reverse(ways)
	}
	var errs []error
	for _, dial := range ways {
		conn, err := dial()
		if err == nil {
			return conn, nil
		}
		if errs = append(errs, err); ctx.Err() != nil {
			break
		}
	}
	return nil, errors.Join(errs...)
}

func (f *Fallback) dialFast(
	ctx context.Context, address string, peer ed25519.PublicKey, hasThin bool,
) (replica.Conn, error) {
	if hasThin {
		timeout := WayTimeout
		if f.Ways != nil {
			timeout *= time.Duration(f.Ways(address, peer))
		}
		limited, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		ctx = limited
	}
	conn, err := f.fast.Dial(ctx, address, peer)
	until := time.Time{}
	if err != nil && !errors.Is(ctx.Err(), context.Canceled) {
		until = f.now().Add(fastPause)
	}
	f.setThinFirst(peer, until)
	return conn, err
}

// dialThin can't tell whether the peer is there. If nothing arrives, the fast carrier goes first the next time.
func (f *Fallback) dialThin(ctx context.Context, address, fastAt string, peer ed25519.PublicKey) (replica.Conn, error) {
	conn, err := f.thin.Dial(ctx, address, peer)
	if err != nil {
		return nil, err
	}
	if fastAt != "" {
		conn = f.upgrading(conn, fastAt, peer)
	}
	return IfSilent(conn, func() { f.setThinFirst(peer, time.Time{}) }), nil
}

func (f *Fallback) thinFirst(peer ed25519.PublicKey) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.now().Before(f.thinFirstUntil[string(peer)])
}

func (f *Fallback) setThinFirst(peer ed25519.PublicKey, until time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.thinFirstUntil[string(peer)] = until
}

// IfSilent returns a connection that calls failed if it ends before any frame has arrived.
func IfSilent(conn replica.Conn, failed func()) replica.Conn {
	return &unprovenConn{Conn: conn, failed: failed}
}

type unprovenConn struct {
	replica.Conn
	received bool // used only by the reading goroutine
	failed   func()
}

// ReadFrame implements replica.Conn.
func (c *unprovenConn) ReadFrame() ([]byte, error) {
	frame, err := c.Conn.ReadFrame()
	if err != nil && !c.received {
		c.failed()
	}
	c.received = c.received || err == nil
	return frame, err
}

// Accept implements replica.Carrier. One carrier's failure to accept is logged and retried, and never returned, so the
// other carrier and outgoing calls keep working.
func (f *Fallback) Accept(ctx context.Context) (replica.Conn, error) {
	f.startAccepting.Do(func() {
		go f.acceptFrom(ctx, "libp2p", f.fast)
		go f.acceptFrom(ctx, "thin", f.thin)
	})
	select {
	case conn := <-f.accepted:
		return conn, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (f *Fallback) acceptFrom(ctx context.Context, name string, from replica.Carrier) {
	wait := acceptBackoffMin
	for {
		conn, err := from.Accept(ctx)
		if err != nil {
			if ctx.Err() != nil {
				return
			}
			f.log.Warn("can't accept calls over a carrier; trying again", "carrier", name, "in", wait, "error", err)
			loop.Sleep(ctx, wait)
			wait = min(2*wait, acceptBackoffMax)
			continue
		}
		wait = acceptBackoffMin
		select {
		case f.accepted <- conn:
		case <-ctx.Done():
			_ = conn.Close() // Nobody is left to take it.
			return
		}
	}
}
