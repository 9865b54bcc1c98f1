package replica_test

import (
	"bytes"
	"context"
	"fmt"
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

// trap counts the calls of one name that a replica's sessions make. It holds the one numbered at until it is opened,
// whatever becomes of that session's context or connection.
type trap struct {
	name  string
	at    int32
	calls atomic.Int32
	open  chan struct{}
}

func (tr *trap) pass(name string) {
	if name == tr.name && tr.calls.Add(1) == tr.at {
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
	calls := []string{"Talk", "Talk.Next", "Segment", "Ingest", "Piece", "Append", "WriteFrames", "Talk.Close", "Close"}
	for _, side := range []string{"hub", "box"} {
		for _, call := range calls {
			for at, reached := int32(1), true; reached; at++ {
				reached = false
				t.Run(fmt.Sprintf("%s %s %d", side, call, at), func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) {
						reached = hangAndGoOn(t, side, &trap{name: call, at: at, open: make(chan struct{})})
						if !reached && at == 1 {
							t.Error("the session makes no such call")
						}
					})
				})
			}
		}
	}
}

// hangAndGoOn checks the session after one that a trap holds on one side. It reports whether the trap caught a call.
func hangAndGoOn(t *testing.T, side string, tr *trap) bool {
	net, box, hub := exchangingPair(t)
	trapped, patience := hub, 10*time.Second
	if side == "box" { // No new call tells it that its session is over.
		trapped, patience = box, 70*time.Second
	}
	release := sync.OnceFunc(func() { close(tr.open) })
	trapped.configure = tr.set
	start(box, hub)
	defer halt(box, hub)
	defer release()
	time.Sleep(time.Second)
	net.cutAll()
	synctest.Wait()
	if tr.calls.Load() < tr.at {
		return false
	}
	box.save(1)
	time.Sleep(patience)
	if !box.received(hub, box.node.Log(scope, crdt.ClassRecords), 4) {
		t.Fatalf("no receipt; the box says %q", box.state(hub).Detail)
	}
	time.Sleep(time.Minute) // The new session stores its memory.
	before := trapped.storedNotes()
	release()
	time.Sleep(time.Second)
	synctest.Wait()
	if !maps.EqualFunc(before, trapped.storedNotes(), bytes.Equal) {
		t.Error("the old session has written its notes")
	}
	for _, s := range []replica.State{box.state(hub), hub.state(box)} {
		if !s.Connected || s.CounterBack {
			t.Errorf("after the old session's end: %+v", s)
		}
	}
	same(t, box, hub)
	if len(box.files.held) != 2 || len(hub.files.held) != 2 {
		t.Error("a file is missing")
	}
	return true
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
