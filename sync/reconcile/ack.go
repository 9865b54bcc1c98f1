package reconcile

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

func (s *Session) takeAck(m *ack) {
	if refusal := s.takenUpTo(m.Done); refusal != nil {
		s.Refuse(refusal)
		return
	}
	for lane, n := range m.Parts {
		it := s.out.coming(lane)
		if it != nil && n <= uint64(it.at) {
			it.acked = max(it.acked, int(n))
		}
	}
}

// coming returns the item that the peer is receiving on a lane: the oldest that it hasn't acknowledged.
func (o *sending) coming(lane int) *item {
	i := slices.IndexFunc(o.flight, func(it *item) bool { return it.lane == lane })
	if i >= 0 {
		return o.flight[i]
	}
	return o.current[lane]
}

// ackDue reports whether enough bytes have been received to send an acknowledgement. The threshold is alone if no
// incoming frame is waiting to be read, and otherwise busy.
func (s *Session) ackDue(alone, busy int) bool {
	if !s.first || s.stale && !s.busy || s.in.taking || !s.in.other && len(s.in.owed) == 0 {
		return false
	}
	return s.in.unacked >= alone && !s.busy || s.in.unacked >= busy
}

// acknowledge stages the partly received items, and then acknowledges them along with the completed ones. A piece of
// an attachment is staged only when the session ends: it is small, and a write for each part would limit a fast link.
func (s *Session) acknowledge() {
	for lane := range laneContent {
		if in := &s.in.lanes[lane]; len(in.Bytes) > in.kept {
			n := len(in.Bytes)
			s.question(Stage{in.Staged}, func() { in.kept = n })
			return
		}
	}
	if len(s.in.unstage) > 0 {
		lane := s.in.unstage[0]
		s.in.unstage = s.in.unstage[1:]
		if s.in.lanes[lane].kept == 0 {
			s.question(Stage{Staged{Lane: lane}}, nil)
			return
		}
	}
	m := ack{Kind: kindAck, Done: s.in.done}
	for lane, in := range s.in.lanes {
		if in.open {
			m.Parts = append(m.Parts, make([]uint64, lane-len(m.Parts))...)
			m.Parts = append(m.Parts, uint64(len(in.Bytes)))
		}
	}
	s.acknowledged()
	frame, err := encode(m)
	if err != nil {
		s.Refuse(Refuse(Unavailable, "an acknowledgement that can't be encoded"))
		return
	}
	s.add(frame)
}

// drop discards a staged item that will never be finished: both sides are in sync, so it arrived another way. Otherwise
// every session would start by announcing it. It reports whether it did anything.
func (s *Session) drop() bool {
	if !s.met || !s.first || s.in.taking || s.in.long.asked { // The peer may be holding the rest of it back.
		return false
	}
	for lane := range laneContent {
		if in := &s.in.lanes[lane]; in.kept > 0 && !in.open {
			*in = incoming{}
			s.question(Stage{Staged{Lane: uint8(lane)}}, nil)
			return true
		}
	}
	return false
}

// counted treats a message that told the peer how many items were completed as an acknowledgement, unless an item is
// partly received and still needs one.
func (s *Session) counted() {
	for _, in := range s.in.lanes {
		if in.open {
			return
		}
	}
	s.acknowledged()
}

func (s *Session) acknowledged() {
	s.in.said, s.in.unacked, s.in.other = s.in.done, 0, false
	clear(s.in.owed)
}

// covered cancels the acknowledgements that a receipt of this device makes unnecessary.
func (in *receiving) covered(r *identity.Receipt) {
	maps.DeleteFunc(in.owed, func(log crdt.LogID, seq uint64) bool { return covers(r, log, seq) })
	if len(in.owed) == 0 && !in.other {
		in.unacked = 0
	}
}
