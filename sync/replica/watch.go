package replica

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/reconcile"
)

// TCP keeps a connection whose link has gone, and retries so rarely that it misses the next minute of signal. It also
// can't take back what it was given before the link became slow. A new connection mends both. A peer that is merely
// busy looks the same to a session, so the transport is asked first (Config.Check).
const (
	watchEvery = 2 * time.Second

	// A connection is silent if no frame came in silentLooks looks, although the peer owes one.
	silentLooks    = 5
	recheckLooks   = 20 // A busy peer may answer one check, and lose its link afterwards.
	silentPatience = 30 * time.Second

	// It is clogged if more than cloggedBytes are in flight, and would take cloggedLooks looks at the present rate.
	cloggedBytes    = 64 << 10
	cloggedLooks    = 10
	cloggedPatience = 4 * time.Second
)

// watch decides when a session's connection is checked. It sets no timer while the peer owes nothing.
type watch struct {
	enabled bool
	due     <-chan time.Time
	before  reconcile.Flow // at the last look
	silent  int            // looks since the last frame

	checks  sync.WaitGroup
	callOff context.CancelFunc // ends the check of a silent connection; may be nil
}

// next returns a channel that fires when the next look is due.
func (w *watch) next(s *reconcile.Session) <-chan time.Time {
	if w.enabled && w.due == nil {
		if w.before = s.Flow(); w.before.Awaits {
			w.due = time.After(watchEvery)
		}
	}
	return w.due
}

// heard notes a frame from the peer.
func (w *watch) heard() {
	w.silent = 0
	w.endCheck()
}

func (w *watch) endCheck() {
	if w.callOff != nil {
		w.callOff()
		w.callOff = nil
	}
}

// lookAtConnection starts a check if the connection is clogged or silent.
func (d *drive) lookAtConnection(ctx context.Context) {
	w, flow := &d.watch, d.s.Flow()
	if w.due = nil; !flow.Awaits {
		return
	}
	w.silent++
	waiting := min(flow.InFlight, w.before.InFlight)
	switch {
	case w.silent%recheckLooks == silentLooks:
		w.endCheck()
		ctx, w.callOff = context.WithCancel(ctx)
		w.checks.Go(func() { d.r.cfg.Check(ctx, d.p.PeerKey, silentPatience) })
	case waiting > cloggedBytes && uint64(waiting) > cloggedLooks*(flow.Delivered-w.before.Delivered):
		w.checks.Go(func() { d.r.cfg.Check(ctx, d.p.PeerKey, cloggedPatience) })
	}
}
