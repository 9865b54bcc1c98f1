// Package loop runs a node's background work.
//
// A [Loop] says what one pass does and when the next is due: after an interval, when a collection changes, or when it
// is woken. A [Runner] gives each loop a goroutine, and applies one error policy to all of them:
//
//   - A failed pass is retried with exponential backoff. Changes don't shorten the wait, but a Wake channel does.
//   - A failure is logged when it first occurs or its text changes, and the recovery is logged once.
//   - An error wrapped by [Fatal] stops the node. [ErrDone] ends only that loop.
//
// The runner remembers each loop's last run and last error; see [Runner.Statuses].
package loop

import (
	"context"
	"errors"
	"time"
)

// Loop describes one piece of background work. Only Name and Run are required. A loop with no interval, watch or wake
// channel ends after its first successful pass, so a server that blocks until ctx ends is a loop too.
type Loop struct {
	// Name identifies the loop in logs and statuses, such as "roadmap.round". It is unique within a node.
	Name string
	// Run makes one pass. Passes of one loop never overlap.
	Run func(ctx context.Context) error

	// Every is the time from the end of a pass to the next one. Zero means no timer.
	Every time.Duration
	// InStep counts the intervals from the runner's start instead, so that a pass may come early. Frequent loops then
	// run at the same moments, and wake an idle node only once.
	InStep bool
	// Next replaces Every for a loop whose interval varies. It is called after each successful pass.
	Next func() time.Duration
	// Delay is the wait before the first pass. A change or a wake channel ends it early.
	Delay time.Duration

	// Watch names collections. A pass is due when a record in one of them changes.
	Watch []string
	// Changed has functions that return a channel which is closed at the next change, like an engine's Changed. They
	// are called before each pass, so a change during the pass isn't missed.
	Changed []func() <-chan struct{}
	// Wake makes a pass due at once, even during a backoff. See [Signal].
	Wake <-chan struct{}

	// LeaderOnly runs the loop only while this node leads its cluster. It starts over at each new term of leadership.
	// A node that isn't in a cluster always leads.
	LeaderOnly bool
	// Backoff bounds the wait after a failed pass.
	Backoff Backoff
}

// Backoff is the wait after a failure. It starts at Min, and doubles with each further failure up to Max.
type Backoff struct {
	Min time.Duration // one second if zero
	Max time.Duration // five minutes, or Min if that is longer, if zero
}

// after returns the wait that follows the given number of consecutive failures.
func (b Backoff) after(failures int) time.Duration {
	wait, limit := b.Min, b.Max
	if wait == 0 {
		wait = time.Second
	}
	if limit == 0 {
		limit = max(wait, 5*time.Minute)
	}
	for ; failures > 1 && wait < limit; failures-- {
		wait *= 2
	}
	return min(wait, limit)
}

// ErrDone is returned by a pass to end its loop without an error.
var ErrDone = errors.New("the loop has finished")

// Fatal marks an error that the node can't go on after. It returns nil for nil.
func Fatal(err error) error {
	if err == nil {
		return nil
	}
	return fatalError{err}
}

type fatalError struct{ error }

func (e fatalError) Unwrap() error { return e.error }

// Service returns a loop for a server that blocks until ctx ends. Its failure stops the node.
func Service(name string, serve func(ctx context.Context) error) Loop {
	return Loop{Name: name, Run: func(ctx context.Context) error { return Fatal(serve(ctx)) }}
}

// Signal wakes a loop. Calls that arrive before the loop's next pass count as one.
type Signal chan struct{}

// NewSignal returns a Signal to use as a loop's Wake.
func NewSignal() Signal { return make(Signal, 1) }

// Notify makes a pass due. It never blocks.
func (s Signal) Notify() {
	select {
	case s <- struct{}{}:
	default: // A pass is due already.
	}
}

// Sleep waits for d, or until ctx ends. It is for pauses within a pass.
func Sleep(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
}
