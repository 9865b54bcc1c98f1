package reconcile

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// Attachments go last. Once the records are in sync, a side requests those that it lacks, piece by piece. It asks for
// the next piece while one is still arriving, and the driver checks the whole against its hash.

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

	examined bool // the arriving piece has been considered by askAhead
	ahead    bool // the piece after it has been asked for
	unwanted bool // the awaited piece follows one that was declined

	paused, peerPaused bool // see PauseContent
}

// maxMissed bounds how many of the peer's unmet requests are remembered.
const maxMissed = 1024

func newContent() content {
	return content{except: map[[sha256.Size]byte]bool{}, missing: map[[sha256.Size]byte]bool{}, missed: map[[sha256.Size]byte]bool{}}
}

// MoreContent tells the session that there may be new attachments to fetch.
func (s *Session) MoreContent() { s.content.done = false }

// PauseContent stops or resumes the transfer of attachments in both directions. Pieces that are under way still arrive.
func (s *Session) PauseContent(pause bool) {
	c := &s.content
	resumes := c.paused && !pause
	if c.paused = pause; !resumes {
		return
	}
	if c.forgot || len(c.missed) > maxOutbox/2 { // In a new session, the peer asks for all of them again.
		s.Refuse(Refuse(Unavailable, "more paused attachments than can be announced"))
		return
	}
	c.done = false
	inOrder := func(a, b [sha256.Size]byte) int { return bytes.Compare(a[:], b[:]) }
	for _, hash := range slices.SortedFunc(maps.Keys(c.missed), inOrder) {
		s.Came(hash)
	}
}

// ContentPaused reports whether either side has paused attachments. The driver then answers Seek with nil.
func (s *Session) ContentPaused() bool { return s.content.paused || s.content.peerPaused }

// Came tells the session that this node now has an attachment. A peer that asked for it earlier is notified.
func (s *Session) Came(hash [sha256.Size]byte) {
	if (s.content.missed[hash] || s.content.forgot) && !s.content.paused && s.refusal == nil {
		delete(s.content.missed, hash)
		s.say(have{Kind: kindHave, Hash: hash})
	}
}

func (s *Session) takeHave(m *have) {
	s.content.peerPaused = false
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
	if s.content.paused {
		s.refuseGet(Budget)
		return
	}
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
	if len(b) == 0 {
		s.refuseGet(Missing)
		return
	}
	m := s.content.asked[0]
	s.content.asked = nil
	b, err := encode(chunk{Kind: kindContent, Hash: m.Hash, Offset: m.Offset, Total: total, Bytes: b})
	if err != nil {
		s.Refuse(Refuse(Unavailable, "an attachment that can't be encoded"))
		return
	}
	s.put(laneContent, &item{bytes: b})
}

// refuseGet refuses the peer's request for a piece, and remembers to announce that attachment later.
func (s *Session) refuseGet(code Code) {
	c := &s.content
	hash := c.asked[0].Hash
	if c.asked = nil; len(c.missed) < maxMissed {
		c.missed[hash] = true
	} else {
		c.forgot = true
	}
	text := texts[code]
	if code == Budget { // No release shows this text, and a8faf07 would be sent it for every file in every session.
		text = Text{}
	}
	s.say(refused{Kind: kindRefused, Code: uint(code), VI: text.VI, EN: text.EN, Of: mustEncode(hash)})
}

// aheadBytes is how much of a piece is still to come when the next is asked for. It keeps a slow link busy during the
// request's round trip. More would lengthen the queue in which a save has to wait.
const aheadBytes = MaxChunk / 2

// askAhead asks for the piece after the one that is arriving. Every release takes a request once it has begun to answer
// the one before.
func (s *Session) askAhead(arriving Staged) {
	c := &s.content
	if !c.waiting || c.examined || c.unwanted || arriving.Total-uint64(len(arriving.Bytes)) > aheadBytes {
		return
	}
	c.examined = true
	padded := make([]byte, arriving.Total) // A piece's content comes last, so its other fields can be read already.
	copy(padded, arriving.Bytes)
	decoded, refusal := decode(padded)
	m, isChunk := decoded.(*chunk)
	if refusal != nil || !isChunk {
		return // It is judged when it is complete.
	}
	if end := c.wanted.Have + uint64(len(m.Bytes)); end < m.Total && !c.paused && !s.overBudget() {
		c.ahead = true
		s.say(get{Kind: kindGet, Hash: c.wanted.Hash, Offset: end})
	}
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
	if c.unwanted {
		c.waiting, c.unwanted = false, false
		return
	}
	s.question(Append{Hash: m.Hash, Offset: m.Offset, Total: m.Total, Bytes: m.Bytes}, func() {
		c.wanted.Have += uint64(len(m.Bytes))
		c.waiting, c.unwanted = c.ahead, c.ahead && s.no != nil
		c.ahead, c.examined = false, false
		switch {
		case s.no != nil && s.no.Code == Unavailable: // a local failure: Seek returns it again later
		case s.no != nil && c.began > 0: // earlier pieces may have been another peer's fault
		case s.no != nil:
			c.except[m.Hash] = true
		case m.Offset+uint64(len(m.Bytes)) == m.Total: // Seek returns it again only if it vanishes.
		case c.waiting, c.paused:
		case s.overBudget(): // continue in another session
			c.done = true
		default:
			c.waiting = true
			s.say(get{Kind: kindGet, Hash: m.Hash, Offset: c.wanted.Have})
		}
	})
}

// contentRefused handles the peer's reply that it doesn't have a requested attachment, or has paused all of them.
func (s *Session) contentRefused(hash [sha256.Size]byte, code Code) {
	if c := &s.content; c.waiting && c.wanted.Hash == hash {
		c.waiting, c.unwanted, c.peerPaused = false, false, code == Budget
		c.except[hash], c.missing[hash] = true, true
	}
}
