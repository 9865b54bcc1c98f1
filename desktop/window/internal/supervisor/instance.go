package supervisor

import (
	"fmt"
	"sync"
)

// Start says why the program was started. Different releases exchange these numbers.
type Start byte

// These are the reasons for a start.
const (
	ToShow Start = iota
	ToQuit
)

// Instance is the right to run the node of one folder. The system takes it from a process that dies.
type Instance struct {
	Release func()
	starts  chan Start
}

// Claim returns the instance for a folder. If another process has it, Claim passes the start on to that one and
// returns nil.
func Claim(home string, start Start) (*Instance, error) {
	starts, released := make(chan Start), make(chan struct{})
	release, err := claim(home, start, func(start Start) {
		select {
		case starts <- start:
		case <-released:
		}
	})
	if err != nil {
		return nil, fmt.Errorf("find out whether the program runs already: %w", err)
	}
	if release == nil {
		return nil, nil
	}
	return &Instance{starts: starts, Release: sync.OnceFunc(func() {
		close(released)
		release()
	})}, nil
}
