package link

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/multiformats/go-multistream"
)

// A tunnel is a byte stream that the host's owner has opened, such as a WebSocket through proxies. Nothing about it is
// trusted: it gets the same Noise handshake, authorisation and limits as a TCP connection.

// ErrWrongPeer reports that the machine which answered has another key than the expected one.
var ErrWrongPeer = errors.New("another machine answers at this address")

// isTunnel reports whether an address is one for [Config.Tunnel].
func isTunnel(address string) bool { return strings.Contains(address, "://") }

// AcceptTunnel serves a peer that has come through a tunnel, and closes the tunnel afterwards. The limits for each IP
// address apply to its RemoteAddr, which has to be a TCP address.
func (h *Host) AcceptTunnel(conn net.Conn) error {
	t := h.parts.tunnels
	wrapped, err := wrapTunnel(conn)
	if err == nil {
		err = t.startListening()
	}
	if err == nil {
		select {
		case t.incoming <- wrapped:
			return nil
		case <-t.closed:
			err = net.ErrClosed
		}
	}
	return errors.Join(fmt.Errorf("link: accept a tunnel: %w", err), conn.Close())
}

// Probe checks that the holder of a peer key is at the other end of conn, and that it lets the holder of own in. It
// starts no sync session, so it doesn't disturb one that runs. It closes conn. Its error wraps [ErrWrongPeer] or
// [ErrRefused] where that is the cause.
func Probe(ctx context.Context, own ed25519.PrivateKey, conn net.Conn, key ed25519.PublicKey) error {
	defer conn.Close()
	id, err := peerID(key)
	if err != nil {
		return err
	}
	h, err := New(Config{
		Key: own, Allow: func(ed25519.PublicKey) bool { return true },
		Tunnel: func(context.Context, string) (net.Conn, error) { return conn, nil },
	})
	if err != nil {
		return err
	}
	defer h.Close()
	// Only peers that are refused are offered a notice.
	_, err = h.open(ctx, "probe://", id, protocolNotice)
	switch {
	case err == nil:
		return ErrRefused
	case errors.Is(err, multistream.ErrNotSupported[protocol.ID]{}):
		return nil
	case errors.As(err, new(sec.ErrPeerIDMismatch)):
		return ErrWrongPeer
	}
	return err
}

// connect returns the connection to a peer that exists, or makes one.
func (h *Host) connect(ctx context.Context, address string, id peer.ID) (network.Conn, error) {
	if h.config.Tunnel == nil || !isTunnel(address) {
		to, err := multiaddr(address)
		if err != nil {
			return nil, err
		}
		return h.dialPeer(ctx, to, id)
	}
	if conns := h.parts.swarm.ConnsToPeer(id); len(conns) > 0 {
		return conns[0], nil
	}
	conn, err := h.config.Tunnel(ctx, address)
	if err != nil {
		return nil, err
	}
	to, withdraw := h.parts.tunnels.offer(conn)
	defer withdraw()
	return h.dialPeer(ctx, to, id)
}

// tunnels is the libp2p transport of tunnels. The swarm dials only multiaddresses, so an open tunnel waits under a
// made-up one, /memory/N, until the swarm asks for it.
type tunnels struct {
	upgrader       transport.Upgrader
	limits         network.ResourceManager
	startListening func() error // has an effect only once

	serial  atomic.Uint64
	waiting sync.Map // of net.Conn, by multiaddress

	incoming chan manet.Conn
	closed   chan struct{}
	closing  sync.Once
}

// tunnelsAddress is where the swarm listens for tunnels.
var tunnelsAddress = ma.StringCast("/memory/0")

// offer registers an open tunnel under a made-up address for the swarm to dial. withdraw closes it if it went unused.
func (t *tunnels) offer(conn net.Conn) (address ma.Multiaddr, withdraw func()) {
	address = ma.StringCast(fmt.Sprintf("/memory/%d", t.serial.Add(1)))
	t.waiting.Store(address.String(), conn)
	return address, func() {
		if _, unused := t.waiting.LoadAndDelete(address.String()); unused {
			_ = conn.Close() // Nothing was sent on it.
		}
	}
}

func (t *tunnels) Dial(ctx context.Context, address ma.Multiaddr, id peer.ID) (transport.CapableConn, error) {
	offered, ok := t.waiting.LoadAndDelete(address.String())
	if !ok {
		return nil, net.ErrClosed
	}
	conn := offered.(net.Conn)
	wrapped, err := wrapTunnel(conn)
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	scope, err := t.limits.OpenConnection(network.DirOutbound, true, wrapped.RemoteMultiaddr())
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return t.upgrader.Upgrade(ctx, t, wrapped, network.DirOutbound, id, scope)
}

func (t *tunnels) CanDial(address ma.Multiaddr) bool { return address[0].Code() == ma.P_MEMORY }
func (t *tunnels) Protocols() []int                  { return []int{ma.P_MEMORY} }
func (t *tunnels) Proxy() bool                       { return false }

func (t *tunnels) Listen(ma.Multiaddr) (transport.Listener, error) {
	return t.upgrader.UpgradeGatedMaListener(t, t.upgrader.GateMaListener(tunnelListener{t})), nil
}

type tunnelListener struct{ *tunnels }

func (l tunnelListener) Accept() (manet.Conn, error) {
	select {
	case conn := <-l.incoming:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l tunnelListener) Close() error {
	l.closing.Do(func() { close(l.closed) })
	return nil
}

func (tunnelListener) Multiaddr() ma.Multiaddr { return tunnelsAddress }
func (tunnelListener) Addr() net.Addr          { return peerAddr("") }

// wrapTunnel gives a tunnel its multiaddresses, and tunes the socket beneath its layers.
func wrapTunnel(conn net.Conn) (manet.Conn, error) {
	socket := conn
	for {
		layer, ok := socket.(interface{ NetConn() net.Conn })
		if !ok {
			break
		}
		socket = layer.NetConn()
	}
	if err := tune(socket); err != nil {
		return nil, err
	}
	return manet.WrapNetConn(struct{ net.Conn }{conn}) // The struct hides any multiaddresses of the tunnel's own.
}
