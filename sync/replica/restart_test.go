package replica_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// wrappedCarrier passes each connection through wrap.
type wrappedCarrier struct {
	replica.Carrier
	wrap func(replica.Conn) replica.Conn
}

func (c wrappedCarrier) Dial(ctx context.Context, address string, key ed25519.PublicKey) (replica.Conn, error) {
	conn, err := c.Carrier.Dial(ctx, address, key)
	if err != nil {
		return nil, err
	}
	return c.wrap(conn), nil
}

func (c wrappedCarrier) Accept(ctx context.Context) (replica.Conn, error) {
	conn, err := c.Carrier.Accept(ctx)
	if err != nil {
		return nil, err
	}
	return c.wrap(conn), nil
}

// busyConn is the connection of a busy machine, which learns late that a write has ended. As with TCP, writing succeeds
// although the peer has closed.
type busyConn struct{ replica.Conn }

func (c busyConn) WriteFrames(frames [][]byte) error {
	err := c.Conn.WriteFrames(frames)
	time.Sleep(5 * time.Millisecond)
	if errors.Is(err, io.ErrClosedPipe) {
		return nil
	}
	return err
}

// slowNotes takes as long as a disk to store a note.
type slowNotes struct {
	replica.Notes
	takes time.Duration
}

func (n slowNotes) PutNote(peer crdt.Device, name string, value []byte) error {
	time.Sleep(n.takes)
	return n.Notes.PutNote(peer, name, value)
}

func (slowNotes) DeferNote(crdt.Device, string, []byte) bool { return false }

// busyProvince returns a box that calls a busy hub. Each has saves that the other lacks.
func busyProvince(t *testing.T) (box, hub *station) {
	net := newNetwork()
	box, hub = newStation(t, net, "box", identity.RoleBox), newStation(t, net, "hub", identity.RoleHub)
	join(box, hub)
	box.save(3)
	hub.save(3)
	hub.configure = func(c *replica.Config) {
		c.Statements, c.Notes = &echo{}, slowNotes{c.Notes, 20 * time.Millisecond}
		c.Carrier = wrappedCarrier{c.Carrier, func(conn replica.Conn) replica.Conn { return busyConn{conn} }}
	}
	return box, hub
}

// restartAndSync starts a stopped box again, and expects a new save's receipt before any timeout could have helped.
func restartAndSync(t *testing.T, box, hub *station) {
	t.Helper()
	time.Sleep(100 * time.Millisecond)
	box.save(1)
	box.configure = nil
	box.start()
	time.Sleep(3 * time.Second)
	if !box.received(hub, box.node.Log(scope, crdt.ClassRecords), 4) {
		time.Sleep(3 * time.Minute)
		t.Fatalf("no receipt in time; three minutes later the box says %q, and the hub %q",
			box.state(hub).Detail, hub.state(box).Detail)
	}
	same(t, box, hub)
	if hub.state(box).CounterBack || box.state(hub).CounterBack {
		t.Error("a counter has gone back")
	}
	halt(box, hub)
}

func TestOfficeThatRestartsAtAnyMomentOfItsFirstSessionGetsAnother(t *testing.T) {
	for after := time.Duration(0); after < 80*time.Millisecond; after += time.Millisecond {
		t.Run(after.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				box, hub := busyProvince(t)
				box.configure = func(c *replica.Config) { c.Notes = slowNotes{c.Notes, 1500 * time.Microsecond} }
				box.ingest = func(ctx context.Context, segments []*wire.Segment) error {
					time.Sleep(2 * time.Millisecond)
					if err := ctx.Err(); err != nil { // The engine does the same.
						return err
					}
					return box.node.Ingest(ctx, segments)
				}
				start(box, hub)
				time.Sleep(after + time.Microsecond)
				box.halt()
				time.Sleep(100 * time.Millisecond)
				if refusal, ok := errors.AsType[*reconcile.Refusal](hub.state(box).Err); ok {
					t.Errorf("a box that merely stops has told the hub: %v", refusal)
				}
				restartAndSync(t, box, hub)
			})
		})
	}
}

// endingConn ends in its own way, in place of giving its reader the frame after the first left ones.
type endingConn struct {
	*conn
	left  int
	end   func(*conn) error
	ended chan error
}

func (c *endingConn) ReadFrame() ([]byte, error) {
	frame, err := c.conn.ReadFrame()
	if c.left--; c.left >= 0 || err != nil {
		return frame, err
	}
	c.ended <- c.end(c.conn)
	return nil, io.ErrUnexpectedEOF
}

// Close tells the peer nothing.
func (*endingConn) Close() error { return nil }

func TestOfficeGetsAnotherSessionHoweverAndWheneverItsFirstEnds(t *testing.T) {
	cannotStore, err := reconcile.Refuse(reconcile.Unavailable, "store").Frame()
	must(t, err)
	for name, end := range map[string]func(*conn) error{
		"closed": (*conn).Close,
		"broken": func(c *conn) error { c.lose(); return nil },
		"silent": func(*conn) error { return nil },
		// Release 1.3.0 does this if it stops while it stores a segment.
		"refused and closed": func(c *conn) error { c.far.in <- cannotStore; return c.Close() },
		"refused and silent": func(c *conn) error { c.far.in <- cannotStore; return nil },
	} {
		for frames, reached := 0, true; reached; frames++ {
			reached = false
			t.Run(fmt.Sprint(name, " after ", frames), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					box, hub := busyProvince(t)
					first := &endingConn{left: frames, end: end, ended: make(chan error, 1)}
					box.configure = func(c *replica.Config) {
						c.Carrier = wrappedCarrier{c.Carrier, func(dialled replica.Conn) replica.Conn {
							first.conn = dialled.(*conn)
							return first
						}}
					}
					start(box, hub)
					select {
					case err := <-first.ended:
						must(t, err)
						reached = true
					case <-time.After(time.Second): // The session has fewer frames.
						box.net.cutAll()
						if frames < 4 {
							t.Errorf("the session has only %d frames", frames)
						}
					}
					box.halt()
					restartAndSync(t, box, hub)
				})
			})
		}
	}
}
