package reconcile

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// Reader is a recipient of a bundle: its certificate, and what is remembered of it, or nil.
type Reader struct {
	Certificate []byte
	Memory      *Memory
}

// Writing describes the bundle part that NewWriting is to produce.
type Writing struct {
	Readers []Reader
	// From is how far the bundle's earlier parts go in each log.
	From map[crdt.LogID]Known
	// Room is how many bytes the messages may take, counting MessageFrame for each.
	Room int
	// Heads includes this node's heads, to correct a wrong memory. They are also included if a reader has no memory.
	Heads bool
	// Answer is the reply to the single reader's last bundle.
	Answer Answer
	// Lacked are the attachments to request from the reader.
	Lacked []Content
	// Unsure asks the reader whether the province has these attachments. There answers the reader's such questions.
	Unsure, There [][32]byte
	// Asides are opaque messages to include, such as heartbeats.
	Asides [][]byte
	// Incarnation is the one under which this device writes, or zero to omit it.
	Incarnation crdt.Incarnation
}

// MessageFrame is the most overhead of a message in a bundle, in bytes.
const MessageFrame = 5

// NewWriting starts a session that produces a bundle's messages and receives nothing. It writes whatever any of the
// readers lacks.
func NewWriting(config Config, view View, w Writing) (*Session, error) {
	s, err := open(config, view)
	if err != nil {
		return nil, err
	}
	s.config.Window, s.config.Budget = math.MaxInt, Allowance{}
	s.alone = &alone{s: s, writing: true, room: w.Room}
	scopes := config.Scopes
	for _, r := range w.Readers {
		c, err := s.dir.Verify(r.Certificate)
		if err != nil {
			return nil, fmt.Errorf("write for a reader: %w", err)
		}
		if c.Device == s.own.Device {
			return nil, fmt.Errorf("write for device %s: it is this one", c.Device)
		}
		if r := s.revoked(c.Device); r != nil && len(w.Readers) > 1 {
			return nil, fmt.Errorf("write for several readers: %w", r)
		} else if r != nil {
			s.alone.revoked = true
		}
		scopes = slices.DeleteFunc(slices.Clone(scopes), func(scope crdt.Scope) bool { return !c.Covers(scope) })
		s.peer = c
	}
	m := s.least(w.Readers)
	s.alone.known = m != nil
	s.shareListed(scopes, m)
	if len(s.scopes) == 0 {
		return nil, fmt.Errorf("write for %d readers: %w: no scope in common", len(w.Readers), identity.ErrScope)
	}
	if len(w.Readers) > 1 {
		s.peer = identity.Claims{} // their own receipts go to the others
	}
	s.first, s.informed = true, true
	s.believeMemory(m)
	if m == nil && w.From == nil || w.Heads || w.Answer.needsHeads() {
		s.out.heads = headsAll
	}
	for _, scope := range s.scopes {
		s.out.chainless[scope] = w.From != nil // an earlier part has them
	}
	for log, k := range w.From {
		if k.Seq > s.out.sent[log].Seq {
			s.out.sent[log] = k
		}
	}
	if w.Incarnation != (crdt.Incarnation{}) {
		s.wordOf(under{Kind: kindUnder, Incarnation: w.Incarnation})
		s.alone.wrote = 0 // by itself it doesn't justify a bundle
	}
	if s.takesLong() {
		s.wordOf(longWord{Kind: kindTakesLong})
		s.alone.wrote = 0 // nor does this
	}
	s.out.long.agreed = !slices.ContainsFunc(w.Readers, func(r Reader) bool {
		return r.Memory == nil || !r.Memory.TakesLong
	})
	s.words(w.Answer)
	for _, c := range w.Lacked[:min(len(w.Lacked), maxAsked)] {
		s.wordOf(get{Kind: kindGet, Hash: c.Hash, Offset: c.Have})
	}
	s.writeArrived(kindWonder, w.Unsure)
	s.writeArrived(kindArrived, w.There)
	for _, word := range w.Asides {
		s.wordOf(aside{Kind: kindAside, Word: word})
		s.alone.wrote-- // or an aside
	}
	return s, nil
}

// shareListed lists all scopes that the readers may read, so that they learn what this side serves. Data is written
// only for the scopes that a single reader has said it serves. m is what is remembered of the readers, or nil.
func (s *Session) shareListed(scopes []crdt.Scope, m *Memory) {
	s.share(scopes)
	listed := s.scopes
	if m == nil || !slices.ContainsFunc(listed, func(scope crdt.Scope) bool { return slices.Contains(m.Scopes, scope) }) {
		return // it hasn't said
	}
	s.share(slices.DeleteFunc(slices.Clone(listed), func(scope crdt.Scope) bool { return !slices.Contains(m.Scopes, scope) }))
	s.listed = listed
}

// kindUnder is the kind of the message that opens a bundle with its writer's incarnation. Older versions ignore it.
const kindUnder uint8 = 64

// under begins a bundle with its writer's incarnation. Bundles are numbered within an incarnation, because a restored
// device doesn't know how many it wrote.
type under struct {
	_           struct{} `cbor:",toarray"`
	Kind        uint8
	Incarnation crdt.Incarnation
}

func (m *under) check() error { return nil }

