package reconcile

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// A receipt says who holds an entry, and nothing of the attachments that it points to. So a
// side that doesn't know whether the province has one asks its peer, and is told at once, or
// when it has come there. Both words are passed over by programs that don't know them.

// Tell wants those of the attachments that the province is known to hold and to which records
// of these scopes point. The answer is Told.
type Tell struct {
	Scopes []crdt.Scope
	Hashes [][sha256.Size]byte
}

// Note wants it noted that the province holds these attachments. The answer is Kept.
type Note struct{ Hashes [][sha256.Size]byte }

func (Tell) action() {}
func (Note) action() {}

// arrivals is what goes on about where attachments have come, both ways.
type arrivals struct {
	open  [][sha256.Size]byte        // to be asked for
	asked map[[sha256.Size]byte]bool // in this session
	waits map[[sha256.Size]byte]bool // what the peer is to be told of
}

// maxTold is how many attachments one word names: it fits a frame.
const maxTold = 32

// Wonder tells the session of attachments of which this node doesn't know whether the province
// has them. It asks for each once.
func (s *Session) Wonder(hashes [][sha256.Size]byte) {
	a := &s.arrivals
	for _, h := range hashes {
		if !a.asked[h] && len(a.asked) < maxMissed {
			a.asked[h] = true
			a.open = append(a.open, h)
		}
	}
}

// wonder asks when both sides hold the same records. It says whether there was anything to do.
func (s *Session) wonder() bool {
	a := &s.arrivals
	if len(a.open) == 0 || !s.inStep() || s.busy || s.stale || s.overBudget() {
		return false
	}
	some := a.open[:min(maxTold, len(a.open))]
	a.open = a.open[len(some):]
	s.say(arrived{Kind: kindWonder, Hashes: some})
	return true
}

// Told answers Tell. The peer is told of the others when they have come there.
func (s *Session) Told(there [][sha256.Size]byte) {
	s.ask, s.asked = nil, false
	if s.refusal == nil && len(there) > 0 {
		s.Arrived(there)
	}
}

// Arrived tells the session that the province holds attachments.
func (s *Session) Arrived(hashes [][sha256.Size]byte) {
	var some [][sha256.Size]byte
	for _, h := range hashes {
		if s.arrivals.waits[h] {
			delete(s.arrivals.waits, h)
			some = append(some, h)
		}
	}
	for part := range slices.Chunk(some, maxTold) {
		s.say(arrived{Kind: kindArrived, Hashes: part})
	}
}

func (s *Session) takeArrived(m *arrived) {
	if m.Kind == kindArrived {
		for _, h := range m.Hashes { // which makes room: a session may last for months
			delete(s.arrivals.asked, h)
		}
		s.question(Note{Hashes: m.Hashes}, nil)
		return
	}
	for _, h := range m.Hashes {
		if len(s.arrivals.waits) < maxMissed {
			s.arrivals.waits[h] = true
		}
	}
	s.question(Tell{Scopes: s.scopes, Hashes: m.Hashes}, nil)
}

// readArrived takes the same words where there is no line: who asks is answered by what is
// written next.
func (s *Session) readArrived(m *arrived) {
	if m.Kind == kindArrived {
		s.takeArrived(m)
		return
	}
	a := &s.alone.answer
	a.Unsure = append(a.Unsure, m.Hashes[:min(len(m.Hashes), maxAsked-min(maxAsked, len(a.Unsure)))]...)
}

// writeArrived writes them, if there are any.
func (s *Session) writeArrived(kind uint8, hashes [][sha256.Size]byte) {
	for some := range slices.Chunk(hashes, maxTold) {
		s.wordOf(arrived{Kind: kind, Hashes: some})
	}
}

func (m *arrived) check() error {
	if len(m.Hashes) == 0 || len(m.Hashes) > maxTold {
		return fmt.Errorf("%d attachments", len(m.Hashes))
	}
	return nil
}
