package reconcile

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Attachments go last. Once the records are in sync, a side requests those that it lacks, and the driver checks each
// against its hash. If both sides can stream, one request brings the whole rest of an attachment at the pace of the
// sender's window, and several may wait. Otherwise one piece is asked for at a time.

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
	Coming [][sha256.Size]byte // those of Except that the session is still fetching
}

// Fetch asks for up to Max bytes of a stored attachment that records of these scopes refer to. The driver answers with
// Fetched.
type Fetch struct {
	Scopes []crdt.Scope
	Hash   [sha256.Size]byte
	Offset uint64
	Max    int
}

// Append asks the driver to store the next piece of an attachment and, after the last, to check its hash and make it
// durable. It answers with Kept or Declined. After declining with Unavailable, it must not return that attachment to
// Seek at once.
type Append struct {
	Hash          [sha256.Size]byte
	Offset, Total uint64
	Bytes         []byte
}

func (Seek) action()   {}
func (Fetch) action()  {}
func (Append) action() {}

// content holds a session's attachment transfers: those being fetched, the peer's requests, and those found missing.
type content struct {
	offered, streams bool // this side has said that it can stream, and the peer has

	asked   []peerRequest   // in order
	wanted  []request       // in order
	recent  []time.Duration // see notePiece
	done    bool            // there is nothing more to ask for
	except  map[[sha256.Size]byte]bool
	missing map[[sha256.Size]byte]bool // those of them that the peer hasn't got
	missed  map[[sha256.Size]byte]bool // that the peer asked for, and that were not here
	forgot  bool                       // missed overflowed, so announce every new attachment

	paused, peerPaused bool // see PauseContent
}

// maxRequests is how many requests may wait at a peer that streams.
const maxRequests = 64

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
	return s.inStep() && (!s.stale || s.config.SharesRaft) && !s.overBudget()
}

// offerStreams tells the peer, once, that this side can stream. An idle session never says it.
func (s *Session) offerStreams() {
	if !s.content.offered {
		s.content.offered = true
		s.say(streams{Kind: kindStreams})
	}
}

func (s *Session) takeStreams() {
	s.content.streams = true
	s.offerStreams()
}
