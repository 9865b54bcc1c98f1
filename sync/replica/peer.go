package replica

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// The reasons shown to people when there is no refusal to show.
var (
	whyWaiting = reconcile.Text{VI: "Đang chờ máy kia gọi tới.", EN: "Waiting for the other machine to call."}
	whyCalling = reconcile.Text{VI: "Đang gọi máy kia.", EN: "Calling the other machine."}
	whyMissed  = reconcile.Text{VI: "Không gọi được máy kia; sẽ thử lại.", EN: "The other machine could not be reached; it will be called again."}
	whyLost    = reconcile.Text{VI: "Đường truyền đã đứt; sẽ nối lại.", EN: "The connection was lost; it will be tried again."}
	whyLocal   = reconcile.Text{VI: "Máy này chưa đọc hoặc lưu được dữ liệu; sẽ thử lại.", EN: "This machine can't read or store data just now; it will try again."}
	whyRemote  = reconcile.Text{VI: "Máy kia từ chối: %s", EN: "The other machine refused: %s"}
)

// peer is the state of the connection to one peer. Only its goroutine (tend) starts sessions.
type peer struct {
	Peer
	wake chan struct{} // signals a change in the fields below

	end func() // stops tend and waits for it; nil before it starts; guarded by Replica.listing

	abandoned chan struct{} // has an element for each abandoned session that still runs

	offered  time.Time             // when refused items were last offered again; guarded by the session's lease
	counters counterWatch          // likewise
	stuck    map[crdt.LogID]uint64 // see noteStuck; likewise

	mu        sync.Mutex // guards what follows, and Cut
	state     State      // but for Peer
	incoming  Conn       // accepted, and not yet looked at
	ended     bool       // tend has returned
	stop      context.CancelCauseFunc
	nearby    string // where it was heard on the local network
	failures  int
	notBefore time.Time // of the next call
}

func newPeer(p Peer) *peer {
	return &peer{
		Peer: p, wake: make(chan struct{}, 1), abandoned: make(chan struct{}, maxAbandoned), stop: func(error) {},
		state: State{Why: p.why()},
	}
}

// why returns the reason that is shown before the first session.
func (p Peer) why() reconcile.Text {
	if p.Address == "" {
		return whyWaiting
	}
	return whyCalling
}

func (p *peer) get() State {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.state
	s.Peer = p.Peer
	if s.Cut && !s.Connected {
		s.Why, s.Detail = reconcile.Refuse(reconcile.Cut, "").Reason, ""
	}
	return s
}

// offer hands over a connection that the peer made. It replaces whatever is going on with
// that peer.
func (p *peer) offer(conn Conn) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended {
		return conn.Close()
	}
	var err error
	if p.incoming != nil {
		err = p.incoming.Close()
	}
	p.incoming = conn
	p.stop(errReplaced)
	p.nudge()
	return err
}

func (p *peer) setCut(cut bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.Cut = cut
	if cut {
		p.stop(reconcile.Refuse(reconcile.Cut, "operator"))
	} else if !p.state.Connected {
		p.state.Why, p.state.Detail = p.Peer.why(), ""
	}
	p.failures, p.notBefore = 0, time.Time{}
	p.nudge()
}

func (p *peer) kick() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failures, p.notBefore = 0, time.Time{}
	p.nudge()
}

func (p *peer) nudge() {
	select {
	case p.wake <- struct{}{}:
	default: // already woken
	}
}

// tend is a peer's goroutine: it dials or accepts connections, and runs one sync session after another until ctx ends.
func (r *Replica) tend(ctx context.Context, p *peer) {
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.ended = true
		if p.incoming != nil {
			_ = p.incoming.Close() // there is no caller to report to
		}
	}()
	r.recallLine(p)
	for ctx.Err() == nil {
		conn, cut := p.take()
		switch {
		case conn != nil: // even if switched off, so that the session can say so
			_ = r.hold(ctx, p, conn) // It has noted the error.
		case !cut && p.place() != "" && r.wait(p) <= 0:
			r.call(ctx, p)
		default:
			r.pause(ctx, p, cut)
		}
	}
}

func (p *peer) take() (conn Conn, cut bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	conn, p.incoming = p.incoming, nil
	return conn, p.Cut
}

// wait is how long to wait before the next call. If the clock was changed, that may seem
// to be hours or years: a wait that is longer than any that could be set counts as none.
func (r *Replica) wait(p *peer) time.Duration {
	now := r.cfg.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.notBefore.Sub(now) > max(r.cfg.RetryMax, p.Terms.Rest) {
		p.notBefore = time.Time{}
	}
	return max(p.notBefore.Sub(now), p.Terms.opens(now))
}

