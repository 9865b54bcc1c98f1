package reconcile

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// A receipt covers entries, but not the attachments that they refer to. So a side that doesn't know whether the
// province has an attachment asks its peer, which replies at once or when it arrives. Older versions ignore both
// messages.

// Tell asks which of these attachments the province is known to have, among those that records of the scopes refer to.
// The driver answers with Told.
type Tell struct {
	Scopes []crdt.Scope
	Hashes [][sha256.Size]byte
}

// Note asks the driver to record that the province has these attachments. It answers with Kept.
type Note struct{ Hashes [][sha256.Size]byte }

func (Tell) action() {}
func (Note) action() {}

// arrivals tracks both sides' questions about whether attachments have reached the province.
type arrivals struct {
	open  [][sha256.Size]byte        // to be asked for
	asked map[[sha256.Size]byte]bool // in this session
	waits map[[sha256.Size]byte]bool // what the peer is to be told of
}

// maxTold is how many attachments one message lists, so that it fits a frame.
const maxTold = 32

// Wonder has the session ask the peer, once each, whether the province has these attachments.
func (s *Session) Wonder(hashes [][sha256.Size]byte) {
	a := &s.arrivals
	for _, h := range hashes {
		if !a.asked[h] && len(a.asked) < maxMissed {
			a.asked[h] = true
			a.open = append(a.open, h)
		}
	}
}

// wonder asks the peer whether queued attachments have reached the province, once the records are in sync. It reports
// whether it sent anything.
func (s *Session) wonder() bool {
	a := &s.arrivals
	if len(a.open) == 0 || s.busy || !s.attachmentsMayGo() {
		return false
	}
	some := a.open[:min(maxTold, len(a.open))]
	a.open = a.open[len(some):]
	s.say(arrived{Kind: kindWonder, Hashes: some})
	return true
}

// Told answers Tell with the attachments that the province has. Report the others with Arrived when they get there.
func (s *Session) Told(there [][sha256.Size]byte) {
	s.ask, s.asked = nil, false
	if s.refusal == nil && len(there) > 0 {
		s.Arrived(there)
	}
}

// Arrived tells the session that the province has these attachments, which it passes on if the peer asked.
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

// readArrived handles a bundle's message about which attachments have reached the province. A question is saved, for
// the next bundle written to answer.
func (s *Session) readArrived(m *arrived) {
	if m.Kind == kindArrived {
		s.takeArrived(m)
		return
	}
	a := &s.alone.answer
	a.Unsure = append(a.Unsure, m.Hashes[:min(len(m.Hashes), maxAsked-min(maxAsked, len(a.Unsure)))]...)
}

// writeArrived writes to a bundle which attachments have reached the province or, with kindWonder, asks about them.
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
