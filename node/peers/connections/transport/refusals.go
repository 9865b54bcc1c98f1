package transport

import (
	"context"
	"crypto/ed25519"
	"errors"
	"sync"

	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

// refusalsInARow is how many refusals are no longer taken for an accident.
const refusalsInARow = 3

// Refusals is a [replica.Carrier] that counts how often each peer hangs up as soon as this machine has proved its key.
// A blocked machine learns no more than that, and its officers must be told that their saves go nowhere.
type Refusals struct {
	replica.Carrier
	// AskWhy, unless nil, is called after each refusal, before Dial returns.
	AskWhy func(ctx context.Context, address string, peer ed25519.PublicKey)

	mu     sync.Mutex     // guards counts
	counts map[string]int // consecutive refusals, by peer key
}

// CountRefusals wraps a carrier.
func CountRefusals(c replica.Carrier) *Refusals {
	return &Refusals{Carrier: c, counts: map[string]int{}}
}

// Dial implements replica.Carrier.
func (r *Refusals) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	conn, err := r.Carrier.Dial(ctx, address, peer)
	if errors.Is(err, link.ErrRefused) && r.AskWhy != nil {
		r.AskWhy(ctx, address, peer)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case err == nil:
		delete(r.counts, string(peer))
	case errors.Is(err, link.ErrRefused):
		r.counts[string(peer)]++
	}
	return conn, err
}

// RefusedBy reports whether a peer keeps refusing this machine.
func (r *Refusals) RefusedBy(peer ed25519.PublicKey) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.counts[string(peer)] >= refusalsInARow
}
