package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/feature/route"
)

const (
	// readsAtOnce is as many as a browser would have under way.
	readsAtOnce = 6
	// readsPatience is how long finished answers wait for the others, so that the page is drawn once for all of them.
	readsPatience = 100 * time.Millisecond
	// readsHeldBytes of finished answers end that wait.
	readsHeldBytes = 1 << 20
	// readsChunkBytes is the most that is written at once, since each write has a deadline.
	readsChunkBytes = 32 << 10
)

// Read is a request that changes nothing: a GET, or a search in a register.
type Read struct {
	Path   string          `json:"path" maxLength:"4096" doc:"With its query, and from /api/v0."`
	Search json.RawMessage `json:"search,omitempty" doc:"The body, if the path is that of a register's search."`
}

type readsInput struct {
	Body struct {
		Reads []Read `json:"reads" maxItems:"64" nullable:"false"`
	}
}

func (s *server) registerReads() {
	op := route.Post("/reads", route.Anyone, "reads", "Answers several reads, each as if it had been sent alone.")
	op.Description = "Server-sent events, one for each read, as they finish. An event's name is the read's index " +
		"and its status, as in `3 200`, and its data is the answer. A read whose answer isn't JSON gets 406."
	op.Slow = true
	s.group(route.TagRecords, route.Everywhere)(route.Raw(op,
		func(_ context.Context, _ route.Caller, in *readsInput) (*huma.StreamResponse, error) {
			return &huma.StreamResponse{Body: func(ctx huma.Context) {
				r, w := humago.Unwrap(ctx)
				answerReads(w, in.Body.Reads, func(read Read) (int, []byte) { return s.answerRead(r, read) })
			}}, nil
		}))
	content := &huma.MediaType{Schema: &huma.Schema{Type: huma.TypeString}}
	s.describeContent(op, map[string]*huma.MediaType{"text/event-stream": content})
}

// answerReads returns when all reads have ended, also if the client has gone, since the node may close after that.
// A read keeps its turn until its answer is taken, so a slow client holds the others back and they don't fill memory.
func answerReads(w http.ResponseWriter, reads []Read, answer func(Read) (status int, body []byte)) {
	events := make(chan []byte)
	go func() {
		defer close(events)
		var group errgroup.Group
		group.SetLimit(readsAtOnce)
		for i, read := range reads {
			group.Go(func() error {
				status, body := answer(read)
				events <- fmt.Appendf(nil, "event: %d %d\ndata: %s\n\n", i, status, body)
				return nil
			})
		}
		_ = group.Wait() // A read's failure is its answer.
	}()
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("X-Accel-Buffering", "no")
	var held bytes.Buffer
	patience := time.After(readsPatience)
	for open, gone := true, false; open; {
		select {
		case event, more := <-events:
			held.Write(event)
			open = more
		case <-patience:
			patience = nil
		}
		if patience != nil && open && held.Len() < readsHeldBytes {
			continue
		}
		for held.Len() > 0 {
			chunk := held.Next(readsChunkBytes)
			gone = gone || sendEvents(w, string(chunk)) != nil
		}
	}
}

// answerRead passes a read through the whole server with the credentials of outer, so that it is checked and logged
// like any request.
func (s *server) answerRead(outer *http.Request, read Read) (status int, body []byte) {
	address, err := url.ParseRequestURI(read.Path)
	if err != nil || !strings.HasPrefix(address.Path, prefix+"/") {
		return http.StatusNotFound, nil
	}
	r := outer.Clone(outer.Context())
	r.Method, r.URL, r.RequestURI = http.MethodGet, address, read.Path
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(read.Search)), int64(len(read.Search))
	if isSearch, _ := path.Match(prefix+"/collections/*/search", address.Path); isSearch { // The pattern is valid.
		r.Method = http.MethodPost
	}
	defer func() {
		if recover() != nil { // ServeHTTP has logged the fault, and only gives up half an answer.
			status, body = http.StatusInternalServerError, nil
		}
	}()
	answer := &heldAnswer{header: http.Header{}}
	s.ServeHTTP(answer, r)
	if answer.refused {
		return http.StatusNotAcceptable, nil
	}
	return cmp.Or(answer.status, http.StatusOK), bytes.ReplaceAll(answer.body.Bytes(), []byte("\n"), nil)
}

// heldAnswer keeps an answer in memory. It takes only JSON, which ends a download or a stream at its first bytes.
type heldAnswer struct {
	header  http.Header
	status  int
	body    bytes.Buffer
	refused bool
}

var errNotJSON = errors.New("only JSON can be read together with other reads")

func (a *heldAnswer) Header() http.Header    { return a.header }
func (a *heldAnswer) WriteHeader(status int) { a.status = status }

func (a *heldAnswer) Write(b []byte) (int, error) {
	kind, _, _ := strings.Cut(a.header.Get("Content-Type"), ";")
	if a.refused = kind != "application/json" && kind != "application/problem+json"; a.refused {
		return 0, errNotJSON
	}
	return a.body.Write(b)
}

// Handlers set deadlines, which an answer in memory has no use for.
func (a *heldAnswer) SetReadDeadline(time.Time) error  { return nil }
func (a *heldAnswer) SetWriteDeadline(time.Time) error { return nil }
