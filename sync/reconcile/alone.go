package reconcile

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// Without a connection, one direction of a session is written to a bundle (sync/bundle): the items that would be sent
// to a silent peer, and the messages that correct a wrong memory. Reading puts each item through a session's checks,
// and collects the replies for a bundle in the other direction.

// Answer collects the replies to a bundle that was read, to be sent back in another bundle.
type Answer struct {
	Wants   []Want
	Refused []Declined
	Whole   []crdt.Scope // scopes whose delta receipt couldn't be decoded
	Unread  int          // items that depend on data missing here
	Asked   []Content    // attachments that the writer lacks, and how much it has
	Unsure  [][32]byte   // attachments for which it asks whether the province has them
	// Wrong is set if one side's memory of the other has proved wrong, so that the reply must state heads.
	Wrong bool
}

// Lacking reports whether part of the bundle depends on missing data, so that it must be read again later. An
// undecodable receipt doesn't count: the writer's next bundle brings it in full.
func (a Answer) Lacking() bool { return len(a.Wants)+a.Unread > 0 }

// needsHeads reports whether the reply must state heads. Asking for one log or receipt isn't enough: a side that was
// restored has lost others too, and the bundle may not have mentioned them.
func (a Answer) needsHeads() bool { return a.Wrong || a.Lacking() || len(a.Whole) > 0 }

// Want is a range of a log to be sent again. To is 0 for everything from From on.
type Want struct {
	Log      crdt.LogID
	From, To uint64
}

// Declined is a refused item. The peer accepts Log only up to UpTo. Log is zero for a receipt.
type Declined struct {
	Log     crdt.LogID
	UpTo    uint64
	Refusal *Refusal
}

// alone is the extra state of a one-way session, which writes or reads a USB bundle instead of talking to a peer.
type alone struct {
	s         *Session
	writing   bool
	known     bool // the readers know this side's certificate
	room      int
	wrote     int // messages written
	full      bool
	ended     bool         // the final level message is written
	revoked   bool         // the reader is revoked, and gets only the reply to its bundle
	signed    []crdt.Scope // scopes for which this device's receipt is written
	old       bool         // a newer bundle was already read
	several   bool         // others read it too
	takesLong bool         // its writer takes long segments
	before    Memory
	enclosed  []Content // attachments that are to go along, in order
	whole     int       // attachments written completely
	level     *level    // the writer's final digest
	answer    Answer
}

// maxAnswer bounds the replies of each kind in an Answer.
const maxAnswer = 64

// usable reports whether what is remembered of a bundle's recipient is valid: neither side's certificate has changed.
func (s *Session) usable(r Reader) bool {
	return r.Memory != nil && r.Memory.Known && r.Memory.Peer == hashOf(r.Certificate) && r.Memory.Own == s.self()
}

// believeMemory loads what is remembered of a bundle's peer, and assumes that unacknowledged items didn't reach it.
func (s *Session) believeMemory(m *Memory) {
	if m == nil {
		return
	}
	s.remember(m)
	for _, d := range s.out.doubt {
		s.settleDoubt(d, false)
	}
	s.out.doubt, s.out.unfinished = nil, map[uint8]Span{}
	s.rebuildSent()
}

// Carry records entries as in transit in a bundle, until the peer confirms them. For the scopes in signed it is now
// uncertain which of our receipts the peer has, so the next one won't be a delta.
func (m *Memory) Carry(sent map[crdt.LogID]Known, signed []crdt.Scope) {
	for _, scope := range signed {
		delete(m.Base, scope)
	}
	if m.Carried == nil {
		m.Carried = map[crdt.LogID]Known{}
	}
	for log, k := range sent {
		if k.Seq > m.Given[log].Seq {
			m.Carried[log] = k
		}
	}
}

// Join combines the answers to two bundles from the same device.
func (a Answer) Join(b Answer) Answer {
	return Answer{
		Wants: append(slices.Clone(a.Wants), b.Wants...), Refused: append(slices.Clone(a.Refused), b.Refused...), Whole: append(slices.Clone(a.Whole), b.Whole...),
		Unread: a.Unread + b.Unread, Asked: append(slices.Clone(a.Asked), b.Asked...), Unsure: append(slices.Clone(a.Unsure), b.Unsure...), Wrong: a.Wrong || b.Wrong,
	}
}
