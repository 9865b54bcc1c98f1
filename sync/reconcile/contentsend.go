package reconcile

import "slices"

// This file answers the peer's requests for attachments. Each request ends with its last piece or with a refusal, in
// the order in which they came.

// peerRequest is the rest of an attachment that the peer has asked for.
type peerRequest struct {
	Content
	stopped bool
}

func (s *Session) takeGet(m *get) {
	c := &s.content
	if len(c.asked) >= maxRequests || len(c.asked) > 0 && !c.streams {
		s.Refuse(Refuse(Order, "an attachment asked for while %d have yet to be sent", len(c.asked)))
		return
	}
	c.asked = append(c.asked, peerRequest{Content: Content{m.Hash, m.Offset}})
}

// takeStop ignores an attachment whose last piece has been sent.
func (s *Session) takeStop(m *stop) {
	if i := slices.IndexFunc(s.content.asked, func(r peerRequest) bool { return r.Hash == m.Hash }); i >= 0 {
		s.content.asked[i].stopped = true
	}
}

func (s *Session) sendContent() {
	r := s.content.asked[0]
	if s.content.paused || r.stopped {
		s.refuseGet(Budget)
		return
	}
	s.question(Fetch{Scopes: s.scopes, Hash: r.Hash, Offset: r.Have, Max: MaxChunk}, nil)
}

// Fetched answers Fetch with a piece and the attachment's total size. b is empty if the attachment isn't stored.
func (s *Session) Fetched(b []byte, total uint64) {
	s.ask, s.asked = nil, false
	if s.alone != nil {
		s.alone.fetched(b, total)
		return
	}
	c := &s.content
	if len(c.asked) == 0 || s.refusal != nil {
		return
	}
	if len(b) == 0 {
		s.refuseGet(Missing)
		return
	}
	r := &c.asked[0]
	piece, err := encode(chunk{Kind: kindContent, Hash: r.Hash, Offset: r.Have, Total: total, Bytes: b})
	if err != nil {
		s.Refuse(Refuse(Unavailable, "an attachment that can't be encoded"))
		return
	}
	if r.Have += uint64(len(b)); r.Have >= total || !c.streams {
		c.asked = c.asked[1:]
	}
	s.put(laneContent, &item{bytes: piece})
}

// refuseGet refuses the peer's oldest request, and remembers to announce that attachment later.
func (s *Session) refuseGet(code Code) {
	c := &s.content
	r := c.asked[0]
	switch c.asked = c.asked[1:]; {
	case r.stopped: // The peer asks again by itself.
	case len(c.missed) < maxMissed:
		c.missed[r.Hash] = true
	default:
		c.forgot = true
	}
	text := texts[code]
	if code == Budget { // No release shows this text, and a8faf07 would be sent it for every file in every session.
		text = Text{}
	}
	s.say(refused{Kind: kindRefused, Code: uint(code), VI: text.VI, EN: text.EN, Of: mustEncode(r.Hash)})
}
