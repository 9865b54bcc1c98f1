package replica_test

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// trap counts the calls that a replica's sessions make. It holds the one numbered at until it is opened, whatever
// becomes of that session's context or connection.
type trap struct {
	at     int32
	calls  atomic.Int32
	caught chan string // the name of that call
	open   chan struct{}
}

func (tr *trap) pass(name string) {
	if tr.calls.Add(1) == tr.at {
		tr.caught <- name
		<-tr.open
	}
}

// set puts the trap into what only one session waits for. All sessions share the notes and the reading of heads.
func (tr *trap) set(c *replica.Config) {
	ingest := c.Ingest
	c.Ingest = func(ctx context.Context, segments []*wire.Segment) error {
		tr.pass("Ingest")
		return ingest(ctx, segments)
	}
	c.Log, c.Files, c.Asides = trappedLog{c.Log, tr}, &trappedFiles{Files: c.Files, tr: tr}, trappedTalk{tr: tr}
	c.Carrier = wrappedCarrier{c.Carrier, func(conn replica.Conn) replica.Conn { return trappedConn{conn, tr} }}
}

type trappedLog struct {
	replica.Log
	tr *trap
}

func (l trappedLog) Segment(log crdt.LogID, after, upTo uint64) (*wire.Segment, error) {
	l.tr.pass("Segment")
	return l.Log.Segment(log, after, upTo)
}

type trappedFiles struct {
	replica.Files
	tr *trap
	mu sync.Mutex // guards Files
}

func (f *trappedFiles) Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, most int) ([]byte, uint64, error) {
	f.tr.pass("Piece")
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.Files.Piece(scopes, hash, offset, most)
}

func (f *trappedFiles) Append(hash [32]byte, offset, total uint64, b []byte) error {
	f.tr.pass("Append")
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.Files.Append(hash, offset, total, b)
}

func (f *trappedFiles) Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.Files.Lacks(scopes, except)
}

type trappedTalk struct {
	replica.Asides
	tr *trap
}

func (t trappedTalk) Talk(crdt.Device) replica.Talk { t.tr.pass("Talk"); return t }
func (t trappedTalk) Next(bool) ([]byte, error)     { t.tr.pass("Talk.Next"); return nil, nil }
func (t trappedTalk) Heard([]byte) error            { return nil }
func (t trappedTalk) Close(bool)                    { t.tr.pass("Talk.Close") }

type trappedConn struct {
	replica.Conn
	tr *trap
}

func (c trappedConn) WriteFrames(frames [][]byte) error {
	c.tr.pass("WriteFrames")
	return c.Conn.WriteFrames(frames)
}

func (c trappedConn) Close() error {
	c.tr.pass("Close")
	return c.Conn.Close()
}

// exchangingPair returns a box that calls a hub. Each has saves and a file that the other lacks.
func exchangingPair(t *testing.T) (net *network, box, hub *station) {
	net = newNetwork()
	box, hub = newStation(t, net, "box", identity.RoleBox), newStation(t, net, "hub", identity.RoleHub)
	join(box, hub)
	box.save(3)
	hub.save(3)
	box.files, hub.files = newShelf("a scan"), newShelf("an update")
	box.files.wanted = slices.Collect(maps.Keys(hub.files.held))
	hub.files.wanted = slices.Collect(maps.Keys(box.files.held))
	return net, box, hub
}

func (s *station) storedNotes() map[string][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.notes)
}

// Each call of a first session hangs in turn, on either side, and the connection breaks.
func TestSessionThatHangsAnywhereDoesNotKeepTheNextWaiting(t *testing.T) {
	for side, patience := range map[string]time.Duration{"hub": 10 * time.Second, "box": 70 * time.Second} {
		hung := map[string]bool{}
		for at, reached := int32(1), true; reached; at++ {
			reached = false
			synctest.Test(t, func(t *testing.T) {
				net, box, hub := exchangingPair(t)
				trapped := map[string]*station{"hub": hub, "box": box}[side]
				tr := &trap{at: at, caught: make(chan string, 1), open: make(chan struct{})}
				release := sync.OnceFunc(func() { close(tr.open) })
				trapped.configure = tr.set
				start(box, hub)
				defer halt(box, hub)
				defer release()
				time.Sleep(time.Second)
				net.cutAll()
				synctest.Wait()
				if reached = len(tr.caught) > 0; !reached {
					return
				}
				call := <-tr.caught
				hung[call] = true
				box.save(1)
				time.Sleep(patience)
				if !box.received(hub, box.node.Log(scope, crdt.ClassRecords), 4) {
					t.Fatalf("the %s hangs in call %d, %s: no receipt; the box says %q",
						side, at, call, box.state(hub).Detail)
				}
				time.Sleep(time.Minute) // The new session stores its memory.
				before := trapped.storedNotes()
				release()
				time.Sleep(time.Second)
				if !maps.EqualFunc(before, trapped.storedNotes(), bytes.Equal) {
					t.Errorf("after call %d, %s, the %s's old session has written its notes", at, call, side)
				}
				for _, s := range []replica.State{box.state(hub), hub.state(box)} {
					if !s.Connected || s.CounterBack {
						t.Errorf("after call %d, %s, of the %s: %+v", at, call, side, s)
					}
				}
				same(t, box, hub)
				if len(box.files.held) != 2 || len(hub.files.held) != 2 {
					t.Errorf("after call %d, %s, of the %s a file is missing", at, call, side)
				}
			})
		}
		if want := 9; len(hung) != want {
			t.Errorf("the %s has hung in %v; want %d kinds of call", side, hung, want)
		}
	}
}

func TestHangingSessionsAreBoundedAndRunWaitsForThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net, box, hub := exchangingPair(t)
		var hanging atomic.Int32
		release := make(chan struct{})
		hub.ingest = func(ctx context.Context, _ []*wire.Segment) error {
			hanging.Add(1)
			<-release
			return ctx.Err()
		}
		start(box, hub)
		for range 30 {
			time.Sleep(2 * time.Minute)
			net.cutAll()
		}
		if got, want := hanging.Load(), int32(9); got != want {
			t.Errorf("%d sessions hang; want %d", got, want)
		}
		box.halt()
		hub.stop()
		time.Sleep(time.Hour)
		if len(hub.done) > 0 {
			t.Error("Run has returned while sessions still use the store")
		}
		close(release)
		hub.halt()
	})
}
