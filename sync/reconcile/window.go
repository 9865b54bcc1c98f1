package reconcile

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/sync/identity"
)

// The window keeps under way what the link delivers in windowDelay. That fills any link whose round trip is shorter,
// and it is about as long as a save waits behind files. A slow receiver counts as a slow link.
const (
	windowDelay = 2500 * time.Millisecond
	windowFloor = 12 << 10 // what 40 kbit/s deliver in that time; with less, TCP recovers badly from a loss
	windowGain  = 3        // bytes of growth for each acknowledged one, which keeps ahead of TCP's slow start
)

// window decides how many bytes of items may be unacknowledged. It is told what is sent, and what is still in flight.
type window struct {
	size      int
	sent      uint64 // bytes, in all
	delivered uint64 // those of them that were acknowledged
	frames    []sentFrame
}

// sentFrame is an unacknowledged frame, with the window's counts just after it was sent.
type sentFrame struct {
	at              time.Duration
	sent, delivered uint64
}

func (w *window) send(now time.Duration, bytes int) {
	w.sent += uint64(bytes)
	w.frames = append(w.frames, sentFrame{now, w.sent, w.delivered})
}

// acknowledge resizes the window by the rate at which the link delivered while the newest acknowledged frame was under
// way. A quick frame never shrinks it, because the sender may just have had little to send.
func (w *window) acknowledge(now time.Duration, inFlight int) {
	before := w.delivered
	w.delivered = max(before, w.sent-uint64(inFlight))
	var newest *sentFrame
	for len(w.frames) > 0 && w.frames[0].sent <= w.delivered {
		newest, w.frames = &w.frames[0], w.frames[1:]
	}
	if newest == nil {
		return
	}
	took := max(now-newest.at, time.Millisecond)
	fits := (w.delivered - newest.delivered) * uint64(windowDelay) / uint64(took)
	if size := uint64(w.size); took < windowDelay {
		w.size = int(min(max(size, fits), size+windowGain*(w.delivered-before)))
	} else {
		w.size = int(max(min(size, fits), windowFloor))
	}
}

// rest forgets the link's rate, which may be another by the time that there is something to send again.
func (w *window) rest() { w.size, w.frames = windowFloor, nil }

// now returns the driver's time, which stands still if it has none.
func (s *Session) now() time.Duration {
	if s.config.Elapsed == nil {
		return 0
	}
	return s.config.Elapsed()
}

// resizeWindow adapts the window to what the peer has acknowledged, and to the memory that the session may have.
func (s *Session) resizeWindow() {
	w := &s.out.window
	if inFlight, _ := s.out.inFlight(); w.sent-uint64(inFlight) > w.delivered {
		w.acknowledge(s.now(), inFlight)
		s.reserveWindow(inFlight)
	}
}

// restWindow gives the window's memory back once nothing is to be sent, and no acknowledgement is awaited.
func (s *Session) restWindow() {
	w := &s.out.window
	if inFlight, _ := s.out.inFlight(); inFlight < ackAlone && w.size > windowFloor {
		w.rest()
		s.reserveWindow(inFlight)
	}
}

func (s *Session) reserveWindow(inFlight int) {
	w := &s.out.window
	w.size = max(min(w.size, s.config.Window), windowFloor)
	if s.config.Reserve != nil {
		w.size = windowFloor + s.config.Reserve(max(inFlight-windowFloor, 0), w.size-windowFloor)
	}
}

// openLanes returns how many lanes, from the most urgent on, have room for a frame.
func (s *Session) openLanes() int {
	all, files := s.out.inFlight()
	switch {
	case all >= s.config.Window:
		return 0
	case s.config.Reserve == nil, all < s.out.window.size:
		return Lanes
	case all-files >= windowFloor:
		return 0
	case !s.content.streams && files < 2*MaxChunk: // A peer that asks for each piece sets the pace itself.
		return Lanes
	}
	return laneContent // A save doesn't wait for room that files have taken.
}

// Flow is how far a session's sending has come. A driver tells from it when to doubt the connection.
type Flow struct {
	Delivered uint64 // bytes of items that the peer has acknowledged
	InFlight  int    // and those that it hasn't
	Awaits    bool   // the peer owes an acknowledgement, the province's receipt or a piece of a file
}

// Flow returns how far the session's sending has come.
func (s *Session) Flow() Flow {
	inFlight, _ := s.out.inFlight()
	isSegment := func(it *item) bool { return it.row.Seq > 0 }
	receipt := s.peer.Role == identity.RoleHub && slices.ContainsFunc(s.out.flight, isSegment)
	return Flow{s.out.window.delivered, inFlight, inFlight >= ackAlone || receipt || len(s.content.wanted) > 0}
}
