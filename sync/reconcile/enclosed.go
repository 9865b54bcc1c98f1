package reconcile

// A bundle can't wait for requests, so it includes the attachments that its entries refer to, and those that the
// reader's last bundle asked for. They go in pieces, after everything else. The reader keeps the pieces that continue
// what it has, and asks for the rest in its reply.

// maxEnclosed bounds the attachments in one bundle, and maxAsked those that it requests.
const (
	maxEnclosed = 4096
	maxAsked    = 64
)

// chunkFrame is the most overhead of a piece, and minPiece the smallest piece that is worth a message.
const (
	chunkFrame = MessageFrame + 64
	minPiece   = 512
)

// Enclose adds an attachment to the bundle being written, starting at the offset c.Have.
func (s *Session) Enclose(c Content) {
	a := s.alone
	if len(a.enclosed) >= maxEnclosed {
		return
	}
	for _, before := range a.enclosed {
		if before.Hash == c.Hash {
			return
		}
	}
	a.enclosed = append(a.enclosed, c)
}

// Enclosed returns the attachments that aren't completely written, each with the offset at which to continue.
func (s *Session) Enclosed() []Content { return s.alone.enclosed }

// Enclosures returns how many attachments were written to their end.
func (s *Session) Enclosures() int { return s.alone.whole }

// enclose asks the driver for the next piece of an attachment to put in the bundle, and reports whether any is left.
func (a *alone) enclose() bool {
	if len(a.enclosed) == 0 {
		return false
	}
	most := min(MaxChunk, a.room-chunkFrame)
	if most < minPiece {
		a.full = true
		return true
	}
	next := a.enclosed[0]
	a.s.question(Fetch{Scopes: a.s.scopes, Hash: next.Hash, Offset: next.Have, Max: most}, nil)
	return true
}

// fetched adds the piece b of an attachment of total bytes to the bundle. It skips the attachment if b is empty.
func (a *alone) fetched(b []byte, total uint64) {
	if !a.writing || len(a.enclosed) == 0 {
		return
	}
	next := &a.enclosed[0]
	if len(b) == 0 {
		a.enclosed = a.enclosed[1:]
		return
	}
	m, err := encode(chunk{Kind: kindContent, Hash: next.Hash, Offset: next.Have, Total: total, Bytes: b})
	if err != nil {
		a.s.Refuse(Refuse(Unavailable, "an attachment that can't be encoded"))
		return
	}
	a.room -= len(m) + MessageFrame
	a.wrote++
	a.s.add(m)
	if next.Have += uint64(len(b)); next.Have >= total {
		a.enclosed = a.enclosed[1:]
		a.whole++
	}
}

// takeChunk stores a piece of an attachment from a bundle. If the piece before it, or the record that refers to it, is
// missing, the bundle must be read again.
func (a *alone) takeChunk(m *chunk) {
	s := a.s
	s.question(Append{Hash: m.Hash, Offset: m.Offset, Total: m.Total, Bytes: m.Bytes}, func() {
		switch {
		case s.no == nil || a.old && s.no.Code == Missing:
		case s.no.Code == Missing:
			a.answer.Unread++
		case s.no.Code == Unavailable: // it comes by another way, or there is no room for it now
		case len(a.answer.Refused) < maxAnswer:
			a.answer.Refused = append(a.answer.Refused, Declined{Refusal: s.no})
		}
	})
}
