package replica

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Terms are the operator's limits on a connection, such as a metered one. The zero Terms allow everything at any time.
type Terms struct {
	// Hours are the times of day, in Config.Now's zone, at which the connection may be used; empty means always.
	// Outside them this node doesn't dial, and ends any session.
	Hours []Hours
	// Budget limits a session's bytes and Time its duration, overriding Config. After Time, urgent items may go on for
	// as long again.
	Budget reconcile.Allowance
	Time   time.Duration
	// Rest is the pause after a session that used up its budget or time; 0 means Config.RetryMax.
	Rest time.Duration
	// RecordsOnly keeps attachments and other files off the connection, in both directions.
	RecordsOnly bool
}

// Hours is a daily period between two times since midnight. It wraps past midnight if To is before From.
type Hours struct{ From, To time.Duration }

const day = 24 * time.Hour

func (t Terms) check() error {
	for _, h := range t.Hours {
		if h.From < 0 || h.From >= day || h.To < 0 || h.To > day || h.From == h.To {
			return fmt.Errorf("the hours from %v to %v aren't a part of one day", h.From, h.To)
		}
	}
	return nil
}

// Allows reports whether the connection may be used at a time.
func (t Terms) Allows(now time.Time) bool { return t.opens(now) == 0 }

// opens returns how long it is until the connection may be used, or 0 if it may be now.
func (t Terms) opens(now time.Time) time.Duration {
	if len(t.Hours) == 0 {
		return 0
	}
	at, wait := sinceMidnight(now), day
	for _, h := range t.Hours {
		if h.holds(at) {
			return 0
		}
		wait = min(wait, (h.From-at+day)%day)
	}
	return wait
}

// closes returns how long the connection may still be used, or a negative value for no limit.
func (t Terms) closes(now time.Time) time.Duration {
	if len(t.Hours) == 0 {
		return -1
	}
	at, left := sinceMidnight(now), time.Duration(0)
	for range t.Hours { // hours may follow each other
		for _, h := range t.Hours {
			if moment := (at + left) % day; h.holds(moment) {
				left += (h.To-moment+day-1)%day + 1
			}
		}
		if left >= day {
			return -1
		}
	}
	return left
}

func (h Hours) holds(at time.Duration) bool {
	if h.From < h.To {
		return h.From <= at && at < h.To
	}
	return h.From <= at || at < h.To
}

func sinceMidnight(now time.Time) time.Duration {
	h, m, s := now.Clock()
	return time.Duration(h)*time.Hour + time.Duration(m)*time.Minute + time.Duration(s)*time.Second + time.Duration(now.Nanosecond())
}

// allowance returns the byte budget for a session with a peer.
func (r *Replica) allowance(p *peer) reconcile.Allowance {
	if p.Terms.Budget != (reconcile.Allowance{}) {
		return p.Terms.Budget
	}
	return r.cfg.Budget
}

// limit returns how long a session may last, or a negative value for no limit.
func (r *Replica) limit(p *peer) time.Duration {
	limit := r.cfg.Time
	if p.Terms.Time > 0 {
		limit = p.Terms.Time
	}
	if limit <= 0 {
		limit = -1
	}
	if closes := p.Terms.closes(r.cfg.Now()); closes >= 0 && (limit < 0 || closes < limit) {
		limit = closes
	}
	return limit
}

// ended updates a peer's state when a session ends. If this side ended it, the peer was there until now; otherwise its
// last contact stays its last message. A long session resets the backoff. begun is when the session began.
func (r *Replica) ended(ctx context.Context, p *peer, begun time.Time) {
	now := r.cfg.Now()
	p.mu.Lock()
	if p.state.Connected && ctx.Err() != nil && !errors.Is(context.Cause(ctx), errReplaced) {
		ms := now.UnixMilli()
		p.state.LastContactMS = &ms
	}
	if p.state.Connected && now.Sub(begun) >= r.cfg.RetryMax {
		p.failures = 0
	}
	p.mu.Unlock()
	r.keepLine(p)
}

// noteLine is the name under which Notes stores a peer's backoff and last contact across restarts.
const noteLine = "line"

// line is the connection state that survives restarts, so that a restarted program keeps its backoff and knows when it
// last reached each peer.
type line struct {
	_           struct{} `cbor:",toarray"`
	Failures    uint64
	NotBeforeMS int64 // of the next call
	LastMS      int64 // when the peer was last there; 0: never
}

// recallLine restores a peer's connection state from its note.
func (r *Replica) recallLine(p *peer) {
	if r.cfg.Notes == nil {
		return
	}
	b, err := r.cfg.Notes.Note(p.Device, noteLine)
	var l line
	if err == nil && len(b) > 0 {
		err = wire.Unmarshal(b, 64, &l)
	}
	if err != nil {
		r.cfg.Logger.Info("the notes on a connection can't be read and are dropped", "peer", p.Device, "error", err)
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failures, p.notBefore = int(min(l.Failures, 32)), time.UnixMilli(l.NotBeforeMS)
	if l.LastMS > 0 {
		p.state.LastContactMS = &l.LastMS
	}
}

// keepLine stores a peer's connection state. A failure is only logged, since the note merely saves dials.
func (r *Replica) keepLine(p *peer) {
	if r.cfg.Notes == nil {
		return
	}
	p.mu.Lock()
	l := line{Failures: uint64(p.failures), NotBeforeMS: p.notBefore.UnixMilli()}
	if p.state.LastContactMS != nil {
		l.LastMS = *p.state.LastContactMS
	}
	p.mu.Unlock()
	b, err := wire.Marshal(l)
	if err == nil {
		err = r.cfg.Notes.PutNote(p.Device, noteLine, b)
	}
	if err != nil {
		r.cfg.Logger.Info("the notes on a connection can't be kept", "peer", p.Device, "error", err)
	}
}
