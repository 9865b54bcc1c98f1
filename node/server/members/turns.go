package members

import (
	"context"
	"crypto/ed25519"
	"errors"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

// Patience is how long a member that was called may be silent before the next is called too.
const Patience = 5 * time.Second

var errAnother = errors.New("another member of the province has answered first")

// Turns wraps an office's carrier so that it connects to only one member at a time, and a save crosses an expensive
// link only once. Dials to other members wait until that connection ends.
type Turns struct {
	replica.Carrier
	// Member reports whether a peer is a member, and whether the province has several.
	Member   func(ed25519.PublicKey) (is, several bool)
	Patience time.Duration

	mu      sync.Mutex // guards what follows
	live    *turn      // the connection on which a member has answered
	trying  *turn      // dialled less than Patience ago
	changed chan struct{}
}

// Dial connects to a peer. If that is a member of the province, it first waits until no other member is being used.
func (t *Turns) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	is, several := t.Member(peer)
	if !is {
		return t.Carrier.Dial(ctx, address, peer)
	}
	own := &turn{of: t, alone: !several}
	for wait := t.take(own); wait != nil; wait = t.take(own) {
		select {
		case <-wait:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	own.late = time.AfterFunc(t.Patience, func() { t.give(own, false) })
	conn, err := t.Carrier.Dial(ctx, address, peer)
	if err != nil {
		own.end()
		return nil, err
	}
	own.Conn = conn
	return own, nil
}

// take claims the turn to dial for own and returns nil, or returns a channel that is closed when it is worth retrying.
func (t *Turns) take(own *turn) <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	if own.alone || t.live == nil && t.trying == nil {
		t.trying = own
		return nil
	}
	if t.changed == nil {
		t.changed = make(chan struct{})
	}
	return t.changed
}

// give lets the next dial proceed, unless a member has answered on a live connection. ended says that own has closed.
func (t *Turns) give(own *turn, ended bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.trying == own {
		t.trying = nil
	}
	if own.ended = own.ended || ended; ended && t.live == own {
		t.live = nil
	}
	if t.changed != nil {
		close(t.changed)
		t.changed = nil
	}
}

// wins makes own the connection in use if it is the first that a member answers, and reports whether to keep it.
func (t *Turns) wins(own *turn) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.live == nil && !own.ended {
		t.live = own
	}
	return own.alone || t.live == own
}

type turn struct {
	replica.Conn
	of    *Turns
	alone bool
	late  *time.Timer
	spoke bool // used only by the reader
	ended bool // guarded by of.mu
}

func (t *turn) ReadFrame() ([]byte, error) {
	frame, err := t.Conn.ReadFrame()
	if err == nil && !t.spoke {
		if t.spoke = true; !t.of.wins(t) {
			return nil, errAnother
		}
	}
	return frame, err
}

func (t *turn) Close() error {
	t.end()
	return t.Conn.Close()
}

func (t *turn) end() {
	t.late.Stop()
	t.of.give(t, true)
}
