package reconcile

import (
	"crypto/sha256"
	"maps"
)

// This file asks the peer for attachments, and takes their pieces.

// request is an attachment that this side has asked for. Have is where its next piece begins.
type request struct {
	Content
	resumed  bool // some of it was here before
	declined bool // the driver has refused a piece, so those that follow are dropped
	stopped  bool // the peer was told to stop

	examined, askedEarly bool // for the piece that is arriving; see askEarly
}

// requestsAllowed returns how many attachments may be asked for at once. Their sizes aren't known, so each is taken
// for one piece. That keeps the peer's window full, while a slow link claims few files that another could bring.
func (s *Session) requestsAllowed() int {
	if !s.content.streams {
		return 1
	}
	return min(2+windowGain*len(s.content.recent), maxRequests)
}

// notePiece keeps the times of the pieces that came within windowDelay of the newest.
func (s *Session) notePiece() {
	c, now := &s.content, s.now()
	c.recent = append(c.recent, now)
	for len(c.recent) > maxRequests || (now-c.recent[0]).Abs() > windowDelay {
		c.recent = c.recent[1:]
	}
}

// seek looks for an attachment to fetch once the records are in sync. It reports whether it did anything. While pieces
// keep arriving it doesn't wait for a quiet moment, which would come only when the link has run empty.
func (s *Session) seek() bool {
	c := &s.content
	if c.done || len(c.wanted) >= s.requestsAllowed() || s.busy && len(c.wanted) == 0 || !s.attachmentsMayGo() {
		return false
	}
	a := Seek{Scopes: s.scopes, Except: maps.Clone(c.except)}
	for _, r := range c.wanted {
		a.Except[r.Hash], a.Coming = true, append(a.Coming, r.Hash)
	}
	s.question(a, nil)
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
	s.offerStreams()
	c.wanted = append(c.wanted, request{Content: *wanted, resumed: wanted.Have > 0})
	s.say(get{Kind: kindGet, Hash: wanted.Hash, Offset: wanted.Have})
}

// askEarly asks a peer that doesn't stream for the next piece once half of one has arrived, so that a slow link isn't
// idle for the request's round trip. Every release takes a request once it has begun to answer the one before.
func (s *Session) askEarly(arriving Staged) {
	c := &s.content
	if c.streams || len(c.wanted) == 0 || c.wanted[0].examined || arriving.Total > uint64(len(arriving.Bytes))+MaxChunk/2 {
		return
	}
	r := &c.wanted[0]
	r.examined = true
	padded := make([]byte, arriving.Total) // A piece's content comes last, so its other fields can be read already.
	copy(padded, arriving.Bytes)
	decoded, refusal := decode(padded)
	m, isChunk := decoded.(*chunk)
	if refusal != nil || !isChunk {
		return // It is judged when it is complete.
	}
	if end := r.Have + uint64(len(m.Bytes)); end < m.Total && !r.declined && !c.paused && !s.overBudget() {
		r.askedEarly = true
		s.say(get{Kind: kindGet, Hash: r.Hash, Offset: end})
	}
}

func (s *Session) takeChunk(m *chunk) {
	if s.alone != nil {
		s.alone.takeChunk(m)
		return
	}
	c := &s.content
	if len(c.wanted) == 0 || c.wanted[0].Content != (Content{m.Hash, m.Offset}) {
		s.Refuse(Refuse(Order, "a piece of an attachment that was not asked for"))
		return
	}
	r := &c.wanted[0]
	if r.declined {
		s.afterPiece(m, false)
		return
	}
	s.question(Append{Hash: m.Hash, Offset: m.Offset, Total: m.Total, Bytes: m.Bytes}, func() {
		// Seek may return it again after a local failure, and if earlier pieces may have been another peer's fault.
		if r.declined = s.no != nil; r.declined && s.no.Code != Unavailable && !r.resumed {
			c.except[m.Hash] = true
		}
		cannotStore := r.declined && s.no.Code == Unavailable
		if s.notePiece(); cannotStore { // The other files would most likely be sent in vain too.
			c.recent = nil
		}
		s.afterPiece(m, cannotStore)
	})
}

// afterPiece ends or continues the oldest request, and stops those that are no longer wanted.
func (s *Session) afterPiece(m *chunk, stopAll bool) {
	c := &s.content
	r, halt := &c.wanted[0], stopAll || c.paused || s.overBudget()
	askedEarly := r.askedEarly
	r.examined, r.askedEarly = false, false
	switch r.Have += uint64(len(m.Bytes)); {
	case askedEarly:
		return
	case r.Have == m.Total, !c.streams && (halt || r.declined):
		c.endRequest()
	case !c.streams:
		s.say(get{Kind: kindGet, Hash: r.Hash, Offset: r.Have})
	}
	for i := range c.wanted {
		if r := &c.wanted[i]; !r.stopped && (halt || r.declined) {
			r.stopped = true
			s.say(stop{Kind: kindStop, Hash: r.Hash})
		}
	}
}

// endRequest drops the oldest request. The Seek that follows lets the driver release its attachment.
func (c *content) endRequest() { c.wanted, c.done = c.wanted[1:], false }

// contentRefused handles the peer's reply that it has stopped an attachment, doesn't have it, or has paused them all.
func (s *Session) contentRefused(hash [sha256.Size]byte, code Code) {
	c := &s.content
	if len(c.wanted) == 0 || c.wanted[0].Hash != hash {
		return
	}
	if !c.wanted[0].stopped {
		c.except[hash], c.missing[hash], c.peerPaused = true, true, code == Budget
	}
	c.endRequest()
}
