package members

import (
	"context"
	"crypto/ed25519"
	"sync"

	"github.com/vungxa/vungxa/sync/replica"
)

// Door is a member's carrier. While the member can't serve, it is shut: offices are hung up on,
// and call another. It is shut at first.
type Door struct {
	replica.Carrier
	Fellow func(ed25519.PublicKey) bool // other members always get in

	mu     sync.Mutex // guards what follows
	open   bool
	inside map[*guest]bool
}

// Set opens or shuts it.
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

// Open says whether it is.
func (d *Door) Open() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.open
}

// Accept implements replica.Carrier.
func (d *Door) Accept(ctx context.Context) (replica.Conn, error) {
	for {
		conn, err := d.Carrier.Accept(ctx)
		if err != nil || d.Fellow(conn.PeerKey()) {
			return conn, err
		}
		if g := (&guest{conn, d}); d.enter(g) {
			return g, nil
		}
		_ = conn.Close() // nothing was said on it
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
