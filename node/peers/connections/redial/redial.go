// Package redial makes an office with work to send find a returning connection quickly.
//
// Such an office calls its province every ten seconds, and at once when the machine gets a new network address. Calls
// that nobody answers may still be billed, so they have a daily budget, and the monthly allowance counts them. Without
// work or budget, the replica's own backoff applies. The replica also keeps to the connection's hours.
package redial

import (
	"context"
	"crypto/ed25519"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/sync/link"
)

const (
	callEvery = 10 * time.Second
	callBytes = 512 // an estimate: Linux asks for a connection up to eight times in callEvery, with 60 bytes each

	// Half of the daily budget can be spent at once, and the other half comes evenly, so a night can't use it all up.
	dailyBytes = 1 << 20
	burstBytes = dailyBytes / 2
	spareBytes = 32 * callBytes // kept for changes of the network

	lookBusy = 2 * time.Second  // between two looks at the addresses, with work to send
	lookIdle = 15 * time.Second // and without
)

// Config is what a Pacer needs.
type Config struct {
	// HasWork reports whether something waits that could be sent now.
	HasWork func() (bool, error)
	// IsServer reports whether a peer is one of the province's servers. Calls to other peers are free.
	IsServer  func(ed25519.PublicKey) bool
	Addresses func() ([]net.Addr, error) // this machine's
	// CallNow is called when the network has changed.
	CallNow func(context.Context)
	Count   func(peer ed25519.PublicKey, bytes int) // adds to the allowance's count
	Elapsed func() time.Duration                    // unaffected by settings of the clock
}

// Pacer decides how soon an office calls again. A nil Pacer, as a server has, never hurries.
type Pacer struct {
	cfg       Config
	addresses []string // at the last look; nil before the first

	mu      sync.Mutex // guards what follows
	hasWork bool       // at the last look
	bytes   float64    // left of the budget
	at      time.Duration
}

// New returns a Pacer with a full budget.
func New(cfg Config) *Pacer { return &Pacer{cfg: cfg, bytes: burstBytes, at: cfg.Elapsed()} }

// spend takes bytes from the budget, if there is work and at least keep remain. It reports whether it did.
func (p *Pacer) spend(bytes, keep float64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.cfg.Elapsed()
	p.bytes, p.at = min(p.bytes+max(now-p.at, 0).Hours()/24*(dailyBytes-burstBytes), burstBytes), now
	if !p.hasWork || p.bytes-bytes < keep {
		return false
	}
	p.bytes -= bytes
	return true
}

// ConnectTimeout is the link's Config.ConnectTimeout. The system would repeat its request ever more rarely.
func (p *Pacer) ConnectTimeout() time.Duration {
	if p == nil || !p.spend(0, spareBytes+callBytes) {
		return 0
	}
	return callEvery
}

// Unanswered is the replica's Config.Unanswered.
func (p *Pacer) Unanswered(peer ed25519.PublicKey, err error) time.Duration {
	if p == nil || errors.Is(err, link.ErrRefused) { // A refusal is an answer, and costs a whole handshake.
		return 0
	}
	cost := costOf(err)
	if !p.cfg.IsServer(peer) {
		cost = 0
	}
	if !p.spend(float64(cost), spareBytes) {
		return 0
	}
	p.cfg.Count(peer, cost)
	return callEvery
}

// Loop watches for work and for changes of the network.
func (p *Pacer) Loop() loop.Loop {
	next := func() time.Duration {
		if p.spend(0, 0) {
			return lookBusy
		}
		return lookIdle
	}
	return loop.Loop{Name: "redial.look", Run: p.look, Next: next}
}

func (p *Pacer) look(ctx context.Context) error {
	hasWork, err := p.cfg.HasWork()
	if err != nil {
		return err
	}
	p.mu.Lock()
	p.hasWork = hasWork
	p.mu.Unlock()
	found, err := p.cfg.Addresses()
	if err != nil {
		return err
	}
	before := p.addresses
	p.addresses = make([]string, len(found))
	for i, address := range found {
		p.addresses[i] = address.String()
	}
	isNew := func(address string) bool { return !slices.Contains(before, address) }
	if before != nil && slices.ContainsFunc(p.addresses, isNew) && p.spend(callBytes, 0) {
		p.cfg.CallNow(ctx)
	}
	return nil
}
