package link

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"net"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
)

// ServePages gives serve the streams on which other devices ask for a page, with the key
// that the other side of the line has proved. serve runs in a goroutine of its own, which
// Close waits for, and closes the stream.
func (h *Host) ServePages(serve func(c net.Conn, from ed25519.PublicKey)) {
	h.streams.AddHandler(protocolPage, func(_ protocol.ID, rwc io.ReadWriteCloser) error {
		s := rwc.(network.Stream)
		from, err := keyOf(s.Conn().RemotePeer())
		if err == nil {
			serve(netConn{s}, from)
		}
		return err
	})
}

// DialPage opens such a stream to a peer: on the connection that there is, or else at an
// address. The connection stays, whatever becomes of the stream.
func (h *Host) DialPage(ctx context.Context, address string, key ed25519.PublicKey) (net.Conn, error) {
	id, err := peerID(key)
	if err != nil {
		return nil, fmt.Errorf("link: ask for a page: %w", err)
	}
	if !h.parts.gate.allows(id) {
		return nil, fmt.Errorf("link: ask for a page: %w", ErrNotAllowed)
	}
	if h.parts.swarm.Connectedness(id) != network.Connected {
		if address == "" {
			return nil, fmt.Errorf("link: ask for a page: %w", net.ErrClosed)
		}
		s, err := h.open(ctx, address, id, protocolPage)
		return netConn{s}, err
	}
	conn, err := h.parts.swarm.DialPeer(ctx, id)
	if err != nil {
		return nil, fmt.Errorf("link: ask for a page: %w", err)
	}
	s, err := conn.NewStream(ctx)
	if err == nil {
		err = selectProtocol(ctx, s, protocolPage)
	}
	if err != nil {
		return nil, fmt.Errorf("link: ask for a page: %w", err)
	}
	return netConn{s}, nil
}

// Prove speaks Noise over a connection that others may have passed on, and goes on only
// with who holds the key.
func (h *Host) Prove(ctx context.Context, c net.Conn, key ed25519.PublicKey) (net.Conn, error) {
	id, err := peerID(key)
	if err != nil {
		return nil, err
	}
	return h.parts.secure.SecureOutbound(ctx, c, id)
}

// Proved is the other end of Prove. It gives the key of who has called.
func (h *Host) Proved(ctx context.Context, c net.Conn) (net.Conn, ed25519.PublicKey, error) {
	proved, err := h.parts.secure.SecureInbound(ctx, c, "")
	if err != nil {
		return nil, nil, err
	}
	key, err := keyOf(proved.RemotePeer())
	return proved, key, err
}
