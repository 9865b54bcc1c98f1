package reconcile

import (
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

func (s *Session) takeSegmentItem(item []byte) {
	seg, err := s.config.Codec.DecodeSegment(item)
	if err == nil {
		s.takeSegment(seg, s.sealed(seg.Segment))
		return
	}
	log, newer := wire.LogOfNewer(item)
	if !newer {
		s.Refuse(Refuse(Malformed, "segment"))
		return
	}
	s.in.other = true
	s.decline(Refuse(Format, "a segment of log %s", log), s.nameOf(log), s.head(log).Seq)
}

// takeAfter handles a segment encoded relative to the previous entry. If it can't be decoded, it is requested in full.
func (s *Session) takeAfter(m *after) {
	log, ok := s.resolve(m.Log)
	if !ok || m.First < 2 || m.First > s.head(log).Seq+1 {
		if ok {
			s.want(log, s.head(log).Seq+1, 0)
		} else if s.alone != nil {
			s.alone.answer.Unread++
		}
		return
	}
	s.question(Base{At: crdt.Pos{Log: log, Seq: m.First - 1}}, func() {
		if s.base == nil {
			s.want(log, s.head(log).Seq+1, 0)
			return
		}
		seg, err := s.config.Codec.DecodeSegmentOnto(m.Item, s.base, s.salt)
		if err != nil || !s.sealed(seg.Segment) {
			s.want(log, s.head(log).Seq+1, 0)
			return
		}
		s.takeSegment(seg, true)
	})
}

// sealed reports whether a segment's seal is a valid signature by the device that writes its log.
func (s *Session) sealed(seg *wire.Segment) bool {
	c, _, ok := s.writer(seg.Log.Device, seg.Log.Scope)
	return ok && seg.Seal.Verify(seg.Log, c.SealKey)
}

// takeSegment checks a received segment, and stores its new entries. A fault is reported to the peer, and blocks
// nothing else. sealed is whether the caller found the seal's signature valid.
func (s *Session) takeSegment(decoded wire.Decoded, sealed bool) {
	seg := decoded.Segment
	if r := s.vouched(seg, sealed); r != nil {
		s.declineLog(seg, r, 0)
		return
	}
	entries, err := decoded.Open()
	if err != nil {
		s.declineLog(seg, Refuse(Chain, "log %s, seq %d to %d", seg.Log, seg.First, seg.Last()), 0)
		return
	}
	held := s.head(seg.Log)
	if held.Seq == 0 {
		if r := s.full(seg.Log); r != nil {
			s.declineLog(seg, r, 0)
			return
		}
	}
	switch {
	case seg.First > held.Seq+1:
		s.want(seg.Log, held.Seq+1, 0)
	case seg.Last() < held.Seq:
		at := []identity.LogHead{{Log: seg.Log, Head: seg.Seal.Head()}}
		s.look(at, func() { s.known(seg) }, func() { s.differs(seg, entries[0].Prev) })
	case before(seg, entries[0], held.Seq) != held.Hash:
		s.differs(seg, entries[0].Prev)
	case seg.Last() == held.Seq:
		s.known(seg)
	default:
		s.ingest(above(seg, held.Seq))
	}
}

// vouched returns a refusal unless the log's device may write in the scope, signed the segment (sealed), and wasn't
// revoked before it.
func (s *Session) vouched(seg *wire.Segment, sealed bool) *Refusal {
	if s.lanes[seg.Log.Scope] == nil {
		return Refuse(Scope, "log %s: its scope is not shared", seg.Log)
	}
	c, _, ok := s.writer(seg.Log.Device, seg.Log.Scope)
	switch {
	case !ok:
		return Refuse(Certificate, "device %s: none was sent", seg.Log.Device)
	case !c.Covers(seg.Log.Scope) || !mayWrite(c.Role, seg.Log.Scope):
		return Refuse(Scope, "device %s, log %s", seg.Log.Device, seg.Log)
	case !sealed:
		return Refuse(Seal, "log %s, seq %d", seg.Log, seg.Seal.Seq)
	}
	if at, cut := s.cutAt(seg.Log); cut && seg.Last() > at {
		return Refuse(Ended, "log %s, seq %d; cut at %d", seg.Log, seg.Last(), at)
	}
	return nil
}

func (s *Session) cutAt(log crdt.LogID) (uint64, bool) {
	if s.config.Cut == nil {
		return 0, false
	}
	return s.config.Cut(log)
}

// mayWrite reports whether a role may write in a scope. Only hubs write in scopes above the commune level.
func mayWrite(role identity.Role, scope crdt.Scope) bool {
	return !aboveCommunes(scope) || role == identity.RoleHub
}

func aboveCommunes(scope crdt.Scope) bool {
	return scope == "n" || strings.HasPrefix(string(scope), "p/") || strings.HasPrefix(string(scope), "u/")
}

// before returns the chain hash at seq, which is in seg or just before it. first is the segment's decoded first entry.
func before(seg *wire.Segment, first *crdt.Entry, seq uint64) crdt.Hash {
	if seq < seg.First {
		return first.Prev
	}
	return wire.ChainHash(seg.Entries[seq-seg.First])
}

// above returns a segment without its entries up to and including seq.
func above(seg *wire.Segment, seq uint64) *wire.Segment {
	if seq < seg.First {
		return seg
	}
	return &wire.Segment{Log: seg.Log, First: seq + 1, Entries: seg.Entries[seq+1-seg.First:], Seal: seg.Seal, Salts: seg.Salts}
}

// ingest stores a segment that continues the stored log.
func (s *Session) ingest(seg *wire.Segment) {
	s.question(Ingest{Certificate: s.news(seg.Log.Device), Segment: seg}, func() {
		if s.no != nil {
			s.declineLog(seg, s.no, 0)
			return
		}
		s.stale = true
		if head := seg.Seal.Head(); head.Seq > s.head(seg.Log).Seq {
			s.fresh[seg.Log], s.tags = head, nil
		}
		s.known(seg)
	})
}

// known records that a segment from the peer is stored here.
func (s *Session) known(seg *wire.Segment) {
	delete(s.in.asked, seg.Log)
	if s.held[seg.Log].Code == Fork { // both have one history now
		delete(s.held, seg.Log)
		s.out.plan = nil
	}
	if s.in.owed == nil {
		s.in.owed = map[crdt.LogID]uint64{}
	}
	s.in.owed[seg.Log] = max(s.in.owed[seg.Log], seg.Last())
	if cert := s.certificate(seg.Log.Device); cert != (Hash{}) {
		if _, told := s.out.told[seg.Log.Device]; !told {
			s.out.told[seg.Log.Device] = cert
		}
	}
	s.peerHolds(seg.Log, Known{seg.Last(), short(seg.Seal.Hash)})
}

// declineLog tells the peer that a segment is refused, and that its log is accepted only up to seq upTo.
func (s *Session) declineLog(seg *wire.Segment, r *Refusal, upTo uint64) {
	if at, cut := s.cutAt(seg.Log); cut && r.Code == Ended {
		upTo = at
	}
	s.in.other = true
	s.decline(r, s.nameOf(seg.Log), upTo)
}

// nameOf returns the name of a log that the peer sent, or an empty name if its scope isn't shared.
func (s *Session) nameOf(log crdt.LogID) cbor.RawMessage {
	if s.lanes[log.Scope] == nil {
		return mustEncode([]byte{})
	}
	return s.fullName(log)
}

// look compares heads with the stored hashes at their seqs, and calls then if all match, or else otherwise.
func (s *Session) look(heads []identity.LogHead, then, otherwise func()) {
	if len(heads) == 0 {
		then()
		return
	}
	at := make([]crdt.Pos, len(heads))
	for i, h := range heads {
		at[i] = crdt.Pos{Log: h.Log, Seq: h.Head.Seq}
	}
	s.question(Look{At: at}, func() {
		for i, h := range heads {
			if i >= len(s.hashes) || !agrees(s.hashes[i], h.Head.Hash) {
				otherwise()
				return
			}
		}
		then()
	})
}
