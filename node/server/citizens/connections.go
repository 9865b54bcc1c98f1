package citizens

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
)

// maxConnections bounds the memory and the file descriptors that the public can take from a server.
const maxConnections = 1024

// allowance is how many connections of a vouched client don't count against it. A browser opens as many.
const allowance = 6

// client is whom a connection counts against: a network, or the holder of a secret.
type client struct {
	network netip.Prefix
	vouched string
}

// connections keeps the number of open connections within a limit. It never refuses a new one, or else whoever holds
// connections open could shut everybody out. It closes the oldest one of the client that has the most. All come from a
// proxy's address, so each changes hands once its request says who is calling.
type connections struct {
	limit int

	mu       sync.Mutex            // guards the rest
	byClient map[client][]net.Conn // the oldest first
	clients  map[net.Conn]client
}

func newConnections(limit int) *connections {
	return &connections{limit: limit, byClient: map[client][]net.Conn{}, clients: map[net.Conn]client{}}
}

// track is an [http.Server.ConnState].
func (c *connections) track(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch state {
	case http.StateNew:
		if len(c.clients) >= c.limit {
			victim := c.oldestOfBusiest()
			c.remove(victim)
			victim.Close()
		}
		c.add(conn, client{network: networkOf(addressOf(conn.RemoteAddr().String()))})
	case http.StateClosed, http.StateHijacked:
		c.remove(conn)
	}
}

type handOverKey struct{}

// context is an [http.Server.ConnContext].
func (c *connections) context(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, handOverKey{}, func(to client) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.remove(conn) {
			c.add(conn, to)
		}
	})
}

func handOver(r *http.Request, to client) {
	if move, ok := r.Context().Value(handOverKey{}).(func(client)); ok {
		move(to)
	}
}

// Vouch counts a request's connection against the holder of a secret that the handler has checked, and no longer
// against an address that he may share with anybody.
func Vouch(r *http.Request, holder string) { handOver(r, client{vouched: holder}) }

func (c *connections) oldestOfBusiest() (oldest net.Conn) {
	most := -allowance
	for who, conns := range c.byClient {
		load := len(conns)
		if who.vouched != "" {
			load -= allowance
		}
		if load > most {
			oldest, most = conns[0], load
		}
	}
	return oldest
}

func (c *connections) add(conn net.Conn, who client) {
	c.byClient[who], c.clients[conn] = append(c.byClient[who], conn), who
}

// remove reports whether the connection was open.
func (c *connections) remove(conn net.Conn) bool {
	who, open := c.clients[conn]
	delete(c.clients, conn)
	c.byClient[who] = slices.DeleteFunc(c.byClient[who], func(other net.Conn) bool { return other == conn })
	if len(c.byClient[who]) == 0 {
		delete(c.byClient, who)
	}
	return open
}
