// Package mainmachine does what the operating system must be told about an office's main machine.
//
// The program starts when its user signs in, and the PC doesn't fall asleep during office hours unless it runs on its
// battery. The screen still switches off and locks. Both end when the PC is no longer the main machine.
package mainmachine

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
)

// checkEvery is how soon a pulled plug is noticed, and a failure is retried.
const checkEvery = 30 * time.Second

// Duties follows a node's state.
type Duties struct {
	startAtSignIn func(on bool) error
	stayAwake     func(on bool) error
	onBattery     func() bool
	changed       chan struct{}

	mu    sync.Mutex // guards state
	state child.State
}

// New returns the duties of a program whose data are in home.
func New(program, home string) *Duties {
	return &Duties{
		startAtSignIn: func(on bool) error { return startAtSignIn(program, home, on) },
		stayAwake:     new(inhibitor).set, onBattery: onBattery, changed: make(chan struct{}, 1),
	}
}

// Follow notes the node's state. It never blocks.
func (d *Duties) Follow(state child.State) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.state = state
	select {
	case d.changed <- struct{}{}:
	default:
	}
}

// Run works until ctx ends. The PC may sleep again as soon as the program has ended, however it ends.
// After each attempt it reports what the system has refused, or "".
func (d *Duties) Run(ctx context.Context, report func(trouble string)) {
	runtime.LockOSThread() // Windows ties the request to stay awake to a thread.
	defer runtime.UnlockOSThread()
	for {
		select {
		case <-ctx.Done():
			return
		case <-d.changed:
		case <-time.After(checkEvery):
		}
		d.mu.Lock()
		state := d.state
		d.mu.Unlock()
		trouble := ""
		if err := d.apply(state); err != nil {
			trouble = err.Error()
		}
		report(trouble)
	}
}

func (d *Duties) apply(state child.State) (trouble error) {
	if state.Office == nil { // A locked node doesn't say whether it is the main machine.
		return nil
	}
	if err := d.startAtSignIn(state.Office.Main); err != nil {
		trouble = fmt.Errorf("start at sign-in: %w", err)
	}
	if err := d.stayAwake(state.ServesOffice() && state.Office.OfficeHours && !d.onBattery()); err != nil {
		trouble = errors.Join(trouble, fmt.Errorf("keep the PC awake: %w", err))
	}
	return trouble
}
