package wire

import (
	"bytes"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
)

// Limits of an ordinary segment. MaxSegment bounds its encoded bytes, and MaxSegmentBody the bytes of its entries as an
// array in carried form. Even an incompressible body fits.
const (
	MaxSegment        = 256 << 10
	MaxSegmentBody    = 224 << 10
	MaxSegmentEntries = 1024
)

// Segment is consecutive entries of one log, ending at a seal. Entries are in
// their carried form, oldest first.
type Segment struct {
	Log     crdt.LogID
	First   uint64 // seq of Entries[0]
	Entries [][]byte
	Seal    Seal // of the last entry
	// Salts are the salts that the sender has of the entries' spans, by Span. A span with an erased entry has none.
	// Keys that can't be derived from them are sent individually.
	Salts map[uint64]Salt
}

// Last is the seq of the segment's last entry.
func (s *Segment) Last() uint64 { return s.First + uint64(len(s.Entries)) - 1 }

type wireSegment struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	Scope  string
	Log    logName
	First  uint64
	Seal   cbor.RawMessage // a Seal, or just its 64-byte signature if it is of the last entry's hash
	Salts  [][]byte        // of the spans from the first entry's on; empty where there is none
	Coding uint
	Body   []byte
}

// The codings of a segment's body.
const (
	codingEntries = iota // zstd of the array of entries in carried form
	codingColumns        // zstd of columns, and raw bits
	codingMixed          // columns through the predictor
	codingLong           // like codingEntries, within the limits of a long segment
)

// ErrNotHeld is wrapped where a segment needs a salt that its reader doesn't hold.
var ErrNotHeld = fmt.Errorf("%w: the salt of the segment's first span is not held", ErrFormat)

// EncodeSegment encodes a segment in its most compact coding, having checked that it decodes to the same entries.
func EncodeSegment(s *Segment) ([]byte, error) { return Codec{}.EncodeSegment(s) }

// EncodeSegment encodes a segment in its most compact coding, like [EncodeSegment], but reuses the Codec's memory.
func (c Codec) EncodeSegment(s *Segment) ([]byte, error) {
	if s.IsLong() {
		return EncodeSegmentQuickly(s)
	}
	b, err := c.pack(s, nil)
	if err != nil {
		return nil, err
	}
	return s.encode(b)
}

// EncodeSegmentQuickly is like EncodeSegment, but only compresses the entries as they are. That takes more bytes and
// far less time, which suits a disk or a connection between servers.
func EncodeSegmentQuickly(s *Segment) ([]byte, error) {
	array, err := s.entryArray()
	if err != nil {
		return nil, err
	}
	b := &body{coding: codingEntries}
	if s.IsLong() {
		b.coding = codingLong
	}
	if b.seal, err = Marshal(s.Seal); err != nil { // With the whole seal, neither side has to hash the last entry.
		return nil, err
	}
	if b.bytes, err = compressQuickly(array); err != nil {
		return nil, err
	}
	safe := Segment{First: s.First, Entries: s.Entries, Salts: maps.Clone(s.Salts)}
	for i, entry := range s.Entries {
		if !hasEntryKey(entry) { // Its span's salt would open what was erased.
			delete(safe.Salts, Span(s.First+uint64(i)))
		}
	}
	b.salts = safe.saltList()
	return s.encode(b)
}

// hasEntryKey reports whether an entry in carried form has one key for all operations, as it does until one is erased.
func hasEntryKey(entry []byte) bool {
	const keysAt = 2 // after the array's head and the format
	return len(entry) > keysAt && major(entry[keysAt:]) == majorBytes
}

func (s *Segment) encode(b *body) ([]byte, error) {
	return withinLimit(wireSegment{
		Format: Format, Scope: string(s.Log.Scope), Log: nameOf(s.Log), First: s.First, Seal: b.seal, Salts: b.salts,
		Coding: b.coding, Body: b.bytes,
	}, b.coding)
}

// limitOf returns how many bytes an encoded segment with a coding may have.
func limitOf(coding uint) int {
	if coding == codingLong {
		return MaxLongSegment
	}
	return MaxSegment
}

func withinLimit(w any, coding uint) ([]byte, error) {
	b, err := Marshal(w)
	if err == nil && len(b) > limitOf(coding) {
		err = fmt.Errorf("segment of %d bytes: too large to send", len(b))
	}
	return b, err
}

