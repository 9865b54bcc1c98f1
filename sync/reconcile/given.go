package reconcile

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// takenUpTo records that the peer has processed the first done items, or returns a refusal if fewer were sent.
func (s *Session) takenUpTo(done uint64) *Refusal {
	o := &s.out
	if done > o.count {
		return Refuse(Order, "%d items taken of %d", done, o.count)
	}
	o.acked = max(o.acked, done)
	n := 0
	for ; n < len(o.flight) && o.flight[n].ordinal <= done; n++ {
		s.peerTook(o.flight[n])
	}
	o.flight = o.flight[n:]
	return nil
}

func (s *Session) peerTook(it *item) {
	if it.row.Seq > s.out.given[it.row.Log].Seq {
		s.out.given[it.row.Log] = it.row.Known
	}
	it.onto(s.out.decidedSure)
	if it.decided != nil {
		s.out.confirmed++
	}
	if r := it.receipt; r != nil && r.Signer == s.own.Device {
		s.lanes[r.Scope].sure = r
	}
}

// peerHolds records that the peer has stored a log up to a head.
func (s *Session) peerHolds(log crdt.LogID, k Known) {
	s.gotPast(log, k.Seq)
	if s.out.given[log].Seq < k.Seq {
		s.out.given[log] = k
	}
	if s.out.sent[log].Seq < k.Seq {
		s.out.sent[log] = k
		s.reconsider(log.Scope)
	}
	s.out.flight = slices.DeleteFunc(s.out.flight, func(it *item) bool { return it.row.Seq > 0 && it.row.Log == log && it.row.Seq <= k.Seq })
}

// gotPast stops holding back a log once the peer has got elsewhere what this side can't send of it.
func (s *Session) gotPast(log crdt.LogID, seq uint64) {
	if h, held := s.held[log]; held && (h.Code == Compacted || h.Withheld()) && seq > h.UpTo {
		delete(s.held, log)
		s.out.plan = nil
	}
}

// unsend forgets the unacknowledged segments of a log, and returns how many the peer has yet to answer.
func (s *Session) unsend(log crdt.LogID) (unanswered int) {
	o := &s.out
	for _, it := range slices.Concat(o.flight, o.current[:]) {
		if it != nil && it.row.Log == log && it.row.Seq > 0 {
			it.row.Seq = 0 // it stays for the count
			unanswered++
		}
	}
	o.sent[log], o.plan = o.given[log], nil
	return unanswered
}

// rebuildSent recomputes what the peer will have, from what it has and what is in flight.
func (s *Session) rebuildSent() {
	o := &s.out
	o.sent, o.plan = maps.Clone(o.given), nil
	o.decided = maps.Clone(o.decidedSure)
	for _, it := range o.flight {
		it.onto(o.decided)
		if it.row.Seq > o.sent[it.row.Log].Seq {
			o.sent[it.row.Log] = it.row.Known
		}
	}
}
