package doctor

import (
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
)

const (
	// askEvery is how often a peer is asked for its time while nothing is in doubt.
	askEvery = 6 * time.Hour
	// maxRoundTrip discards an answer that may have waited in a buffer while this machine slept.
	maxRoundTrip = 2 * time.Minute
)

// clockWatch passes the peers' times to the node's clock. The mutex of its PeerClocks guards it.
type clockWatch struct {
	clock    *clock.Clock
	describe func(crdt.Device) clock.Peer
	agreedAt map[crdt.Device]time.Duration // by the clock's Elapsed
}

// watchedSession is what a clockWatch knows of one sync session. Its times are by the clock's Elapsed.
type watchedSession struct {
	period  int // of this node's clock, when the session last looked
	askedAt time.Duration
	nextAsk time.Duration
	waiting bool
}

// Watch makes the sessions compare clocks unasked, and tell own what they hear. Call it before the first session.
func (c *PeerClocks) Watch(own *clock.Clock, describe func(crdt.Device) clock.Peer) {
	c.watch = &clockWatch{clock: own, describe: describe, agreedAt: map[crdt.Device]time.Duration{}}
}

// begin spares a link that keeps breaking from asking in every session.
func (w *clockWatch) begin(s *clockSession) {
	s.period = w.clock.PeriodNumber()
	if at, ok := w.agreedAt[s.peer]; ok && !w.clock.Doubted() {
		s.nextAsk = at + askEvery
	}
}

// plan decides whether the session must ask, and whether it must tell the peer that this node's time has changed.
func (w *clockWatch) plan(s *clockSession) {
	if period := w.clock.PeriodNumber(); period != s.period {
		s.period, s.mustAnswer, s.nextAsk = period, true, 0
	}
	if now := w.clock.Elapsed(); now >= s.nextAsk || s.mustAsk {
		if !s.waiting { // Otherwise the next answer may be to the earlier question.
			s.askedAt = now
		}
		s.mustAsk, s.waiting, s.nextAsk = true, true, now+askEvery
	}
}

// hear takes an answer, and reports whether the session must ask again. A time that comes late or unasked has an
// unknown age, so it only prompts a question, and only if it would change something.
func (w *clockWatch) hear(s *clockSession, aside timeAside) (askAgain bool) {
	peer, now, wasWaiting := w.describe(s.peer), w.clock.Elapsed(), s.waiting
	_, hadAgreed := w.agreedAt[s.peer]
	agrees := time.UnixMilli(aside.TimeMS).Sub(w.clock.Now()).Abs() <= clockTolerance
	s.waiting = false
	switch roundTrip := now - s.askedAt; {
	case aside.Kind == kindTimeHeld:
		agrees = false // The zero time withdraws what the peer said before.
	case wasWaiting && roundTrip <= maxRoundTrip:
		peer.Time = time.UnixMilli(aside.TimeMS).Add(roundTrip / 2)
	case agrees && hadAgreed:
		return false
	default:
		s.nextAsk = 0
		return true
	}
	delete(w.agreedAt, s.peer)
	if agrees {
		w.agreedAt[s.peer] = now
	}
	w.clock.Hear(peer)
	return false
}
