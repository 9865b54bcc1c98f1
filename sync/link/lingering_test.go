package link

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"
)

// A machine that loses its power or its address can't close its connection, and then calls again.
func TestLingeringConnectionsDoNotLockTheirPeerOut(t *testing.T) {
	server, other := host(t, "server", nil), host(t, "other", nil)
	fromOther, toOther := connect(t, other, server, "server")
	for range 3 * connsPerPeer {
		dialled, accepted := connect(t, host(t, "office", nil), server, "server")
		send(t, dialled, []byte("hello"))
		expect(t, accepted, []byte("hello"))
		if err := accepted.Close(); err != nil { // The office never answers that.
			t.Fatal(err)
		}
	}
	send(t, fromOther, []byte("still here"))
	expect(t, toOther, []byte("still here"))
}

func TestDialGivesUpTheDeadConnectionOfAnEarlierSession(t *testing.T) {
	server := host(t, "server", nil)
	var latest *fadingConn
	office := host(t, "office", func(c *Config) {
		c.Stall = 100 * time.Millisecond
		c.Tunnel = func(context.Context, string) (net.Conn, error) {
			conn, err := net.Dial("tcp", server.Addr())
			latest = &fadingConn{Conn: conn}
			return latest, err
		}
	})
	ctx, cancel := context.WithTimeout(t.Context(), keepAliveTunnel/2)
	defer cancel()
	if _, err := office.Dial(ctx, "test://", public("server")); err != nil {
		t.Fatal(err)
	}
	latest.gone.Store(true)
	if _, err := office.Dial(ctx, "test://", public("server")); !errors.Is(err, ErrStalled) {
		t.Fatalf("over the dead connection: %v; want ErrStalled", err)
	}
	if _, err := office.Dial(ctx, "test://", public("server")); err != nil {
		t.Errorf("the next call: %v", err)
	}
}
