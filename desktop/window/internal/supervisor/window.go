package supervisor

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"time"
)

// closeWithin is how long a window may take to close before it is killed.
const closeWithin = 5 * time.Second

// window is the process of an open window.
type window struct {
	statuses chan Status // holds only the latest, so that a frozen window holds nobody up
	requests chan Request
	ended    chan struct{}
	err      error  // is set before ended is closed
	close    func() // returns when the process has ended
}

// noWindow stands for a closed window. Its channels are never ready.
var noWindow = &window{close: func() {}}

// startWindow returns noWindow if it fails.
func startWindow(cmd *exec.Cmd) (*window, error) {
	in, err := cmd.StdinPipe()
	if err != nil {
		return noWindow, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return noWindow, err
	}
	if err := cmd.Start(); err != nil {
		return noWindow, fmt.Errorf("start the window: %w", err)
	}
	w := &window{statuses: make(chan Status, 1), requests: make(chan Request), ended: make(chan struct{})}
	closing := make(chan struct{})
	w.close = func() {
		close(closing)
		kill := time.AfterFunc(closeWithin, func() { _ = cmd.Process.Kill() }) // It fails if the process has ended.
		defer kill.Stop()
		<-w.ended
	}
	go func() {
		defer close(w.ended)
		// The web view's own processes may inherit the output, so its end says nothing about the window's.
		if err := cmd.Wait(); err != nil {
			w.err = fmt.Errorf("the window has ended: %w", err)
		}
	}()
	go readLines(out, func(request Request) {
		select {
		case w.requests <- request:
		case <-w.ended:
		}
	})
	go func() {
		defer in.Close()
		for {
			select {
			case status := <-w.statuses:
				if json.NewEncoder(in).Encode(status) != nil {
					return // The window has ended, and Wait says why.
				}
			case <-closing:
				return
			case <-w.ended:
				return
			}
		}
	}()
	return w, nil
}
