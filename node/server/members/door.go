package members

import (
	"context"
	"crypto/ed25519"
	"sync"

	"github.com/vungxa/vungxa/sync/replica"
)

// Door wraps a member's carrier, and refuses offices while the member can't serve, so that they connect to another
// member. It starts closed.
type Door struct {
	replica.Carrier
	Fellow func(ed25519.PublicKey) bool // identifies other members, which are always accepted

	mu     sync.Mutex // guards what follows
	open   bool
	inside map[*guest]bool
}

// Set opens or closes the door. Closing it disconnects the offices.
func (d *Door) Set(open bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.open = open; open {
		return
	}
	for g := range d.inside {
		_ = g.Conn.Close() // its session notices, and closes it again
	}
	clear(d.inside)
}

// Open reports whether the door accepts offices.
func (d *Door) Open() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.open
}

// Accept returns the next incoming connection. While the door is closed, it drops all but those of other members.
func (d *Door) Accept(ctx context.Context) (replica.Conn, error) {
	for {
		conn, err := d.Carrier.Accept(ctx)
		if err != nil || d.Fellow(conn.PeerKey()) {
			return conn, err
		}
		if g := (&guest{conn, d}); d.enter(g) {
			return g, nil
		}
		_ = conn.Close() // nothing was sent on it
	}
}

func (d *Door) enter(g *guest) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.inside == nil {
		d.inside = map[*guest]bool{}
	}
	if d.open {
		d.inside[g] = true
	}
	return d.open
}

type guest struct {
	replica.Conn
	door *Door
}

func (g *guest) Close() error {
	g.door.mu.Lock()
	delete(g.door.inside, g)
	g.door.mu.Unlock()
	return g.Conn.Close()
}
