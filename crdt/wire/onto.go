package wire

import (
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
)

// wireOnto is a segment for a reader that has the previous entry. That entry supplies the log, the first seq, the
// previous hash, the first table rows, and the base for stamps and epochs. Its span's salt isn't sent again.
type wireOnto struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	Seal   cbor.RawMessage
	Held   uint     // 1: the reader's salt of the span of the entry before is needed
	Salts  [][]byte // as in a segment
	Coding uint
	Body   []byte
}

// ErrNotOnto means that a segment doesn't directly follow the given entry.
var ErrNotOnto = errors.New("segment: it doesn't follow that entry")

var errLongOnto = fmt.Errorf("segment: %w: a long one is never encoded onto an entry", ErrFormat)

// EncodeSegmentOnto is like EncodeSegment, but omits what the reader can take from the entry before the segment. The
// reader must also have the salt of that entry's span, if the segment has it.
func (c Codec) EncodeSegmentOnto(s *Segment, before *crdt.Entry) ([]byte, error) {
	if before.Log != s.Log || before.Seq+1 != s.First {
		return nil, fmt.Errorf("%w: seq %d after %d", ErrNotOnto, s.First, before.Seq)
	}
	if s.IsLong() {
		return nil, errLongOnto
	}
	b, err := c.pack(s, before)
	if err != nil {
		return nil, err
	}
	w := wireOnto{Format: Format, Seal: b.seal, Salts: b.salts, Coding: b.coding, Body: b.bytes}
	if Span(before.Seq) == Span(s.First) && len(w.Salts) > 0 && len(w.Salts[0]) > 0 {
		w.Held, w.Salts[0] = 1, nil
		if len(w.Salts) == 1 {
			w.Salts = nil
		}
	}
	return withinLimit(w, b.coding)
}

// DecodeSegmentOnto decodes what EncodeSegmentOnto writes, given the previous entry and its span's salt. It returns
// ErrNotHeld if the salt is needed and nil. If before is on another side of a fork than the sender's entry, all hashes
// differ and the seal won't verify.
func (c Codec) DecodeSegmentOnto(b []byte, before *crdt.Entry, salt *Salt) (Decoded, error) {
	var w wireOnto
	if err := Unmarshal(b, MaxSegment, &w); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	if err := checkFormat(w.Format); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	s := &Segment{Log: before.Log, First: before.Seq + 1}
	held := map[uint64]Salt{}
	switch {
	case w.Coding == codingLong:
		return Decoded{}, errLongOnto
	case w.Held > 1 || w.Held == 1 && (Span(before.Seq) != Span(s.First) || len(w.Salts) > 0 && len(w.Salts[0]) > 0):
		return Decoded{}, fmt.Errorf("segment: %w: a salt that is not of the span of the entry before", ErrFormat)
	case w.Held == 1 && salt == nil:
		return Decoded{}, fmt.Errorf("segment: %w", ErrNotHeld)
	case w.Held == 1:
		held[Span(s.First)] = *salt
	}
	return c.unpack(s, &body{w.Seal, w.Salts, w.Coding, w.Body}, before, held)
}
