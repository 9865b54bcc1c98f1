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

// ServePages calls serve with each stream on which another device requests a web page, and with that device's
// authenticated key. serve runs in its own goroutine, which Close waits for, and must close the stream.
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

// DialPage opens a stream to a peer's ServePages, on an existing connection or else by dialling address. A failure of
// the stream doesn't close an existing connection.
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

// Prove runs a Noise handshake as the initiator over a connection that others may be relaying. It succeeds only if the
// other end holds key.
func (h *Host) Prove(ctx context.Context, c net.Conn, key ed25519.PublicKey) (net.Conn, error) {
	id, err := peerID(key)
	if err != nil {
		return nil, err
	}
	return h.parts.secure.SecureOutbound(ctx, c, id)
}

// Proved is the responder's side of Prove. It also returns the initiator's key.
func (h *Host) Proved(ctx context.Context, c net.Conn) (net.Conn, ed25519.PublicKey, error) {
	proved, err := h.parts.secure.SecureInbound(ctx, c, "")
	if err != nil {
		return nil, nil, err
	}
	key, err := keyOf(proved.RemotePeer())
	return proved, key, err
}
