package link

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"fmt"
	"net"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
)

// tuned wraps a secure transport to tune each TCP connection for slow links. This is where libp2p exposes the raw
// connection, on both sides.
type tuned struct{ sec.SecureTransport }

func (t tuned) SecureInbound(ctx context.Context, c net.Conn, p peer.ID) (sec.SecureConn, error) {
	if err := tune(c); err != nil {
		return nil, err
	}
	return t.SecureTransport.SecureInbound(ctx, c, p)
}

func (t tuned) SecureOutbound(ctx context.Context, c net.Conn, p peer.ID) (sec.SecureConn, error) {
	if err := tune(c); err != nil {
		return nil, err
	}
	return t.SecureTransport.SecureOutbound(ctx, c, p)
}

// tune turns TCP's own keep-alives off, since yamux has some: libp2p lets both ends
// probe twice a minute, which is half a megabyte a day.
func tune(c net.Conn) error {
	if k, ok := c.(interface{ SetKeepAlive(bool) error }); ok {
		if err := k.SetKeepAlive(false); err != nil {
			return fmt.Errorf("turn TCP's keep-alives off: %w", err)
		}
	}
	return tuneSocket(c)
}

// Keep-alive intervals. Each costs some 200 bytes with its reply. Incoming data postpones the next, so the listener
// sends none while the dialler's arrive.
const (
	keepAliveDialler  = 60 * time.Second
	keepAliveListener = 90 * time.Second
	keepAliveTunnel   = 45 * time.Second // the dialler's: nginx and others end what is silent for a minute
	rttInterval       = 24 * time.Hour   // yamux measures round trips for windows larger than ours
)

// muxer is yamux, configured for slow links.
type muxer struct {
	dialler, listener *yamux.Transport
	count             func(ed25519.PublicKey, int) // may be nil
}

func newMuxer(c Config, defaultKeepAlive time.Duration) muxer {
	keepAlive := cmp.Or(c.KeepAlive, defaultKeepAlive)
	return muxer{
		dialler: newYamux(c.Stall, keepAlive), listener: newYamux(c.Stall, keepAliveListener), count: c.Count,
	}
}

// NewConn starts yamux on a connection, with the listener's or the dialler's keep-alive settings.
func (m muxer) NewConn(c net.Conn, isServer bool, scope network.PeerScope) (network.MuxedConn, error) {
	if m.count != nil {
		key, err := keyOf(scope.Peer())
		if err != nil {
			return nil, err
		}
		m.count(key, handshakeBytes)
		c = countedConn{c, func(bytes int) { m.count(key, bytes) }}
	}
	if isServer {
		return m.listener.NewConn(c, isServer, scope)
	}
	return m.dialler.NewConn(c, isServer, scope)
}
