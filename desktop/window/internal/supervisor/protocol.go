package supervisor

import (
	"bufio"
	"context"
	"encoding/json"
	"io"

	"github.com/vungxa/vungxa/desktop/window/child"
)

// Status is a line of JSON on the window's input. After a package's upgrade, a running supervisor opens the newer
// program's window, so Status and Request may only gain fields.
type Status struct {
	State   child.State `json:"state"`
	Trouble string      `json:"trouble"`
	Starts  int         `json:"starts"` // how often the program was started again; each time the window comes to the front
}

// Request is a line of JSON on the window's output.
type Request struct {
	Do       Action `json:"do"`
	Password string `json:"password,omitempty"`
}

// Action is what a window asks for.
type Action string

// These are the actions.
const (
	Ready  Action = "ready"  // The window can show the node.
	Answer Action = "answer" // Give the node the password of its store.
	Again  Action = "again"  // Start a node that has failed.
	Quit   Action = "quit"   // End the program. The window must wait to be closed, or the request may be lost.
)

// Link is the window's end of the connection.
type Link struct {
	Statuses <-chan Status // holds only the latest
	out      io.Writer
	lost     func()
}

// Connect reads the supervisor's statuses. The returned context ends when the window has to close, which includes the
// death of the supervisor.
func Connect(ctx context.Context, in io.Reader, out io.Writer) (context.Context, *Link) {
	ctx, lost := context.WithCancel(ctx)
	statuses := make(chan Status, 1)
	go func() {
		defer lost()
		readLines(in, func(status Status) { replace(statuses, status) })
	}()
	return ctx, &Link{Statuses: statuses, out: out, lost: lost}
}

// Send makes a request. If the supervisor is gone, it ends the link's context.
func (l *Link) Send(request Request) {
	if json.NewEncoder(l.out).Encode(request) != nil {
		l.lost()
	}
}

// readLines handles each line of JSON until the pipe closes. It skips other lines, which a library may have printed.
func readLines[T any](pipe io.Reader, handle func(T)) {
	lines := bufio.NewReader(pipe)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		var message T
		if json.Unmarshal(line, &message) == nil {
			handle(message)
		}
	}
}