// pause waits until it is time to dial the peer, its state changes, or ctx ends. cut means that it is switched off.
func (r *Replica) pause(ctx context.Context, p *peer, cut bool) {
	var due <-chan time.Time
	var until time.Time // by the clock as it reads now
	if !cut && p.place() != "" {
		wait := min(r.wait(p), time.Hour) // the clock may be set meanwhile
		until = r.cfg.Now().Add(wait)
		t := time.NewTimer(wait)
		defer t.Stop()
		due = t.C
	}
	select {
	case <-ctx.Done():
	case <-p.wake:
	case <-due: // The backoff has been served, even if the clock has stood still or was set back.
		p.mu.Lock()
		defer p.mu.Unlock()
		if !p.notBefore.After(until) {
			p.notBefore = time.Time{}
		}
	}
}

// begin returns a context that ends when the peer is switched off or connects again, even if that already happened.
func (p *peer) begin(ctx context.Context) (context.Context, context.CancelCauseFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stop = cancel
	switch {
	case p.Cut:
		cancel(reconcile.Refuse(reconcile.Cut, "operator"))
	case p.incoming != nil:
		cancel(errReplaced)
	}
	return ctx, cancel
}

func (r *Replica) call(ctx context.Context, p *peer) {
	dialing, cancel := p.begin(ctx)
	defer cancel(nil)
	began := r.cfg.Now()
	conn, err := r.cfg.Carrier.Dial(dialing, p.place(), p.PeerKey)
	if err == nil {
		cancel(nil)
		// A call over UDP fails only now.
		if err := r.hold(ctx, p, conn); errors.Is(err, errSilent) {
			r.unanswered(p, began, err)
		}
		return
	}
	if dialing.Err() == nil {
		r.failed(p, whyMissed, err)
		r.unanswered(p, began, err)
	}
}

// failed notes why a call or a session failed, and when to call again.
func (r *Replica) failed(p *peer, why reconcile.Text, err error) {
	p.mu.Lock()
	p.failures++
	p.state.Err = err
	failures := p.failures
	p.notBefore = r.cfg.Now().Add(r.delay(p.failures))
	p.mu.Unlock()
	if failures&(failures-1) == 0 { // at powers of two only, to spare writes
		r.keepLine(p)
	}
	r.cfg.Logger.Debug("no session with a peer", "peer", p.Device, "error", err)
	r.note(p, false, why, fmt.Sprint(err))
}

// spent records that a session has used up its budget. That isn't a failure, but it delays the next session.
func (r *Replica) spent(p *peer, why reconcile.Text) {
	p.mu.Lock()
	rest := r.cfg.RetryMax
	if p.Terms.Rest > 0 {
		rest = p.Terms.Rest
	}
	p.failures, p.notBefore = 0, r.cfg.Now().Add(rest)
	p.mu.Unlock()
	r.keepLine(p)
	r.note(p, false, why, "")
}

// delay returns the backoff before the next dial, which doubles with each failure from RetryMin to RetryMax. Half of it
// is random, so that a thousand communes don't call in the same second after the province was away.
func (r *Replica) delay(failures int) time.Duration {
	d := r.cfg.RetryMin << min(failures-1, 16)
	if d <= 0 || d > r.cfg.RetryMax {
		d = r.cfg.RetryMax
	}
	var b [8]byte
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, err := io.ReadFull(r.cfg.Rand, b[:]); err != nil {
		return d // without jitter it still waits
	}
	return d/2 + time.Duration(binary.BigEndian.Uint64(b[:])%uint64(d/2+1))
}

// note sets whether a peer is connected, and if not why, in the State that Peers reports, and announces any change.
func (r *Replica) note(p *peer, connected bool, why reconcile.Text, detail string) {
	p.mu.Lock()
	same := p.state.Connected == connected && p.state.Why == why && p.state.Detail == detail
	p.state.Connected, p.state.Why, p.state.Detail = connected, why, detail
	if detail == "" {
		p.state.Err = nil
	}
	p.mu.Unlock()
	if !same {
		r.announce()
	}
}

// heard records the present time as the peer's last contact, and reports it to Config.Hear.
func (r *Replica) heard(p *peer) {
	now := r.nowMS()
	p.mu.Lock()
	p.state.LastContactMS = &now
	p.mu.Unlock()
	r.cfg.Hear.Heard(p.Device, now)
}
