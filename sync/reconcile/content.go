package reconcile

import (
	"crypto/sha256"

	"github.com/vungxa/vungxa/crdt"
)

// Attachments go last. Once the records are in sync, a side requests those that it lacks, piece by piece. Each piece is
// durable before the next is requested, and the driver checks the whole against its hash.

// Content identifies a wanted attachment by its SHA-256, with how many of its bytes are already stored.
type Content struct {
	Hash [sha256.Size]byte
	Have uint64
}

// Seek asks for a missing attachment to fetch, which records of these scopes refer to and which isn't in Except. The
// driver answers with Sought.
type Seek struct {
	Scopes []crdt.Scope
	Except map[[sha256.Size]byte]bool
}

// Fetch asks for up to Max bytes of a stored attachment that records of these scopes refer to. The driver answers with
// Fetched.
type Fetch struct {
	Scopes []crdt.Scope
	Hash   [sha256.Size]byte
	Offset uint64
	Max    int
}

// Append asks the driver to store the next piece of an attachment durably and, after the last, to check its hash. It
// answers with Kept or Declined. After declining with Unavailable, it must not return that attachment to Seek at once.
type Append struct {
	Hash          [sha256.Size]byte
	Offset, Total uint64
	Bytes         []byte
}

func (Seek) action()   {}
func (Fetch) action()  {}
func (Append) action() {}

// content holds a session's attachment transfers: the one being fetched, the peer's requests, and those found missing.
type content struct {
	asked   []get // the peer's requests, in order
	wanted  Content
	began   uint64 // how much of it lay here before this session asked
	waiting bool   // for a piece of it
	done    bool   // there is nothing more to ask for
	except  map[[sha256.Size]byte]bool
	missing map[[sha256.Size]byte]bool // those of them that the peer hasn't got
	missed  map[[sha256.Size]byte]bool // that the peer asked for, and that were not here
	forgot  bool                       // missed overflowed, so announce every new attachment
}

// maxMissed bounds how many of the peer's unmet requests are remembered.
const maxMissed = 1024

func newContent() content {
	return content{except: map[[sha256.Size]byte]bool{}, missing: map[[sha256.Size]byte]bool{}, missed: map[[sha256.Size]byte]bool{}}
}

// MoreContent tells the session that there may be new attachments to fetch.
func (s *Session) MoreContent() { s.content.done = false }

// Came tells the session that this node now has an attachment. A peer that asked for it earlier is notified.
func (s *Session) Came(hash [sha256.Size]byte) {
	if (s.content.missed[hash] || s.content.forgot) && s.refusal == nil {
		delete(s.content.missed, hash)
		s.say(have{Kind: kindHave, Hash: hash})
	}
}

func (s *Session) takeHave(m *have) {
	if s.content.missing[m.Hash] {
		delete(s.content.missing, m.Hash)
		delete(s.content.except, m.Hash)
		s.content.done = false
	}
}

// attachmentsMayGo reports whether attachments can be asked for, or about, without delaying records. Two hub members
// don't wait for a current view: while offices keep saving, a stored receipt outdates each view at once.
func (s *Session) attachmentsMayGo() bool {
	return s.inStep() && !s.busy && (!s.stale || s.config.SharesRaft) && !s.overBudget()
}

// seek looks for an attachment to fetch once the records are in sync. It reports whether it did anything.
func (s *Session) seek() bool {
	c := &s.content
	if c.waiting || c.done || !s.attachmentsMayGo() {
		return false
	}
	s.question(Seek{Scopes: s.scopes, Except: c.except}, nil)
	return true
}

// Sought answers Seek with the attachment to fetch, or nil.
func (s *Session) Sought(wanted *Content) {
	s.ask, s.asked = nil, false
	c := &s.content
	if wanted == nil || s.refusal != nil {
		c.done = true
		return
	}
	c.wanted, c.began, c.waiting = *wanted, wanted.Have, true
	s.say(get{Kind: kindGet, Hash: wanted.Hash, Offset: wanted.Have})
}

func (s *Session) takeGet(m *get) {
	if len(s.content.asked) > 0 {
		s.Refuse(Refuse(Order, "a second attachment asked for before the first was sent"))
		return
	}
	s.content.asked = []get{*m}
}

func (s *Session) sendContent() {
	m := s.content.asked[0]
	s.question(Fetch{Scopes: s.scopes, Hash: m.Hash, Offset: m.Offset, Max: MaxChunk}, nil)
}

// Fetched answers Fetch with a piece and the attachment's total size. b is empty if the attachment isn't stored.
func (s *Session) Fetched(b []byte, total uint64) {
	s.ask, s.asked = nil, false
	if s.alone != nil {
		s.alone.fetched(b, total)
		return
	}
	if len(s.content.asked) == 0 || s.refusal != nil {
		return
	}
	m := s.content.asked[0]
	s.content.asked = nil
	if len(b) == 0 {
		if len(s.content.missed) < maxMissed {
			s.content.missed[m.Hash] = true
		} else {
			s.content.forgot = true
		}
		no := texts[Missing]
		s.say(refused{Kind: kindRefused, Code: uint(Missing), VI: no.VI, EN: no.EN, Of: mustEncode(m.Hash)})
		return
	}
	b, err := encode(chunk{Kind: kindContent, Hash: m.Hash, Offset: m.Offset, Total: total, Bytes: b})
	if err != nil {
		s.Refuse(Refuse(Unavailable, "an attachment that can't be encoded"))
		return
	}
	s.put(laneContent, &item{bytes: b})
}

func (s *Session) takeChunk(m *chunk) {
	if s.alone != nil {
		s.alone.takeChunk(m)
		return
	}
	c := &s.content
	if !c.waiting || m.Hash != c.wanted.Hash || m.Offset != c.wanted.Have {
		s.Refuse(Refuse(Order, "a piece of an attachment that was not asked for"))
		return
	}
	s.question(Append{Hash: m.Hash, Offset: m.Offset, Total: m.Total, Bytes: m.Bytes}, func() {
		c.waiting = false
		switch {
		case s.no != nil && s.no.Code == Unavailable: // a local failure: Seek returns it again later
		case s.no != nil && c.began > 0: // earlier pieces may have been another peer's fault
		case s.no != nil:
			c.except[m.Hash] = true
		case m.Offset+uint64(len(m.Bytes)) == m.Total: // Seek returns it again only if it vanishes.
		case s.overBudget(): // continue in another session
			c.done = true
		default:
			c.wanted.Have += uint64(len(m.Bytes))
			c.waiting = true
			s.say(get{Kind: kindGet, Hash: m.Hash, Offset: c.wanted.Have})
		}
	})
}

// contentRefused handles the peer's reply that it doesn't have a requested attachment.
func (s *Session) contentRefused(hash [sha256.Size]byte) {
	if s.content.waiting && s.content.wanted.Hash == hash {
		s.content.waiting = false
		s.content.except[hash], s.content.missing[hash] = true, true
	}
}
