package link

import (
	"context"
	"crypto/ed25519"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
)

// protocolNone is served by nobody. Every release says so at once, however busy its sessions are.
const protocolNone protocol.ID = "/vungxa/none"

// Check sends a question behind whatever waits on each connection with a peer. It resets those on which no answer
// comes within patience, which discards their unsent data. If ctx ends first, they stay.
func (h *Host) Check(ctx context.Context, key ed25519.PublicKey, patience time.Duration) {
	id, err := peerID(key)
	if err != nil {
		return // There is no connection with such a key.
	}
	var checks sync.WaitGroup
	for _, conn := range h.parts.swarm.ConnsToPeer(id) {
		checks.Go(func() { h.check(ctx, conn, patience) })
	}
	checks.Wait()
}

func (h *Host) check(ctx context.Context, conn network.Conn, patience time.Duration) {
	if !h.begin() {
		return
	}
	answered := make(chan struct{})
	go func() { // Even opening a stream blocks on a full connection, whatever its context says.
		defer h.work.Done()
		defer close(answered)
		if s, err := conn.NewStream(ctx); err == nil {
			_ = selectProtocol(ctx, s, protocolNone) // The refusal is the answer.
			_ = s.Reset()                            // It has nothing to report.
		}
	}()
	select {
	case <-answered:
	case <-ctx.Done():
	case <-time.After(patience):
		err := conn.Close()
		h.config.Log.Debug("a connection doesn't answer and is reset", "peer", conn.RemotePeer().String(), "err", err)
	}
}
