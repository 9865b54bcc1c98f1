// Package supervisor runs the window as a child process, so that a main machine's node outlives it.
//
// It decides when a window opens and when the program ends, carries the messages between the two processes, and lets a
// second start of the program reach the first.
package supervisor

import (
	"context"
	"log/slog"
	"os/exec"
	"sync"

	"github.com/vungxa/vungxa/desktop/window/child"
)

// Node is what the supervisor needs of a [child.Keeper].
type Node interface {
	Keep(ctx context.Context)
	Answer(password string)
	Again()
}

// Supervisor runs one node and at most one window.
type Supervisor struct {
	open    func() (*window, error)
	changed chan struct{}

	mu     sync.Mutex // guards status
	status Status
}

// New returns a supervisor that opens each window with a new command. That program must call [Connect].
func New(command func() *exec.Cmd) *Supervisor {
	return &Supervisor{open: func() (*window, error) { return startWindow(command()) }, changed: make(chan struct{}, 1)}
}

// SetState notes the node's state. It never blocks.
func (s *Supervisor) SetState(state child.State) { s.update(func() { s.status.State = state }) }

// SetTrouble notes why the program can't start by itself or keep the PC awake. It never blocks.
func (s *Supervisor) SetTrouble(trouble string) { s.update(func() { s.status.Trouble = trouble }) }

func (s *Supervisor) update(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.status
	if change(); s.status != before {
		replace(s.changed, struct{}{})
	}
}

func (s *Supervisor) current() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// Run works until ctx ends, somebody quits, or the window ends while the node doesn't serve its office. It returns when
// the window and the node have closed.
func (s *Supervisor) Run(ctx context.Context, node Node, instance *Instance) error {
	var keeping sync.WaitGroup
	defer keeping.Wait()
	defer instance.Release() // Somebody who starts the program while the node closes must get a window.
	shown, err := s.open()
	if err != nil {
		return err
	}
	defer func() { shown.close() }()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	// The node waits for the first window, which ends at once if it finds a 1.1.0 program running.
	startNode := sync.OnceFunc(func() { keeping.Go(func() { node.Keep(ctx) }) })
	for {
		wanted := false
		select {
		case <-ctx.Done():
			return nil
		case <-s.changed:
		case start := <-instance.starts:
			if start == ToQuit && shown == noWindow { // An installer never ends a window in which somebody may work.
				return nil
			}
			wanted = true
			s.update(func() { s.status.Starts++ })
		case request := <-shown.requests:
			switch request.Do {
			case Ready:
				startNode()
			case Answer:
				node.Answer(request.Password)
			case Again:
				node.Again()
			case Quit:
				return nil
			}
			continue
		case <-shown.ended:
			if !s.current().State.ServesOffice() {
				return shown.err
			}
			shown = noWindow
		}
		status := s.current()
		stopped := !status.State.ServesOffice() // Somebody has to see that.
		if shown == noWindow && (wanted || stopped) {
			// A window that can't start is like one that has crashed: a working office goes on without it.
			if shown, err = s.open(); err != nil && stopped {
				return err
			} else if err != nil {
				slog.Error("the node goes on without a window", "err", err)
			}
		}
		if shown != noWindow {
			replace(shown.statuses, status)
		}
	}
}

// replace leaves a value in a channel with room for one, in place of an unread one. Only one sender may run at a time.
func replace[T any](to chan T, value T) {
	select {
	case <-to:
	default:
	}
	to <- value
}
