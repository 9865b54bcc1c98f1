package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// dropKeys limits the keys of an old generation that one transaction removes, because officers' saves wait for it.
const dropKeys = 2000

// rebuild is the background worker that builds new generations and removes old ones. It runs only while there is work.
type rebuild struct {
	ctx    context.Context
	cancel context.CancelFunc

	mu      sync.Mutex    // guards what follows
	running chan struct{} // closed when the run ends; nil: none runs
	again   bool          // there may be more to do than the run has seen
	err     error         // of the last run

	dropped []byte // the last key that was removed of an old generation; the engine's write lock guards it
}

// start starts the background worker or, if it is running, makes it run again.
func (r *rebuild) start(e *Engine) {
	e.owe(jobGenerations)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running != nil {
		r.again = true
		return
	}
	done := make(chan struct{})
	r.running, r.err = done, nil
	go func() {
		defer close(done)
		for more := true; more; {
			more = r.end(e.behind())
		}
	}()
}

// end records a run's result and reports whether another run is needed.
func (r *rebuild) end(err error) (more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.err = err; errors.Is(err, context.Canceled) {
		r.err = nil
	}
	if more, r.again = r.again && err == nil, false; !more {
		r.running = nil
	}
	return more
}

// Resume restarts background work that a full disk has stopped. Call it when there is space again. It is cheap if
// nothing was stopped.
func (e *Engine) Resume() {
	failed := e.rebuild.failed()
	if node.CodeOf(failed) == node.ReadOnly || failed == nil && e.owes(allJobs) {
		e.rebuild.start(e)
	}
}

// idle waits until the background worker has finished or failed.
func (r *rebuild) idle() {
	r.mu.Lock()
	running := r.running
	r.mu.Unlock()
	if running != nil {
		<-running
	}
}

func (r *rebuild) stop() {
	r.cancel()
	r.idle()
}

func (r *rebuild) note(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
}

func (r *rebuild) failed() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// planIndex schedules the index build that the current pack requires. On a full disk it is left for later.
func (e *Engine) planIndex() error {
	e.write.Lock()
	defer e.write.Unlock()
	err := e.search.Plan()
	if err != nil {
		e.rebuild.note(err)
	}
	return unlessReadOnly(err)
}

// behind runs the pending jobs in the background.
func (e *Engine) behind() error {
	if !e.cfg.Store.ReadOnly() {
		if err := e.catchUp(); err != nil {
			return fmt.Errorf("do what was left undone: %w", err)
		}
	}
	return e.run(jobGenerations)
}

// tendGenerations builds the new generation of the index, if one was begun, and removes those no longer read.
func (e *Engine) tendGenerations() error {
	for {
		done, err := e.behindStep(e.rebuild.ctx)
		if err != nil {
			return fmt.Errorf("rebuild the index: %w", err)
		}
		if done {
			return nil
		}
	}
}

func (e *Engine) behindStep(ctx context.Context) (done bool, err error) {
	if err := e.step(ctx, "behind"); err != nil {
		return false, err
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := ctx.Err(); err != nil {
		return false, err
	}
	return e.generationStep()
}

// stepWhile advances the background index build in the caller's goroutine, until needed returns false or no work is
// left. lock is held during each step: it is e.write, or nil if the caller holds that.
func (e *Engine) stepWhile(ctx context.Context, lock sync.Locker, needed func(*store.Tx) (bool, error)) error {
	for done := false; !done; {
		more := false
		err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
			more, err = needed(tx)
			return errors.Join(err, ctx.Err())
		})
		if err != nil || !more {
			return err
		}
		if lock != nil {
			lock.Lock()
		}
		done, err = e.generationStep()
		if lock != nil {
			lock.Unlock()
		}
		if err != nil {
			return fmt.Errorf("finish the search index: %w", err)
		}
	}
	return nil
}

// generationStep does one transaction of background work: building the new index, dropping an old generation or
// sweeping obsolete entries. done reports that nothing is left. The caller holds e.write.
func (e *Engine) generationStep() (done bool, err error) {
	ready, dropped := false, []byte(nil)
	err = e.cfg.Store.Update(func(tx *store.Tx) (err error) {
		more := false
		if more, ready, err = e.search.Step(tx); more || err != nil {
			return err
		}
		g, err := tx.Generations()
		if err != nil {
			return err
		}
		if len(g.Drop) > 0 {
			dropped, err = tx.DropSome(g.Drop[0], e.rebuild.dropped, dropKeys)
			return err
		}
		more, err = ledger.SweepSome(tx)
		done = !more
		return err
	})
	if err == nil {
		e.rebuild.dropped = dropped
	}
	if ready {
		e.announce()
	}
	return done, err
}

// step is a hook at which tests pause the work or kill the process.
func (e *Engine) step(ctx context.Context, name string) error {
	if e.cfg.step == nil {
		return nil
	}
	return e.cfg.step(ctx, name)
}