// least returns the sync state that all of a bundle's recipients are known to hold, which the bundle can omit. It
// returns nil if one has no usable memory.
func (s *Session) least(readers []Reader) *Memory {
	for _, r := range readers {
		if !s.usable(r) {
			return nil
		}
	}
	if len(readers) == 0 {
		return nil
	}
	m := readers[0].Memory
	for _, r := range readers[1:] {
		m = lesser(m, r.Memory)
	}
	return m
}

// lesser returns a memory of only what both of two readers are known to have, for a bundle that goes to both.
func lesser(a, b *Memory) *Memory {
	m := &Memory{Known: true, Given: map[crdt.LogID]Known{}, Receipts: map[crdt.Scope]map[crdt.Device]uint64{}, Certificates: map[crdt.Device]Hash{}}
	for log, k := range a.Given {
		if b.Given[log].Seq < k.Seq {
			k = b.Given[log]
		}
		if k.Seq > 0 {
			m.Given[log] = k
		}
	}
	for scope, weights := range a.Receipts {
		m.Receipts[scope] = map[crdt.Device]uint64{}
		for d, w := range weights {
			m.Receipts[scope][d] = min(w, b.Receipts[scope][d])
		}
	}
	for d, h := range a.Certificates {
		if b.Certificates[d] == h {
			m.Certificates[d] = h
		}
	}
	m.Decided = maps.Clone(a.Decided)
	maps.DeleteFunc(m.Decided, func(scope crdt.Scope, d Decided) bool { return b.Decided[scope] != d })
	m.Base = maps.Clone(a.Base)
	maps.DeleteFunc(m.Base, func(scope crdt.Scope, r *identity.Receipt) bool {
		other := b.Base[scope]
		return other == nil || other.Signature != r.Signature
	})
	m.Doubt = append(slices.Clone(a.Doubt), b.Doubt...)
	return m
}

// words writes into the new bundle the replies to one that was read, such as requests for entries and refusals.
func (s *Session) words(a Answer) {
	for _, w := range a.Wants {
		if s.lanes[w.Log.Scope] != nil {
			s.wordOf(want{Kind: kindWant, Log: s.fullName(w.Log), From: w.From, To: w.To})
		}
	}
	for _, d := range a.Refused {
		if s.lanes[d.Log.Scope] != nil {
			r := d.Refusal
			s.wordOf(refused{Kind: kindRefused, Code: uint(r.Code), VI: r.Reason.VI, EN: r.Reason.EN, Where: r.Where, Of: s.fullName(d.Log), Seq: d.UpTo})
		}
	}
	for _, scope := range a.Whole {
		if i := slices.Index(s.listed, scope); i >= 0 {
			s.wordOf(whole{Kind: kindWhole, Scope: uint(i)})
		}
	}
}

func (s *Session) wordOf(m any) {
	if b, err := encode(m); err == nil && len(b)+MessageFrame <= s.alone.room {
		s.alone.room -= len(b) + MessageFrame
		s.alone.wrote++
		s.outbox = append(s.outbox, b)
	}
}

// write adds a bundle's next message to the batch: replies first, then items in strict order of urgency, and finally,
// if everything fitted and there is one reader, this side's digest.
func (s *Session) write() {
	a := s.alone
	if !a.writing || s.refusal != nil {
		return
	}
	for len(s.outbox) > 0 {
		s.flush()
	}
	for s.size == 0 && s.ask == nil && s.refusal == nil && !a.full && !a.revoked {
		lane := 0
		for lane < laneContent && !s.due(lane) {
			lane++
		}
		switch {
		case lane == laneContent && a.enclose():
		case lane == laneContent:
			s.standAlone()
			return
		case s.out.current[lane] == nil:
			s.begin(lane)
		case len(s.out.current[lane].bytes)+s.beside(lane)+MessageFrame > a.room:
			a.full = true
		default:
			a.room -= len(s.out.current[lane].bytes) + MessageFrame
			a.wrote++
			s.sendOn(lane)
		}
	}
}

// beside returns how many bytes of a bundle the items chained after a lane's current item need. That item, a
// certificate, isn't written without them.
func (s *Session) beside(lane int) (room int) {
	for next := s.out.current[lane].next; next != nil; next = next.next {
		room += len(next.bytes) + MessageFrame
	}
	return room
}

// standAlone ends a complete bundle for a single reader with this side's digest.
func (s *Session) standAlone() {
	a := s.alone
	if a.ended || s.peer.Device == (crdt.Device{}) {
		return
	}
	a.ended = true
	b, err := encode(level{Kind: kindLevel, Digest: s.digest()})
	if err != nil || len(b)+MessageFrame > a.room {
		return
	}
	a.room -= len(b) + MessageFrame
	s.add(b)
}

// Sent returns the head that the readers will have of each log once the bundle has arrived.
func (s *Session) Sent() map[crdt.LogID]Known { return maps.Clone(s.out.sent) }

// Signed returns the scopes for which this device's receipt was written to the bundle.
func (s *Session) Signed() []crdt.Scope { return s.alone.signed }

// Known reports whether the bundle's readers already have the writer's certificate.
func (s *Session) Known() bool { return s.alone.known }

// Wrote returns how many messages the bundle has, without heartbeats and others that alone wouldn't justify writing it.
func (s *Session) Wrote() int { return s.alone.wrote }

// Full reports whether writing the bundle stopped for lack of room.
func (s *Session) Full() bool { return s.alone != nil && s.alone.full }

// Listed returns the scopes that the bundle's messages refer to by index.
func (s *Session) Listed() []crdt.Scope { return slices.Clone(s.listed) }
