package doctor

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/replica"
)

// The asides by which a node asks a connected peer for its time. sync/fleet/FORMAT.md lists them.
const (
	kindTimeRequest = 22
	kindTimeAnswer  = 23
	kindTimeHeld    = 24 // the answer of a node that holds its time
	maxTimeAside    = 16 // bytes
)

// clockPatience is how long an answer may take. An older program never gives one.
const clockPatience = 8 * time.Second

type timeAside struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	TimeMS int64 // zero in a request
}

// PeerClocks asks peers for their time within sync sessions, so it works on any carrier.
type PeerClocks struct {
	replica.Asides
	speak func()
	now   func() time.Time
	watch *clockWatch // nil unless Watch was called

	mu       sync.Mutex // guards sessions, and their fields
	sessions map[*clockSession]bool
}

// NewPeerClocks wraps the asides of a replica. speak makes its sessions send what they have to say.
func NewPeerClocks(inner replica.Asides, speak func(), now func() time.Time) *PeerClocks {
	return &PeerClocks{Asides: inner, speak: speak, now: now, sessions: map[*clockSession]bool{}}
}

type clockSession struct {
	replica.Talk
	clocks *PeerClocks
	peer   crdt.Device

	watchedSession
	mustAsk, mustAnswer bool
	asked               time.Time
	answer              chan time.Duration // nil unless somebody waits; closed if the session ends first
}

// Talk implements replica.Asides.
func (c *PeerClocks) Talk(peer crdt.Device) replica.Talk {
	s := &clockSession{Talk: c.Asides.Talk(peer), clocks: c, peer: peer}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sessions[s] = true
	if c.watch != nil {
		c.watch.begin(s)
	}
	return s
}

// Measure returns how far this machine's clock is ahead of each peer's that answers in time.
// Calls must not overlap.
func (c *PeerClocks) Measure(ctx context.Context) map[crdt.Device]time.Duration {
	answers := map[crdt.Device]chan time.Duration{}
	c.mu.Lock()
	for s := range c.sessions {
		s.mustAsk, s.answer = true, make(chan time.Duration, 1)
		answers[s.peer] = s.answer
	}
	c.mu.Unlock()
	c.speak()

	ctx, cancel := context.WithTimeout(ctx, clockPatience)
	defer cancel()
	ahead := map[crdt.Device]time.Duration{}
	for peer, answer := range answers {
		if len(answer) == 0 && ctx.Err() != nil {
			continue
		}
		patience := ctx.Done()
		if len(answer) > 0 {
			patience = nil // What has arrived counts, even if another peer has used up the time.
		}
		select {
		case difference, ok := <-answer:
			if ok {
				ahead[peer] = difference
			}
		case <-patience:
		}
	}
	return ahead
}

// Next implements replica.Talk.
func (s *clockSession) Next(idle bool) ([]byte, error) {
	if aside := s.due(); aside != nil {
		return wire.Marshal(aside)
	}
	return s.Talk.Next(idle)
}

func (s *clockSession) due() *timeAside {
	s.clocks.mu.Lock()
	defer s.clocks.mu.Unlock()
	watch := s.clocks.watch
	if watch != nil {
		watch.plan(s)
	}
	switch {
	case s.mustAnswer:
		s.mustAnswer = false
		if watch != nil && watch.clock.Held() {
			return &timeAside{Kind: kindTimeHeld, TimeMS: s.clocks.now().UnixMilli()}
		}
		return &timeAside{Kind: kindTimeAnswer, TimeMS: s.clocks.now().UnixMilli()}
	case s.mustAsk:
		s.mustAsk, s.asked = false, s.clocks.now()
		return &timeAside{Kind: kindTimeRequest}
	}
	return nil
}

// Heard implements replica.Talk.
func (s *clockSession) Heard(message []byte) error {
	var aside timeAside
	err := wire.Unmarshal(message, maxTimeAside, &aside)
	if err != nil || aside.Kind < kindTimeRequest || aside.Kind > kindTimeHeld {
		return s.Talk.Heard(message)
	}
	if s.take(aside) {
		s.clocks.speak() // An idle session would keep its message until something else happens.
	}
	return nil
}

// take handles a message, and reports whether the session now has something to say.
func (s *clockSession) take(aside timeAside) bool {
	s.clocks.mu.Lock()
	defer s.clocks.mu.Unlock()
	if aside.Kind == kindTimeRequest {
		s.mustAnswer = true
		return true
	}
	if s.answer != nil && !s.mustAsk {
		midway := s.asked.Add(s.clocks.now().Sub(s.asked) / 2)
		s.answer <- midway.Sub(time.UnixMilli(aside.TimeMS))
		s.answer = nil
	}
	return s.clocks.watch != nil && s.clocks.watch.hear(s, aside)
}

// Close implements replica.Talk.
func (s *clockSession) Close(met bool) {
	s.clocks.mu.Lock()
	delete(s.clocks.sessions, s)
	if s.answer != nil {
		close(s.answer)
		s.answer = nil
	}
	s.clocks.mu.Unlock()
	s.Talk.Close(met)
}
