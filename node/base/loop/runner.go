package loop

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

// Records is what a runner needs to watch collections. The engine implements it.
type Records interface {
	// Changed returns a channel that is closed at the next change of any record.
	Changed() <-chan struct{}
	// Revision returns a number that grows whenever a record of the collection changes.
	Revision(collection string) uint64
}

// Runner runs loops. Set its fields before calling Run.
type Runner struct {
	Log *slog.Logger
	// Now gives the times in a Status, and keeps loops in step. Waits use the runtime's monotonic clock, which
	// testing/synctest controls.
	Now func() time.Time
	// Records is needed only by loops that watch collections.
	Records Records
	// WhileLeading calls its argument whenever this node leads, with a context that ends with the leadership, and
	// returns when ctx ends or the argument returns by itself. Nil means that this node always leads.
	WhileLeading func(ctx context.Context, run func(context.Context) error) error

	began time.Time // when Run was called

	mu       sync.Mutex // guards statuses and what they point to
	statuses []*Status
}

// Status is what a runner knows about one loop.
type Status struct {
	Name        string
	Running     bool      // whether a pass is under way
	LastRun     time.Time // when the latest pass began; zero if none has
	LastError   error     // of the latest failed pass, kept after a recovery
	LastErrorAt time.Time
	Failures    int // consecutive failed passes; zero while the loop is healthy
}

// Statuses returns the status of each loop, in the order given to Run.
func (r *Runner) Statuses() []Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := make([]Status, len(r.statuses))
	for i, status := range r.statuses {
		all[i] = *status
	}
	return all
}

// Run runs the loops until ctx ends, all have finished, or one fails fatally. It returns when all have stopped.
func (r *Runner) Run(ctx context.Context, loops ...Loop) error {
	statuses := make([]*Status, len(loops))
	for i, l := range loops {
		if slices.ContainsFunc(loops[:i], func(earlier Loop) bool { return earlier.Name == l.Name }) {
			return fmt.Errorf("two background loops are named %q", l.Name)
		}
		statuses[i] = &Status{Name: l.Name}
	}
	r.mu.Lock()
	r.statuses, r.began = statuses, r.Now()
	r.mu.Unlock()

	group, ctx := errgroup.WithContext(ctx)
	for i, l := range loops {
		repeat := func(ctx context.Context) error { return r.repeat(ctx, l, statuses[i]) }
		group.Go(func() error {
			if l.LeaderOnly && r.WhileLeading != nil {
				return r.WhileLeading(ctx, func(ctx context.Context) error {
					defer r.forgetFailures(statuses[i]) // A follower makes no pass that could end them.
					return repeat(ctx)
				})
			}
			return repeat(ctx)
		})
	}
	return group.Wait()
}

// repeat makes a loop's passes until ctx ends or the loop does.
func (r *Runner) repeat(ctx context.Context, l Loop, status *Status) error {
	if l.Delay > 0 {
		r.subscribe(l).wait(ctx, l.Delay)
	}
	for ctx.Err() == nil {
		changes := r.subscribe(l)
		failures, err := r.pass(ctx, l, status)
		var fatal fatalError
		switch {
		case errors.As(err, &fatal):
			return fatal.error
		case errors.Is(err, ErrDone):
			return nil
		case err != nil:
			triggers{wake: l.Wake}.wait(ctx, l.Backoff.after(failures))
		case l.Next != nil:
			changes.wait(ctx, l.Next())
		case l.runsOnce():
			return nil
		case l.InStep && l.Every > 0:
			changes.wait(ctx, l.Every-r.Now().Sub(r.began).Abs()%l.Every)
		default:
			changes.wait(ctx, l.Every)
		}
	}
	return nil
}

// servesAfter is how long the retry of a loop with a single pass must last to count as working. Such a pass may serve a
// port, and then returns only when the node stops.
const servesAfter = time.Minute

// runsOnce reports whether the loop ends with its first successful pass.
func (l Loop) runsOnce() bool {
	return l.Next == nil && l.Every == 0 && l.Wake == nil && len(l.Watch)+len(l.Changed) == 0
}

func (r *Runner) forgetFailures(status *Status) {
	r.mu.Lock()
	defer r.mu.Unlock()
	status.Failures = 0
}

// pass runs a loop once and records the outcome. It returns the number of consecutive failures.
func (r *Runner) pass(ctx context.Context, l Loop, status *Status) (failures int, err error) {
	r.mu.Lock()
	status.Running, status.LastRun = true, r.Now()
	if status.Failures > 0 && l.runsOnce() {
		defer time.AfterFunc(servesAfter, func() { r.forgetFailures(status) }).Stop()
	}
	r.mu.Unlock()

	err = l.Run(ctx)

	r.mu.Lock()
	defer r.mu.Unlock()
	status.Running = false
	switch {
	case err == nil || errors.Is(err, ErrDone):
		if status.Failures > 0 {
			r.Log.Info("a background task works again", "task", l.Name, "failures", status.Failures)
		}
		status.Failures = 0
	case ctx.Err() != nil: // The pass was interrupted, which is no failure.
	default:
		repeated := status.Failures > 0 && status.LastError.Error() == err.Error()
		if !repeated && !errors.As(err, new(fatalError)) { // Run's caller reports a fatal error.
			r.Log.Warn("a background task failed and will be retried", "task", l.Name, "error", err)
		}
		status.LastError, status.LastErrorAt = err, r.Now()
		status.Failures++
	}
	return status.Failures, err
}

// triggers are the events that end the wait between two passes.
type triggers struct {
	wake     <-chan struct{}
	changed  []<-chan struct{}
	records  Records
	watch    []string
	revision uint64 // the sum of the watched collections' revisions before the pass
}

func (r *Runner) subscribe(l Loop) triggers {
	t := triggers{wake: l.Wake, records: r.Records, watch: l.Watch}
	t.revision = t.currentRevision()
	for _, changed := range l.Changed {
		t.changed = append(t.changed, changed())
	}
	return t
}

func (t triggers) currentRevision() (sum uint64) {
	for _, collection := range t.watch {
		sum += t.records.Revision(collection)
	}
	return sum
}

// wait returns when a trigger fires, ctx ends, or a timeout other than zero has passed.
func (t triggers) wait(ctx context.Context, timeout time.Duration) {
	// The first case is for a change of any record, which counts only if it is in a watched collection.
	cases := []reflect.SelectCase{{Dir: reflect.SelectRecv}, receive(ctx.Done()), receive(t.wake)}
	for _, changed := range t.changed {
		cases = append(cases, receive(changed))
	}
	if timeout != 0 {
		timer := time.NewTimer(timeout)
		defer timer.Stop()
		cases = append(cases, receive(timer.C))
	}
	for {
		if len(t.watch) > 0 {
			cases[0] = receive(t.records.Changed())
			if t.currentRevision() != t.revision {
				return
			}
		}
		if chosen, _, _ := reflect.Select(cases); chosen != 0 {
			return
		}
	}
}

func receive[T any](c <-chan T) reflect.SelectCase {
	return reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(c)}
}
