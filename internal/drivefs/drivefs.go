// Package drivefs puts a deadline on the use of drives that may stop answering: USB drives and the places for backups.
//
// A system call on a dead network share or a failing drive can block for ever, and can't be cancelled. So each
// operation runs in a goroutine of its own, which the caller abandons when it has made no progress for [Deadline].
// Large files and directories are handled in steps that each count as progress, so a slow drive isn't cut off.
//
// Until the abandoned operation ends, its [Place] is stalled, and further operations there fail at once. So blocked
// goroutines don't pile up, and a late write can't overtake a newer one. When the drive answers again, the abandoned
// operation ends at its next step, which leaves what a crash at that moment would have left. A lock that is released
// with [Place.Close] is held until then, and keeps other processes out.
package drivefs

import (
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Deadline is how long one step may take. It leaves a sleeping disk the time to spin up.
const Deadline = 20 * time.Second

// tick is the unit in which waiting is counted. Counting leaves out the time during which this machine was suspended.
const tick = time.Second

// ErrStalled means that a drive doesn't answer. It says nothing about what is on it.
var ErrStalled = errors.New("the drive doesn't answer")

// Place is a directory on a drive, with everything below it. Its methods take whole paths.
type Place string

// Local stands for the node's own disk, which has no deadline because nothing can go on without it.
const Local Place = ""

// Step reports progress. It returns an error if the operation has been abandoned, and must then end.
type Step func() error

// operation is one call of [Get].
type operation struct {
	place           Place
	idle            time.Duration
	done, abandoned bool
	closeAfter      []func() error
}

// Blocked system calls belong to the process, and outlast a node that is closed and opened again.
var (
	mu        sync.Mutex // guards abandoned, and the fields of every operation
	abandoned []*operation
)

func (p Place) contains(other Place) bool {
	relative, err := filepath.Rel(string(p), string(other))
	return err == nil && filepath.IsLocal(relative)
}

func anyStalled(matches func(Place) bool) bool {
	mu.Lock()
	defer mu.Unlock()
	return slices.ContainsFunc(abandoned, func(op *operation) bool { return matches(op.place) })
}

// Stalled reports whether any part of p doesn't answer. It doesn't touch the drive.
func (p Place) Stalled() bool {
	return anyStalled(func(stalled Place) bool { return stalled.contains(p) || p.contains(stalled) })
}

func (p Place) errStalled() error { return &fs.PathError{Op: "use", Path: string(p), Err: ErrStalled} }

// Get runs an operation on a place. Since run may outlive the call, it must share no variable, buffer or lock with the
// caller. A result that comes too late is closed if it is an [io.Closer].
func Get[T any](p Place, run func(Step) (T, error)) (none T, _ error) {
	if p == Local {
		return run(func() error { return nil })
	}
	if anyStalled(func(stalled Place) bool { return stalled.contains(p) }) {
		return none, p.errStalled()
	}
	var result T
	var err error
	op, ended := &operation{place: p}, make(chan struct{})
	go func() {
		defer close(ended)
		var opened io.Closer
		if result, err = run(op.step); err == nil {
			opened, _ = any(result).(io.Closer)
		}
		op.end(opened)
	}()
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for {
		select {
		case <-ended:
			return result, err
		case <-ticker.C:
			if op.abandonIfLate() {
				return none, p.errStalled()
			}
		}
	}
}

// Do is [Get] for an operation without a result.
func (p Place) Do(run func(Step) error) error {
	_, err := Get(p, func(step Step) (struct{}, error) { return struct{}{}, run(step) })
	return err
}

// Close closes a file or a lock. If the place is stalled, that happens when it answers again.
func (p Place) Close(c io.Closer) error {
	once := sync.OnceValue(c.Close)
	for {
		err := p.Do(func(Step) error { return once() })
		if !errors.Is(err, ErrStalled) || p.closeLater(once) {
			return err
		}
	}
}

// closeLater leaves the closing to the last of the operations that block p. It reports false if none does any more.
func (p Place) closeLater(closeIt func() error) bool {
	mu.Lock()
	defer mu.Unlock()
	var left atomic.Int32
	for _, op := range abandoned {
		if op.place.contains(p) {
			left.Add(1)
			op.closeAfter = append(op.closeAfter, func() error {
				if left.Add(-1) > 0 {
					return nil
				}
				return closeIt()
			})
		}
	}
	return left.Load() > 0
}

func (op *operation) step() error {
	mu.Lock()
	defer mu.Unlock()
	if op.idle = 0; op.abandoned {
		return op.place.errStalled()
	}
	return nil
}

func (op *operation) abandonIfLate() bool {
	mu.Lock()
	defer mu.Unlock()
	if op.idle += tick; op.idle > Deadline && !op.done {
		op.abandoned, abandoned = true, append(abandoned, op)
	}
	return op.abandoned
}

// end frees the place of an abandoned operation, after closing what has waited for it.
func (op *operation) end(opened io.Closer) {
	mu.Lock()
	defer mu.Unlock()
	if op.done = true; op.abandoned && opened != nil {
		op.closeAfter = append(op.closeAfter, opened.Close)
	}
	for i := 0; i < len(op.closeAfter); i++ { // The list may grow meanwhile.
		closeOne := op.closeAfter[i]
		mu.Unlock()
		_ = closeOne() // Its owner has been told of the failure already.
		mu.Lock()
	}
	abandoned = slices.DeleteFunc(abandoned, func(other *operation) bool { return other == op })
}
