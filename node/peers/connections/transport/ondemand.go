package transport

import (
	"context"
	"crypto/ed25519"
	"net"
	"sync"

	"github.com/vungxa/vungxa/sync/replica"
)

// OnDemand is a [replica.Carrier] that only dials, and is opened at its first call. With it, an office has no socket
// for the thin link until it needs one.
type OnDemand struct {
	// Open returns the carrier, and a function that closes it. After an error it is tried again at the next call.
	Open func() (replica.Carrier, func() error, error)

	mu      sync.Mutex // guards what follows
	carrier replica.Carrier
	close   func() error
	closed  bool
}

// Dial implements replica.Carrier.
func (o *OnDemand) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	carrier, err := o.opened()
	if err != nil {
		return nil, err
	}
	return carrier.Dial(ctx, address, peer)
}

func (o *OnDemand) opened() (replica.Carrier, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.closed {
		return nil, net.ErrClosed
	}
	if o.carrier == nil {
		carrier, closeIt, err := o.Open()
		if err != nil {
			return nil, err
		}
		o.carrier, o.close = carrier, closeIt
	}
	return o.carrier, nil
}

// Accept implements replica.Carrier. It waits until ctx ends.
func (o *OnDemand) Accept(ctx context.Context) (replica.Conn, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// Close closes the carrier if it has been opened.
func (o *OnDemand) Close() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.closed = true; o.carrier == nil {
		return nil
	}
	return o.close()
}
