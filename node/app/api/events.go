package api

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
)

// Limits of event streams. eventGap is the least time between two events: an
// import changes records a thousand times a second, and a page reads them again
// at every event.
const (
	maxStreams           = 64
	maxStreamsPerSession = 6
	eventGap             = 200 * time.Millisecond
	eventTimeout         = 10 * time.Second // for a client that has stopped reading
)

// streams counts the open event streams.
type streams struct {
	mu    sync.Mutex // guards what follows
	total int
	open  map[*auth.Session]int
}

func (t *streams) enter(s *auth.Session) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.total >= maxStreams || t.open[s] >= maxStreamsPerSession {
		return false
	}
	t.total++
	t.open[s]++
	return true
}

func (t *streams) leave(s *auth.Session) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.total--
	if t.open[s]--; t.open[s] == 0 {
		delete(t.open, s)
	}
}

func (s *server) registerEvents() {
	add := s.group(route.TagRecords, route.Everywhere)
	op := route.Get("/events", route.Anyone, "events", "Says that something changed, until the session ends.")
	op.Description = "Server-sent events, read by fetch. `change` with {\"position\": n} when records or their " +
		"delivery status changed. Unless anything may have changed, it also has \"only\": {\"registers\": the " +
		"changed ones, \"delivered\": whether records may have reached the province}; " +
		"`node` with {} when peers or what is unsent changed; a comment every 15 s. What changed is read again by the other operations."
	add(route.Raw(op, func(ctx context.Context, _ route.Caller, _ *struct{}) (*huma.StreamResponse, error) {
		session := sessionOf(ctx)
		if !s.streams.enter(session) {
			return nil, node.Errorf(node.Unavailable, "Có quá nhiều trang đang mở. Hãy đóng bớt rồi tải lại.", "too many pages are open; close some and load again")
		}
		return &huma.StreamResponse{Body: func(ctx huma.Context) {
			defer s.streams.leave(session)
			r, w := humago.Unwrap(ctx)
			st := &stream{server: s, session: session, ctx: r.Context(), w: w, control: http.NewResponseController(w)}
			st.run()
		}}, nil
	}))
	content := &huma.MediaType{Schema: &huma.Schema{Type: huma.TypeString}}
	s.describeContent(op, map[string]*huma.MediaType{"text/event-stream": content})
}

// stream is the state of one client's stream of server-sent events, which tell the page that records have changed.
type stream struct {
	*server
	session *auth.Session
	ctx     context.Context
	w       http.ResponseWriter
	control *http.ResponseController

	position uint64     // the engine's position at the last event
	mark     changeMark // its counters at the last event
	waiting  unsent     // the unsent saves at the last event
}

// run sends change events until the client disconnects, the session ends or the node closes.
func (t *stream) run() {
	t.w.Header().Set("Content-Type", "text/event-stream")
	t.w.Header().Set("X-Accel-Buffering", "no") // so that nginx passes each event on at once
	if err := t.control.SetReadDeadline(time.Time{}); err != nil {
		t.Log.Error("a connection takes no deadline", "error", err)
		return
	}
	alive := time.NewTicker(t.KeepAlive)
	defer alive.Stop()
	// The server writes the stream's last bytes after this, when the last event's deadline may have passed. Without
	// them, the browser reports a broken stream.
	defer func() { _ = t.control.SetWriteDeadline(time.Now().Add(eventTimeout)) }()
	t.position, t.mark = t.status.Position(), t.changeMark()
	ok := t.noteUnsent() == nil && t.send(": open\n\n")
	clock := t.Clock.Or(t.Now).Changed()
	for ok {
		// The channels are taken before anything is read, so that no change falls between.
		records, peers := t.status.Changed(), t.Node.Changed()
		if ok = t.tell(); !ok {
			return
		}
		select {
		case <-records:
			ok = t.pause()
		case <-peers:
			ok = t.send("event: node\ndata: {}\n\n") && t.pause()
		case <-clock:
			clock = t.Clock.Or(t.Now).Changed()
			ok = t.send("event: node\ndata: {}\n\n") && t.pause()
		case <-alive.C:
			ok = t.Auth.Live(t.session) && t.send(": alive\n\n")
		case <-t.ctx.Done():
			ok = false
		case <-t.session.Done():
			ok = false
		case <-t.Done:
			ok = false
		}
	}
}

// tell sends an event if records have changed since its last call. It returns false if the stream has to end.
func (t *stream) tell() bool {
	p := t.status.Position()
	if p == t.position {
		return true
	}
	mark := t.changeMark()
	data, _ := json.Marshal(changeEvent{Position: p, Only: mark.since(t.mark)}) // It is plain data.
	t.position, t.mark = p, mark
	before := t.waiting
	if err := t.noteUnsent(); err != nil {
		return false
	}
	text := fmt.Sprintf("event: change\ndata: %s\n\n", data)
	if !same(before, t.waiting) {
		text += "event: node\ndata: {}\n\n"
	}
	return t.send(text)
}

// noteUnsent reads what is unsent. Damage doesn't end the stream, or the page would say that the node doesn't answer
// in place of asking for a repair.
func (t *stream) noteUnsent() (err error) {
	if t.waiting, err = t.unsent(); node.CodeOf(err) == node.Damaged {
		return nil
	}
	if err != nil {
		t.Log.Error("an event stream can't tell what is unsent", "error", err)
	}
	return err
}

func same(a, b unsent) bool {
	return a.Count == b.Count && a.Files == b.Files && (a.OldestMS == nil) == (b.OldestMS == nil) &&
		(a.OldestMS == nil || *a.OldestMS == *b.OldestMS) && slices.Equal(a.Carried, b.Carried)
}

// pause waits for eventGap, so that changes are batched. It returns false if the stream has ended meanwhile.
func (t *stream) pause() bool {
	gap := time.NewTimer(eventGap)
	defer gap.Stop()
	select {
	case <-gap.C:
		return true
	case <-t.ctx.Done():
	case <-t.session.Done():
	case <-t.Done:
	}
	return false
}

// send reports false if the client is gone.
func (t *stream) send(text string) bool { return sendEvents(t.w, text) == nil }

// sendEvents writes and flushes text. Deadlines use the system clock, because they only decide when a dead connection
// is dropped.
func sendEvents(w http.ResponseWriter, text string) error {
	control := http.NewResponseController(w)
	if err := control.SetWriteDeadline(time.Now().Add(eventTimeout)); err != nil {
		return err
	}
	if _, err := io.WriteString(w, text); err != nil {
		return err
	}
	return control.Flush()
}
