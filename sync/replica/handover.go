package replica

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"
)

// A session calls code that can't be interrupted, such as a read from an object store. If it doesn't end when it
// should, it is abandoned, and the peer's next session begins beside it. For the memory of the peer that is the same
// as a crash at that moment, from which the protocol recovers.
const (
	// handoverWait is how long a session may take to end. It is longer than grace, and far shorter than helloWait.
	handoverWait = 5 * time.Second
	// lostWait is how long a session may go on storing what arrived before its connection ended.
	lostWait = time.Minute
	// maxAbandoned bounds a peer's abandoned sessions. If so many hang, the node does, and one more wouldn't help.
	maxAbandoned = 8
)

var errAbandoned = errors.New("the session didn't end in time, and was abandoned")

// lease is a session's right to write the notes, counters and state of its peer. One session has it at a time.
type lease struct {
	mu      sync.Mutex // held during each write
	revoked atomic.Bool
}

// use calls write, unless the lease has been revoked.
func (l *lease) use(write func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.revoked.Load() {
		write()
	}
}

// revoke waits for a write that is under way, and prevents all later ones.
func (l *lease) revoke() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.revoked.Store(true)
}

// supervise runs a session, and returns when that has ended or has been abandoned.
func (r *Replica) supervise(ctx context.Context, p *peer, conn Conn) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	d, done := newDrive(r, p, conn, cancel), make(chan error, 1)
	r.sessions.Go(func() { done <- d.run(ctx) })
	<-ctx.Done()
	select {
	case err := <-done:
		return err
	case <-time.After(handoverWait):
	}
	select {
	case err := <-done:
		return err
	case p.abandoned <- struct{}{}:
	}
	d.lease.revoke()
	r.cfg.Logger.Warn("a session hangs, and is abandoned", "peer", p.Device, "cause", context.Cause(ctx))
	r.sessions.Go(func() {
		_ = conn.Close() // The session is over, whatever this says.
		<-done
		<-p.abandoned
	})
	return errors.Join(context.Cause(ctx), errAbandoned)
}

// interrupted returns an error if a session has to end without another word to its peer.
func (d *drive) interrupted(ctx context.Context) error {
	switch {
	case d.lease.revoked.Load():
		return errAbandoned
	case d.own != nil && ctx.Err() != nil && !d.alone: // A node that merely stops mustn't say that it can't store.
		return errors.Join(context.Cause(ctx), d.own)
	}
	return nil
}
