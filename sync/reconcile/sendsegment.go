package reconcile

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// readNext asks for the next segment of a log.
func (s *Session) readNext(log crdt.LogID) {
	a := Read{Log: log, After: s.out.sent[log].Seq}
	if again, wanted := s.out.wanted[log]; wanted {
		a.After = again.After
	} else if u, begun := s.out.unfinished[uint8(log.Class&3)]; begun && u.Log == log && u.After == a.After {
		a.UpTo = u.To
	}
	if h, ok := s.held[log]; ok && (a.UpTo == 0 || a.UpTo > h.UpTo) {
		a.UpTo = h.UpTo
	}
	s.question(a, nil)
}

// Segment answers Read with the segment, or nil if there is none.
func (s *Session) Segment(seg *wire.Segment) {
	a, ok := s.ask.(Read)
	s.ask, s.asked = nil, false
	if !ok || s.refusal != nil {
		return
	}
	if seg == nil && a.UpTo > 0 { // no seal there any more, or the peer wants what it has refused
		delete(s.out.wanted, a.Log)
		delete(s.out.unfinished, uint8(a.Log.Class&3))
		if h, held := s.held[a.Log]; held {
			h.UpTo = s.out.sent[a.Log].Seq
			s.held[a.Log] = h
		}
		s.out.plan = nil
		return
	}
	if seg == nil || len(seg.Entries) == 0 || seg.First != a.After+1 || s.lacksCertificate(a.Log.Device) {
		s.withhold(a.Log, Unreadable, a.After)
		return
	}
	first, err := wire.DecodeEntry(seg.Entries[0])
	if err != nil {
		s.withhold(a.Log, Unreadable, a.After)
		return
	}
	known := s.out.sent[a.Log]
	_, again := s.out.wanted[a.Log]
	if !again && known.Seq > 0 && known.Hash != (Hash{}) && known.Hash != short(first.Prev) {
		if s.parting.begins(a.Log) {
			s.probe(a.Log, known.Seq)
		} else {
			s.partsAt(a.Log, 0)
		}
		return
	}
	if seg.IsLong() && !s.out.long.agreed {
		s.awaitLong(a.Log, a.After)
		return
	}
	exact := !again && !s.plain && !s.out.whole[a.Log] && known.Seq > 0 && known.Seq == seg.First-1
	if !exact || s.prefersSpeed(seg) || seg.IsLong() {
		s.putSegment(seg, nil, again)
		return
	}
	s.question(Base{At: crdt.Pos{Log: a.Log, Seq: a.After}}, func() {
		s.putSegment(seg, s.base, again)
	})
}

// lacksCertificate reports whether the certificate that would have to go with a third device's entries is missing.
func (s *Session) lacksCertificate(d crdt.Device) bool {
	_, known := s.config.Known(d)
	return !known && d != s.own.Device && d != s.peer.Device
}

// putSegment makes a segment the next item of its lane, encoded relative to before if the peer has that entry. again is
// set if the peer asked for these entries to be resent.
func (s *Session) putSegment(seg *wire.Segment, before *crdt.Entry, again bool) {
	it := &item{lane: int(seg.Log.Class & 3), after: seg.First - 1, row: Row{seg.Log, Known{seg.Last(), short(seg.Seal.Hash)}}}
	var err error
	if it.bytes, err = s.encodeSegment(seg, before); err != nil {
		s.withhold(seg.Log, Unreadable, it.after)
		return
	}
	if again {
		it.row = Row{}
		s.sendAgain(seg.Log, seg.Last())
	}
	s.put(it.lane, s.resting(seg.Log.Device, seg.Log.Scope, it))
}

func (s *Session) encodeSegment(seg *wire.Segment, before *crdt.Entry) ([]byte, error) {
	if before == nil {
		pack := s.config.Codec.EncodeSegment
		if s.prefersSpeed(seg) {
			pack = wire.EncodeSegmentQuickly
		}
		b, err := pack(seg)
		if err != nil {
			return nil, err
		}
		if seg.IsLong() {
			return encode(carrier{Kind: kindLongSegment, Item: b})
		}
		return encode(carrier{Kind: kindSegment, Item: b})
	}
	b, err := s.config.Codec.EncodeSegmentOnto(seg, before)
	if err != nil {
		return nil, err
	}
	return encode(after{Kind: kindAfter, Log: s.name(seg.Log), First: seg.First, Item: b})
}

// prefersSpeed reports whether a segment isn't worth the time that the smallest coding takes. That is so for a few
// saves between a province's members, whose connection carries the same saves by Raft anyway.
func (s *Session) prefersSpeed(seg *wire.Segment) bool {
	const fewSaves = 32
	return s.own.Role == identity.RoleHub && s.peer.Role == identity.RoleHub && len(seg.Entries) <= fewSaves
}

// sendAgain records that a range which the peer asked for again has been sent up to seq last, and drops it when done.
func (s *Session) sendAgain(log crdt.LogID, last uint64) {
	w := s.out.wanted[log]
	w.After = last
	if last >= w.To {
		delete(s.out.wanted, log)
		s.out.plan = nil
		return
	}
	s.out.wanted[log] = w
}

// ErrCompacted is wrapped by a store's error when the entries that a session asks for were compacted away.
var ErrCompacted = errors.New("compacted away")

// Dropped answers Read if the requested entries were compacted away. A peer that lacks them must get them from the hub.
// It may have done so, so heads are exchanged, once per session. Only this log is held back meanwhile.
func (s *Session) Dropped() {
	a, ok := s.ask.(Read)
	s.ask, s.asked = nil, false
	if !ok || s.refusal != nil {
		return
	}
	s.withhold(a.Log, Compacted, a.After)
	if !s.in.heads && !s.stated {
		s.out.heads, s.stated = headsAll, true
	}
}

// ErrUnreadable is wrapped by a store's error when damage keeps one log from being read, and the store still works.
var ErrUnreadable = errors.New("this part of the log can't be sent")

// Unreadable answers Read if the store's error wraps ErrUnreadable. The log is held back until it changes.
func (s *Session) Unreadable() {
	a, ok := s.ask.(Read)
	s.ask, s.asked = nil, false
	if ok && s.refusal == nil {
		s.withhold(a.Log, Unreadable, a.After)
	}
}

// withhold holds a log back above a seq, because this side can't send the next entries. All other logs go on.
func (s *Session) withhold(log crdt.LogID, why Code, seq uint64) {
	delete(s.out.wanted, log)
	if lane := uint8(log.Class & 3); s.out.unfinished[lane].Log == log {
		delete(s.out.unfinished, lane)
	}
	s.holdBack(log, Refuse(why, "log %s above %d", log, seq), seq)
}

// release stops holding back the logs for which the reason is gone.
func (s *Session) release(gone func(crdt.LogID, Held) bool) {
	for log, h := range s.held {
		if gone(log, h) {
			delete(s.held, log)
			s.out.plan = nil
		}
	}
}
