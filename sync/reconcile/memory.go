package reconcile

import (
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// Memory is what a node remembers of a peer between sessions. It saves bytes and round trips and is never trusted: a
// wrong memory only costs an exchange of heads. The session counters also detect a second machine that uses the peer's
// key, if they are stored durably before each session.
type Memory struct {
	Mine, Its uint64 // session counters: this node's and the peer's

	Known              bool // the fields below are valid
	Peer, Own          Hash // hashes of the peer's certificate and of this side's identity
	Scopes             []crdt.Scope
	Given              map[crdt.LogID]Known // how far the peer holds each log
	Receipts           map[crdt.Scope]map[crdt.Device]uint64
	Certificates       map[crdt.Device]Hash
	Base               map[crdt.Scope]*identity.Receipt // this device's receipts that the peer has
	Decided            map[crdt.Scope]Decided           // the newest checkpoints that the peer has
	Held               map[crdt.LogID]Held
	Took, Count, Acked uint64 // items since the last hello: received, sent, acknowledged
	Doubt              []Doubt
	Unfinished         map[uint8]Span       // segments that were being sent, by lane
	Carried            map[crdt.LogID]Known // sent in a bundle, and not yet confirmed
	Live               bool                 // saved during a session, so anything newer is in doubt
	// the last session found the peer's counter gone back, or its memory lost
	CounterBack, Forgotten bool
	TakesLong              bool // the peer's newest bundle said that it takes long segments
}

// Beside returns a copy of m, the memory of a peer learnt from a bundle, with the session counters of line, the stored
// memory, which network sessions may have advanced meanwhile.
func (m Memory) Beside(line *Memory) *Memory {
	m.Mine, m.Its, m.Took, m.Count, m.Acked = line.Mine, line.Its, line.Took, line.Count, line.Acked
	m.Doubt, m.Unfinished, m.Live = line.Doubt, line.Unfinished, line.Live
	return &m
}

// Known is a peer's head of a log, with a shortened hash. A zero Hash is unknown.
type Known struct {
	Seq  uint64
	Hash Hash
}

// Held records why a log is held back from a peer, until the log grows or its device's certificate changes. It is
// retried in a few more sessions, since what was refused may have been damaged in transit.
type Held struct {
	Times  uint64 // in how many sessions it was refused
	Code   Code
	Reason Text
	Where  string
	UpTo   uint64 // how far the peer accepts it
	Own    uint64 // how far this node held it when it was refused
	Of     Hash   // what was refused (basis)
}

// Withheld reports whether the log waits for an update or a repair. The peer then has nothing against its entries.
func (h Held) Withheld() bool { return h.Code == TooLong || h.Code == Unreadable }

// Doubt is an item that was sent but not acknowledged: a segment up to Row, a receipt (with the weight of the one that
// the peer had Before), or a certificate. The next session finds out whether it arrived.
type Doubt struct {
	Ordinal uint64 // its number among the items sent
	Row     Row
	Scope   crdt.Scope
	Signer  crdt.Device
	Before  uint64
	Own     *identity.Receipt // set for this device's newest receipt
	Device  crdt.Device       // of a certificate
}

// Span is the range of a log's entries with seqs in (After, To].
type Span struct {
	Log       crdt.LogID
	After, To uint64
}

// self hashes this side's certificate and, if it serves fewer scopes than that covers, its scopes. A change invalidates
// the memory, so that the peer hears of it.
func (s *Session) self() Hash {
	if len(s.config.Scopes) == len(s.own.Scopes) {
		return hashOf(s.config.Own)
	}
	return hashOf(fmt.Appendf(slices.Clone(s.config.Own), "%q", s.config.Scopes))
}

// recall loads what earlier sessions remembered of the peer, unless either side's certificate has changed since.
func (s *Session) recall() {
	m := s.config.Memory
	if m == nil {
		s.memory.Mine = 1
		return
	}
	s.memory = *m
	s.memory.Mine++
	if s.config.SharesRaft { // Raft has brought the peer more since then, which would all be sent again.
		return
	}
	if len(s.config.Stuck) > 0 {
		return
	}
	cert, ok := s.config.Known(s.config.Peer)
	if !m.Known || !ok || hashOf(cert) != m.Peer || s.self() != m.Own {
		return
	}
	claims, err := s.dir.Add(cert)
	if err != nil || !claims.PeerKey.Equal(s.config.PeerKey) || claims.Device == s.own.Device {
		return
	}
	s.share(m.Scopes)
	if !slices.Equal(s.scopes, m.Scopes) || len(s.scopes) == 0 {
		return
	}
	s.peer, s.informed = claims, true
	s.remember(m)
}

// refusedOften is the number of sessions in which a peer may refuse a log before it is no longer offered.
const refusedOften = 3

func (s *Session) remember(m *Memory) {
	maps.Copy(s.out.given, m.Given)
	maps.Copy(s.out.told, m.Certificates)
	maps.Copy(s.out.unfinished, m.Unfinished)
	maps.Copy(s.out.decidedSure, m.Decided)
	maps.Copy(s.out.decided, m.Decided)
	for scope, weights := range m.Receipts {
		if l := s.lanes[scope]; l != nil {
			maps.Copy(l.given, weights)
		}
	}
	for scope, r := range m.Base {
		if l := s.lanes[scope]; l != nil {
			l.base, l.sure = r, r
		}
	}
	for log, h := range m.Held {
		switch {
		case s.head(log).Seq != h.Own || s.basis(log) != h.Of:
		case h.Times < refusedOften || h.Withheld():
			s.again[log] = h
		default:
			s.held[log] = h
		}
	}
	s.out.sent = maps.Clone(s.out.given)
	s.out.doubt = m.Doubt
}

// settleDoubts decides which of the last session's unacknowledged items arrived, from took, the peer's count of those
// it received. It reports whether the count fits this side's memory.
func (s *Session) settleDoubts(took uint64) bool {
	m := &s.memory
	remembered := took >= m.Acked && took <= m.Count
	m.Count, m.Acked = took, took
	if !remembered {
		return false
	}
	for _, d := range s.out.doubt {
		s.settleDoubt(d, d.Ordinal <= took)
	}
	s.out.doubt = nil
	s.rebuildSent()
	return true
}

func (s *Session) settleDoubt(d Doubt, taken bool) {
	l := s.lanes[d.Scope]
	switch {
	case d.Row.Seq > 0 && taken:
		s.peerTook(&item{row: d.Row})
	case l != nil && taken && d.Own != nil:
		l.base = d.Own
	case l != nil && taken && d.Signer == s.own.Device:
		l.base = nil // it has one of which only the weight is remembered
	case l != nil && !taken:
		l.given[d.Signer] = min(l.given[d.Signer], d.Before)
	case d.Device != (crdt.Device{}) && !taken:
		delete(s.out.told, d.Device)
	}
}

// Memory returns what to remember of the peer now. It is marked Live while the session runs.
func (s *Session) Memory() *Memory {
	m := s.memory
	m.Live = !s.closed
	if m.Known = s.informed && !s.violated(); !m.Known {
		m.Took, m.Count, m.Acked, m.Doubt = 0, 0, 0, nil
		return &m
	}
	cert, _ := s.dir.Certificate(s.peer.Device)
	m.Peer, m.Own, m.Scopes = hashOf(cert), s.self(), s.scopes
	m.Given, m.Certificates, m.Held = maps.Clone(s.out.given), maps.Clone(s.out.told), s.untaken()
	m.Receipts, m.Base = map[crdt.Scope]map[crdt.Device]uint64{}, map[crdt.Scope]*identity.Receipt{}
	for scope, l := range s.lanes {
		m.Receipts[scope] = maps.Clone(l.given)
		if l.sure != nil {
			m.Base[scope] = l.sure
		}
	}
	m.Decided = maps.Clone(s.out.decidedSure)
	m.Carried = maps.Clone(m.Carried)
	maps.DeleteFunc(m.Carried, func(log crdt.LogID, k Known) bool { return s.out.given[log].Seq >= k.Seq })
	m.Took += s.in.done
	m.Count += s.out.count
	m.Acked += s.out.acked
	m.Doubt, m.Unfinished = s.doubts()
	for _, d := range slices.Collect(maps.Keys(m.Certificates)) {
		if !s.names(d) {
			delete(m.Certificates, d)
		}
	}
	return &m
}

// violated reports whether the session ended in a protocol violation, which the memory may have caused.
func (s *Session) violated() bool { return s.refusal != nil && s.refusal.violates() }

// violates reports whether a refusal is a protocol violation, after which the memory of the peer is discarded. Limit
// isn't: refused logs count towards it, and forgetting them would reach it again in every session.
func (r *Refusal) violates() bool {
	return r.Code != Cut && r.Code != Unavailable && r.Code != Budget && r.Code != Limit
}

// untaken returns the logs that the peer refuses: those held back, and those that this session hasn't retried yet.
// Checkpoints go first, so they have always been retried.
func (s *Session) untaken() map[crdt.LogID]Held {
	all := maps.Clone(s.again)
	maps.DeleteFunc(all, func(log crdt.LogID, h Held) bool { return log == authority(log.Scope) || s.out.given[log].Seq >= h.Own })
	maps.Copy(all, s.held)
	return all
}

// names reports whether the peer has any log or receipt of a device.
func (s *Session) names(d crdt.Device) bool {
	for log := range s.out.given {
		if log.Device == d {
			return true
		}
	}
	for _, l := range s.lanes {
		if l.given[d] > 0 {
			return true
		}
	}
	return false
}

// End tells the session that the connection has ended. It returns the memory and the partly received items to store.
func (s *Session) End() (*Memory, []Staged) {
	s.closed = true
	var rest []Staged
	for _, p := range s.in.lanes {
		if len(p.Bytes) > 0 {
			rest = append(rest, p.Staged)
		}
	}
	return s.Memory(), rest
}

// doubts returns the unacknowledged items, and the segments that were partly sent.
func (s *Session) doubts() (doubts []Doubt, unfinished map[uint8]Span) {
	unfinished = maps.Clone(s.out.unfinished)
	doubts = slices.Clone(s.out.doubt)
	newest := map[crdt.Scope]int{}
	for _, it := range s.out.flight {
		d := Doubt{Ordinal: s.memory.Count + it.ordinal, Row: it.row, Device: it.device}
		if it.receipt != nil {
			d.Scope, d.Signer, d.Before = it.receipt.Scope, it.receipt.Signer, it.before
			if d.Signer == s.own.Device {
				if i, ok := newest[d.Scope]; ok {
					doubts[i].Own = nil
				}
				d.Own, newest[d.Scope] = it.receipt, len(doubts)
			}
		}
		doubts = append(doubts, d)
	}
	for lane, it := range s.out.current {
		if it != nil && it.at > it.from && it.row.Seq > 0 {
			unfinished[uint8(lane)] = Span{Log: it.row.Log, After: it.after, To: it.row.Seq}
		}
	}
	return doubts, unfinished
}