// body is an encoded segment without its log and first seq.
type body struct {
	seal   cbor.RawMessage
	salts  [][]byte
	coding uint
	bytes  []byte
}

// pack encodes a segment's body in its most compact coding. before is the previous entry if the reader has it, or nil.
func (c Codec) pack(s *Segment, before *crdt.Entry) (*body, error) {
	array, err := s.entryArray()
	if err != nil {
		return nil, err
	}
	seal, err := encodeSeal(s)
	if err != nil {
		return nil, err
	}
	whole := &body{seal: seal, coding: codingEntries, bytes: zstdEncoder.EncodeAll(array, nil)}
	return c.chooseColumns(s, whole, before), nil
}

// entryArray returns the entries in their carried form as one array, if that is within a long segment's limits.
func (s *Segment) entryArray() ([]byte, error) {
	if !FitLongSegment(s.Entries) {
		return nil, fmt.Errorf("segment of %d entries and %d bytes: too large to send",
			len(s.Entries), carriedSize(s.Entries))
	}
	return Marshal(s.Entries)
}

// chooseColumns returns the segment's smallest body: a columnar one that decodes to the same entries, or else whole,
// the entries compressed as they are. before is the previous entry if the reader has it, or nil.
func (c Codec) chooseColumns(s *Segment, whole *body, before *crdt.Entry) *body {
	entries := make([]*crdt.Entry, len(s.Entries))
	for i, b := range s.Entries {
		e, err := DecodeEntry(b)
		if err != nil {
			return whole
		}
		entries[i] = e
	}
	if len(entries) == 0 {
		return whole
	}
	s = s.withoutErased(entries)
	best, fewest := whole, len(whole.bytes)
	salts := s.saltList()
	if before == nil {
		fewest -= 17 * len(salts)
	}
	for _, coding := range []uint{codingColumns, codingMixed} {
		b, err := c.columnsAs(s, coding, entries, before)
		if err != nil || len(b) >= fewest {
			continue
		}
		packed := &body{seal: whole.seal, salts: salts, coding: coding, bytes: b}
		if back, err := c.carried(s, packed, before); err == nil && equalEntries(back, s.Entries) {
			best, fewest = packed, len(b)
		}
	}
	return best
}

// withoutErased returns the segment without the salts of spans that have an erased entry. A node that received an
// erased entry may still have the span's salt from earlier.
func (s *Segment) withoutErased(entries []*crdt.Entry) *Segment {
	c := *s
	c.Salts = maps.Clone(s.Salts)
	for _, e := range entries {
		if isErased(e) {
			delete(c.Salts, Span(e.Seq))
		}
	}
	return &c
}

func equalEntries(a, b [][]byte) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if !bytes.Equal(a[i], b[i]) {
			return false
		}
	}
	return true
}

func (c Codec) columnsAs(s *Segment, coding uint, entries []*crdt.Entry, before *crdt.Entry) ([]byte, error) {
	if coding == codingMixed {
		if carriedSize(s.Entries) > mixedBytes {
			return nil, errTooLong
		}
		p, release := c.predictor()
		defer release()
		m := newMixWriter(p)
		if err := writeColumns(m, s, entries, before); err != nil {
			return nil, err
		}
		return m.coder.end(), nil
	}
	p := &plain{}
	if err := writeColumns(p, s, entries, before); err != nil {
		return nil, err
	}
	body := binary.AppendUvarint(nil, uint64(len(p.raw)))
	return zstdEncoder.EncodeAll(p.bytes, append(body, p.raw...)), nil
}

// mixedBytes is the largest size of entries, in carried form, for which the predictor is tried. Larger ones usually
// exceed mixedUnits.
const mixedBytes = 96 << 10

var errTooLong = errors.New("too long for the predictor")

func carriedSize(entries [][]byte) (n int) {
	for _, b := range entries {
		n += len(b)
	}
	return n
}

// carried decodes a segment's columnar body, and returns each entry as EncodeEntry encodes it.
func (c Codec) carried(s *Segment, b *body, before *crdt.Entry) ([][]byte, error) {
	entries, err := c.columns(s, b, before)
	if err != nil {
		return nil, err
	}
	carried, _, err := carry(entries, false)
	return carried, err
}

