package daemon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/app/api"
)

// front serves the page at one address for as long as the program runs, while the handler behind it changes: first
// the setup wizard, then the node, then a reopened node. Requests wait in between, and no connection is dropped,
// since a browser would show that as an error and a save could be lost.
type front struct {
	listener net.Listener
	server   *http.Server
	stopped  chan struct{} // closed when the server has stopped; nil before it starts
	err      error         // why it stopped, once stopped is closed

	mu      sync.Mutex // guards the fields below
	handler http.Handler
	ready   chan struct{} // closed while there is a handler
	active  int           // requests under way
	working int           // those of them that don't just wait for news
	drained chan struct{} // closed when no request is under way; nil unless drain waits for that
}

func newFront(l net.Listener, log *slog.Logger) *front {
	f := &front{listener: l, ready: make(chan struct{})}
	f.server = api.Server(f, log)
	return f
}

// serve starts the server, unless it already runs.
func (f *front) serve() {
	if f.stopped != nil {
		return
	}
	f.stopped = make(chan struct{})
	go func() {
		defer close(f.stopped)
		if err := f.server.Serve(f.listener); !errors.Is(err, http.ErrServerClosed) {
			f.err = fmt.Errorf("serve the page: %w", err)
		}
	}()
}

// setHandler puts a handler behind the front, and lets waiting requests through.
func (f *front) setHandler(h http.Handler) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.handler = h
	close(f.ready)
}

// removeHandler makes new requests wait for the next handler.
func (f *front) removeHandler() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.handler != nil {
		f.handler, f.ready = nil, make(chan struct{})
	}
}

// drain removes the handler, and waits until its requests are answered or ctx ends.
func (f *front) drain(ctx context.Context) {
	f.removeHandler()
	f.mu.Lock()
	drained := make(chan struct{})
	if f.drained = drained; f.active == 0 {
		close(drained)
		f.drained = nil
	}
	f.mu.Unlock()
	select {
	case <-drained:
	case <-ctx.Done():
	}
}

// ServeHTTP passes a request to the current handler, and waits while there is none.
func (f *front) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := f.enter(r.Context())
	if h == nil {
		return // The client has gone.
	}
	defer f.leave()
	if !waitsForNews(r) {
		f.addWork(1)
		defer f.addWork(-1)
	}
	h.ServeHTTP(w, r)
}

// waitsForNews reports whether a request is a tunnel, an event stream or a long poll. Their clients always have one
// under way, and ask again when it ends.
func waitsForNews(r *http.Request) bool {
	_, path, _ := strings.Cut(r.URL.Path, "/api/v0/")
	return path == "events" || path == "changes" || path == "jobs/database" || r.Header.Get("Upgrade") != ""
}

func (f *front) addWork(n int) (working int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.working += n
	return f.working
}

// busy reports whether a request is being worked on, such as a save, an import or a sync by USB drive.
func (f *front) busy() bool { return f.addWork(0) > 0 }

func (f *front) enter(ctx context.Context) http.Handler {
	for {
		f.mu.Lock()
		h, ready := f.handler, f.ready
		if h != nil {
			f.active++
		}
		f.mu.Unlock()
		if h != nil {
			return h
		}
		select {
		case <-ready:
		case <-ctx.Done():
			return nil
		}
	}
}

func (f *front) leave() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.active--; f.active == 0 && f.drained != nil {
		close(f.drained)
		f.drained = nil
	}
}

// close closes the listener and all remaining connections.
func (f *front) close() error {
	err := errors.Join(ignoreClosed(f.server.Close()), ignoreClosed(f.listener.Close()))
	if f.stopped != nil {
		<-f.stopped
	}
	return err
}
