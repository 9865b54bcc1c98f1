package link

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
)

// A notice is the only thing that a refused peer can get: a message that explains the refusal. The peer opens a stream,
// sends nothing, and reads until the stream ends.

const (
	protocolNotice protocol.ID = "/vungxa/notice/1"
	maxNotice                  = 2 << 20
)

// Notices supplies the messages that tell peers why [Config.Allow] refuses them. Its methods may run concurrently.
type Notices interface {
	// Has reports whether a peer may ask for a notice. It is called at each connection, so it has to be quick.
	Has(peer ed25519.PublicKey) bool
	// For returns a peer's notice.
	For(peer ed25519.PublicKey) ([]byte, error)
}

func (h *Host) handleNotice(_ protocol.ID, rwc io.ReadWriteCloser) error {
	s := rwc.(network.Stream)
	key, err := keyOf(s.Conn().RemotePeer())
	if err != nil {
		return err
	}
	notice, err := h.config.Notices.For(key)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(h.ctx, h.config.Stall)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = s.Reset() })() // The Write reports the reset.
	if _, err := s.Write(notice); err != nil {
		return err
	}
	return s.Close()
}

// AskNotice asks a peer that refuses this host for the reason, and then disconnects from it.
func (h *Host) AskNotice(ctx context.Context, address string, key ed25519.PublicKey) ([]byte, error) {
	id, err := peerID(key)
	if err != nil {
		return nil, fmt.Errorf("link: ask for a notice: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, h.config.Stall)
	defer cancel()
	s, err := h.open(ctx, address, id, protocolNotice)
	if err != nil {
		return nil, fmt.Errorf("link: ask %s for a notice: %w", address, err)
	}
	defer context.AfterFunc(ctx, func() { _ = s.Reset() })() // The Read reports the reset.
	notice, err := io.ReadAll(io.LimitReader(s, maxNotice))
	return notice, errors.Join(err, s.Conn().Close())
}