// columns decompresses and decodes the entries of a columnar body. Of s it needs the log, the first seq and the salts.
func (c Codec) columns(s *Segment, b *body, before *crdt.Entry) ([]*crdt.Entry, error) {
	switch b.coding {
	case codingColumns:
		n, k := binary.Uvarint(b.bytes)
		if k <= 0 || n > uint64(len(b.bytes)-k) {
			return nil, fmt.Errorf("%w: raw bits that end too early", ErrFormat)
		}
		raw, packed := b.bytes[k:k+int(n)], b.bytes[k+int(n):]
		columns, err := decompress(packed, MaxSegmentBody)
		if err != nil {
			return nil, err
		}
		return readColumns(&plain{reading: true, bytes: columns, raw: raw}, s.Log, s.First, s.Salts, before)
	case codingMixed:
		p, release := c.predictor()
		defer release()
		return readColumns(newMixReader(p, b.bytes), s.Log, s.First, s.Salts, before)
	}
	return nil, fmt.Errorf("%w: coding %d; this program knows 0 to 3", ErrFormat, b.coding)
}

// readBody decompresses b and sets s.Entries from it. before is the previous entry if b was encoded onto it, or nil.
func (c Codec) readBody(s *Segment, b *body, before *crdt.Entry) (d Decoded, err error) {
	d.Segment = s
	if b.coding == codingLong {
		return d, s.readLong(b.bytes)
	}
	if b.coding == codingEntries {
		array, err := decompress(b.bytes, MaxSegmentBody)
		if err != nil {
			return d, err
		}
		return d, Unmarshal(array, MaxSegmentBody, &s.Entries)
	}
	if d.opened, err = c.columns(s, b, before); err == nil {
		s.Entries, d.last, err = carry(d.opened, true)
	}
	return d, err
}

// saltList returns the salts of the segment's spans in order, without trailing empty ones.
func (s *Segment) saltList() [][]byte {
	var list [][]byte
	last := 0
	for span := Span(s.First); span <= Span(s.Last()); span++ {
		salt, ok := s.Salts[span]
		list = append(list, nil)
		if ok {
			list[len(list)-1] = salt[:]
			last = len(list)
		}
	}
	return list[:last]
}

// saltMap turns the encoded list of salts of a segment that begins at seq first into a map by span number.
func saltMap(list [][]byte, first uint64) (map[uint64]Salt, error) {
	salts := map[uint64]Salt{}
	for i, b := range list {
		switch len(b) {
		case 0:
		case len(Salt{}):
			salts[Span(first)+uint64(i)] = Salt(b)
		default:
			return nil, fmt.Errorf("%w: a salt of %d bytes", ErrFormat, len(b))
		}
	}
	return salts, nil
}

// encodeSeal encodes just the signature if the seal's seq and hash are those of the last entry.
func encodeSeal(s *Segment) (cbor.RawMessage, error) {
	if n := len(s.Entries); n > 0 && s.Seal.Seq == s.Last() && s.Seal.Hash == ChainHash(s.Entries[n-1]) {
		return Marshal(s.Seal.Signature[:])
	}
	return Marshal(s.Seal)
}

func (d Decoded) decodeSeal(b []byte) error {
	if major(b) == majorArray {
		return Unmarshal(b, len(b), &d.Seal)
	}
	d.Seal = Seal{Seq: d.Last(), Hash: d.last}
	if d.opened == nil {
		d.Seal.Hash = ChainHash(d.Entries[len(d.Entries)-1])
	}
	return Unmarshal(b, 2+ed25519.SignatureSize, &d.Seal.Signature)
}

// DecodeSegment reads what EncodeSegment writes. It checks only form and limits; [Segment.Open] checks the entries.
func DecodeSegment(b []byte) (*Segment, error) {
	d, err := Codec{}.DecodeSegment(b)
	return d.Segment, err
}

// DecodeSegment decodes a segment and checks its form and limits, like [DecodeSegment], but reuses the Codec's memory.
func (c Codec) DecodeSegment(b []byte) (Decoded, error) {
	var w wireSegment
	if err := Unmarshal(b, MaxLongSegment, &w); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	if limit := limitOf(w.Coding); len(b) > limit {
		return Decoded{}, fmt.Errorf("segment: %w: %d bytes; at most %d", ErrFormat, len(b), limit)
	}
	if err := checkFormat(w.Format); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	if len(w.Scope) == 0 || len(w.Scope) > crdt.MaxScope || w.First == 0 || w.First+MaxLongEntries < w.First {
		return Decoded{}, fmt.Errorf("segment: %w: no scope or no first entry", ErrFormat)
	}
	if w.Log.Class > crdt.ClassBulk {
		return Decoded{}, fmt.Errorf("segment: %w: of a log of class %d; logs have classes 0 to %d",
			ErrFormat, w.Log.Class, crdt.ClassBulk)
	}
	s := &Segment{Log: w.Log.in(crdt.Scope(w.Scope)), First: w.First}
	return c.unpack(s, &body{w.Seal, w.Salts, w.Coding, w.Body}, nil, nil)
}

