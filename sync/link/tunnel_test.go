package link

import (
	"context"
	"crypto/ed25519"
	"errors"
	"net"
	"testing"
)

// tunnelTo returns a function that opens a tunnel to a host.
func tunnelTo(t *testing.T, to *Host) func(context.Context, string) (net.Conn, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			_ = to.AcceptTunnel(conn) // The dialling side notices a failure.
		}
	}()
	return func(ctx context.Context, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", l.Addr().String())
	}
}

func TestTunnelCarriesFramesAndAProbeLeavesThemAlone(t *testing.T) {
	b := host(t, "b", nil)
	tunnel := tunnelTo(t, b)
	a := host(t, "a", func(c *Config) { c.Tunnel = tunnel })
	dialled, err := a.Dial(t.Context(), "https://b", public("b"))
	if err != nil {
		t.Fatal(err)
	}
	accepted, err := b.Accept(t.Context())
	if err != nil || !accepted.PeerKey().Equal(public("a")) {
		t.Fatalf("the caller isn't proved: %v", err)
	}
	conn, err := tunnel(t.Context(), "")
	if err == nil {
		err = Probe(t.Context(), testKey("a"), conn, public("b"))
	}
	if err != nil {
		t.Fatal(err)
	}
	send(t, dialled, []byte("up"))
	expect(t, accepted, []byte("up"))
	send(t, accepted, []byte("down"))
	expect(t, dialled, []byte("down"))
}

func TestTunnelAuthenticatesBothEnds(t *testing.T) {
	b := host(t, "b", func(c *Config) { c.Allow = func(ed25519.PublicKey) bool { return false } })
	a := host(t, "a", func(c *Config) { c.Tunnel = tunnelTo(t, b) })
	if _, err := a.Dial(t.Context(), "https://b", public("b")); !errors.Is(err, ErrRefused) {
		t.Errorf("a caller without a certificate: %v", err)
	}
	if _, err := a.Dial(t.Context(), "https://b", public("c")); err == nil || errors.Is(err, ErrRefused) {
		t.Errorf("another machine at the far end: %v", err)
	}
}
