package citizens

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
)

// maxConnections bounds the memory and the file descriptors that the public can take from a server.
const maxConnections = 1024

// connections keeps the number of open connections within a limit. It never refuses a new one, or else whoever holds
// connections open could shut everybody out. It closes the oldest one of the client that has the most.
type connections struct {
	limit int

	mu       sync.Mutex                  // guards the rest
	byClient map[netip.Prefix][]net.Conn // the oldest first
	count    int
}

func newConnections(limit int) *connections {
	return &connections{limit: limit, byClient: map[netip.Prefix][]net.Conn{}}
}

// track is an [http.Server.ConnState].
func (c *connections) track(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch state {
	case http.StateNew:
		if c.count >= c.limit {
			victim := c.oldestOfBusiest()
			c.remove(victim)
			victim.Close()
		}
		client := clientOfConn(conn)
		c.byClient[client] = append(c.byClient[client], conn)
		c.count++
	case http.StateClosed, http.StateHijacked:
		c.remove(conn)
	}
}

func (c *connections) oldestOfBusiest() net.Conn {
	var busiest []net.Conn
	for _, conns := range c.byClient {
		if len(conns) > len(busiest) {
			busiest = conns
		}
	}
	return busiest[0]
}

func (c *connections) remove(conn net.Conn) {
	client := clientOfConn(conn)
	i := slices.Index(c.byClient[client], conn)
	if i < 0 {
		return
	}
	c.count--
	if c.byClient[client] = slices.Delete(c.byClient[client], i, i+1); len(c.byClient[client]) == 0 {
		delete(c.byClient, client)
	}
}

func clientOfConn(conn net.Conn) netip.Prefix {
	return networkOf(addressOf(conn.RemoteAddr().String()))
}
