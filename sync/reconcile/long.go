package reconcile

import "github.com/vungxa/vungxa/crdt"

// A long segment (see wire.Segment.IsLong) goes only to a peer that has said that it takes one. A side asks when it
// first has one to send, so other sessions pay nothing. A bundle can't ask, so each has its writer's answer.

// longWord is the question whether the reader takes long segments (kindAskLong), or the answer that its sender does.
type longWord struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
}

func (m *longWord) check() error { return nil }

// longTalk is how far the question about long segments has got in one direction.
type longTalk struct {
	asked, agreed bool
	owed          bool // the peer's latest question awaits its answer
}

// takesLong reports whether this node can store a long segment now.
func (s *Session) takesLong() bool { return s.config.TakesLong == nil || s.config.TakesLong() }

// awaitLong holds a log back above a seq, where a long segment begins, until the peer says that it takes one.
func (s *Session) awaitLong(log crdt.LogID, seq uint64) {
	s.withhold(log, TooLong, seq)
	s.askLong()
}

// askLong asks the peer whether it takes long segments, unless that question is open.
func (s *Session) askLong() {
	if s.alone == nil && !s.out.long.asked {
		s.out.long.asked = true
		s.say(longWord{Kind: kindAskLong})
	}
}

func (s *Session) takeLongWord(m *longWord) {
	if m.Kind == kindAskLong {
		s.in.long.asked, s.in.long.owed = true, true
		return
	}
	s.out.long.agreed = true
	s.release(func(_ crdt.LogID, h Held) bool { return h.Code == TooLong })
}

// agreeToLong answers the peer's question as soon as this node can store a long segment, and reports whether it did.
func (s *Session) agreeToLong() bool {
	if !s.in.long.owed || !s.takesLong() {
		return false
	}
	s.in.long.agreed, s.in.long.owed = true, false
	s.announceStaged(true)
	s.say(longWord{Kind: kindTakesLong})
	return true
}

// announceStaged tells the peer how much is held of its unfinished items, either the long ones or the others. A peer
// that hasn't asked about long segments may have gone back to a release that would end the session over their size.
func (s *Session) announceStaged(long bool) {
	for lane := range s.in.lanes {
		if p := &s.in.lanes[lane]; p.kept > 0 && !p.open && isLongItem(p.Lane, p.Total) == long {
			s.say(staged{Kind: kindStaged, Lane: uint8(lane), Name: p.Name, Total: p.Total, Bytes: uint64(p.kept)})
		}
	}
}

// isLongItem reports whether only a long segment can make an item of this size on a lane.
func isLongItem(lane uint8, total uint64) bool {
	return lane == laneControl && total > MaxItem || lane != laneControl && total > MaxSegmentItem
}