// LogOfNewer returns the log of a segment whose format is too new for this program. That is possible because every
// format begins with the same three elements.
func LogOfNewer(b []byte) (log crdt.LogID, ok bool) {
	var elements []cbor.RawMessage
	if err := Unmarshal(b, MaxSegment, &elements); err != nil || len(elements) < 3 {
		return log, false
	}
	var format uint
	var scope string
	var name logName
	err := errors.Join(Unmarshal(elements[0], 9, &format), Unmarshal(elements[1], crdt.MaxScope+9, &scope), Unmarshal(elements[2], 64, &name))
	return name.in(crdt.Scope(scope)), err == nil && format > Format
}

// unpack fills in a segment's salts, entries and seal from its encoded body. held may supply the first span's salt.
func (c Codec) unpack(s *Segment, b *body, before *crdt.Entry, held map[uint64]Salt) (Decoded, error) {
	var err error
	if s.Salts, err = saltMap(b.salts, s.First); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	maps.Copy(s.Salts, held)
	d, err := c.readBody(s, b, before)
	if err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	n := uint64(len(s.Entries))
	if n == 0 || n > MaxSegmentEntries && b.coding != codingLong {
		return Decoded{}, fmt.Errorf("segment: %w: %d entries; want 1 to %d", ErrFormat, n, MaxSegmentEntries)
	}
	if spans := Span(s.Last()) - Span(s.First) + 1; uint64(len(b.salts)) > spans {
		return Decoded{}, fmt.Errorf("segment: %w: %d salts of %d spans", ErrFormat, len(b.salts), spans)
	}
	if err := d.decodeSeal(b.seal); err != nil {
		return Decoded{}, fmt.Errorf("segment: %w", err)
	}
	if s.Last() != s.Seal.Seq {
		return Decoded{}, fmt.Errorf("segment: %w: %d entries from %d do not end at the seal of %d",
			ErrFormat, n, s.First, s.Seal.Seq)
	}
	return d, nil
}

// Open decodes a segment's entries. It checks that they form a chain in the segment's log that ends at the seal's hash,
// and that no salt comes with an erased entry of its span. The caller must still verify the seal's signature, and that
// the first entry follows what it has stored.
func (s *Segment) Open() ([]*crdt.Entry, error) {
	entries := make([]*crdt.Entry, len(s.Entries))
	var hash crdt.Hash
	for i, b := range s.Entries {
		e, err := DecodeEntry(b)
		if err != nil {
			return nil, err
		}
		if err := s.checkPlace(i, e); err != nil {
			return nil, err
		}
		if i > 0 && e.Prev != hash {
			return nil, fmt.Errorf("segment: %w: the chain breaks at seq %d", ErrFormat, e.Seq)
		}
		if entries[i], hash, err = opened(e); err != nil {
			return nil, err
		}
	}
	if err := s.checkSealed(hash); err != nil {
		return nil, err
	}
	return entries, nil
}

// checkPlace checks that e has the log and seq of the segment's i-th entry and, if erased, comes without its salt.
func (s *Segment) checkPlace(i int, e *crdt.Entry) error {
	if e.Log != s.Log || e.Seq != s.First+uint64(i) {
		return fmt.Errorf("segment: %w: entry %d is not seq %d of its log", ErrFormat, i, s.First+uint64(i))
	}
	if _, salted := s.Salts[Span(e.Seq)]; salted && isErased(e) {
		return fmt.Errorf("segment: %w: seq %d was erased, and its span's salt, which opens it, is there",
			ErrFormat, e.Seq)
	}
	return nil
}

// checkSealed checks that the seal names the hash of the last entry.
func (s *Segment) checkSealed(last crdt.Hash) error {
	if last != s.Seal.Hash {
		return fmt.Errorf("segment: %w: the seal of seq %d names another entry", ErrFormat, s.Seal.Seq)
	}
	return nil
}

func opened(e *crdt.Entry) (*crdt.Entry, crdt.Hash, error) {
	hash, err := Hash(e)
	return e, hash, err
}
