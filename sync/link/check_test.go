package link

import (
	"context"
	"crypto/ed25519"
	"net"
	"sync/atomic"
	"testing"
	"time"
)

// fadingConn loses what is written once its link is gone.
type fadingConn struct {
	net.Conn
	gone atomic.Bool
}

func (c *fadingConn) Write(b []byte) (int, error) {
	if c.gone.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

func TestCheckResetsOnlyAConnectionThatDoesNotAnswer(t *testing.T) {
	newHost := func(c Config) (*Host, ed25519.PublicKey) {
		public, private, err := ed25519.GenerateKey(nil)
		if err != nil {
			t.Fatal(err)
		}
		c.Key, c.Allow = private, func(ed25519.PublicKey) bool { return true }
		h, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := h.Close(); err != nil {
				t.Error(err)
			}
		})
		return h, public
	}
	server, key := newHost(Config{Listen: "127.0.0.1:0"}) // It is too busy even to accept the session.
	fading := &fadingConn{}
	office, _ := newHost(Config{Tunnel: func(context.Context, string) (_ net.Conn, err error) {
		fading.Conn, err = net.Dial("tcp", server.Addr())
		return fading, err
	}})
	conn, err := office.Dial(t.Context(), "test://", key)
	if err != nil {
		t.Fatal(err)
	}
	for range 2 * streamsPerPeer {
		office.Check(t.Context(), key, time.Minute)
	}
	fading.gone.Store(true)
	calledOff, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	office.Check(calledOff, key, time.Minute)
	if err := conn.WriteFrames([][]byte{{1}}); err != nil {
		t.Fatalf("after checks that were answered or called off: %v", err)
	}
	office.Check(t.Context(), key, time.Millisecond)
	if err := conn.WriteFrames([][]byte{{1}}); err == nil {
		t.Error("the dead connection is still open")
	}

	hurried, _ := newHost(Config{ConnectTimeout: func() time.Duration { return time.Nanosecond }})
	if _, err := hurried.Dial(t.Context(), server.Addr(), key); err == nil {
		t.Error("ConnectTimeout has no effect")
	}
}
