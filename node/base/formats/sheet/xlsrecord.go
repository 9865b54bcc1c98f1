package sheet

import (
	"encoding/binary"
	"math"
	"unicode/utf16"
)

// The types of the records that are read. Microsoft's specification [MS-XLS] describes them under these names.
const (
	recordFormula     = 0x0006
	recordEOF         = 0x000a
	recordDate1904    = 0x0022
	recordFilePass    = 0x002f
	recordFont        = 0x0031
	recordContinue    = 0x003c
	recordCodePage    = 0x0042
	recordBoundSheet  = 0x0085
	recordPalette     = 0x0092
	recordMulRK       = 0x00bd
	recordRichString  = 0x00d6 // of Excel 95
	recordXF          = 0x00e0
	recordMergeCells  = 0x00e5
	recordSST         = 0x00fc
	recordLabelSST    = 0x00fd
	recordNumber      = 0x0203
	recordLabel       = 0x0204
	recordBoolErr     = 0x0205
	recordString      = 0x0207
	recordRow         = 0x0208
	recordArray       = 0x0221
	recordTable       = 0x0236
	recordRK          = 0x027e
	recordFormat      = 0x041e
	recordShrFmla     = 0x04bc
	recordBOF         = 0x0809
	recordHeaderBytes = 4
)

// record reads the fields of one record of an .xls file, and goes on into the records that continue it. Reading beyond
// its end gives zeros and sets short.
type record struct {
	kind  int
	data  []byte // what hasn't been read
	rest  []byte // of the stream
	short bool
}

// recordAt returns the first record of a stream. It is short if the stream is cut off.
func recordAt(stream []byte) record {
	if len(stream) < recordHeaderBytes {
		return record{short: true}
	}
	end := recordHeaderBytes + int(binary.LittleEndian.Uint16(stream[2:]))
	if end > len(stream) {
		return record{short: true}
	}
	return record{kind: int(binary.LittleEndian.Uint16(stream)), data: stream[recordHeaderBytes:end], rest: stream[end:]}
}

// more reports whether there is anything left to read.
func (r *record) more() bool {
	for len(r.data) == 0 {
		next := recordAt(r.rest)
		if next.kind != recordContinue {
			return false
		}
		r.data, r.rest = next.data, next.rest
	}
	return true
}

func (r *record) uint8() int {
	if !r.more() {
		r.short = true
		return 0
	}
	b := r.data[0]
	r.data = r.data[1:]
	return int(b)
}

func (r *record) uint16() int      { return r.uint8() | r.uint8()<<8 }
func (r *record) uint32() uint32   { return uint32(r.uint16()) | uint32(r.uint16())<<16 }
func (r *record) uint64() uint64   { return uint64(r.uint32()) | uint64(r.uint32())<<32 }
func (r *record) float64() float64 { return math.Float64frombits(r.uint64()) }

// size reads a count of 32 bits, of which no more are needed than a file has bytes.
func (r *record) size() int { return int(min(r.uint32(), maxOldBytes)) }

func (r *record) skip(n int) {
	for n > 0 && r.more() {
		step := min(n, len(r.data))
		r.data, n = r.data[step:], n-step
	}
	r.short = r.short || n > 0
}

// rk reads a number in the short form: a whole number or the upper bits of a float, possibly times 100.
func (r *record) rk() float64 {
	const hundredths, whole = 1, 2
	bits := r.uint32()
	n := math.Float64frombits(uint64(bits&^3) << 32)
	if bits&whole != 0 {
		n = float64(int32(bits) >> 2)
	}
	if bits&hundredths != 0 {
		return n / 100
	}
	return n
}

// fontChange says that a text has another font from a character on.
type fontChange struct{ from, font int }

// unicodeText reads a text of Excel 97 and later, whose length has been read.
func (r *record) unicodeText(length int) (units []uint16, changes []fontChange) {
	const wide, phonetic, rich = 1, 4, 8
	if length == 0 && !r.more() { // some programs end an empty text here
		return nil, nil
	}
	flags, runs, extra := r.uint8(), 0, 0
	if flags&rich != 0 {
		runs = r.uint16()
	}
	if flags&phonetic != 0 {
		extra = r.size()
	}
	for len(units) < length && !r.short {
		if len(r.data) == 0 { // each continuing record says again how wide the characters are
			flags = r.uint8()
		} else if flags&wide != 0 {
			units = append(units, uint16(r.uint16()))
		} else {
			units = append(units, uint16(r.uint8()))
		}
	}
	for len(changes) < runs && !r.short {
		changes = append(changes, fontChange{r.uint16(), r.uint16()})
	}
	r.skip(extra)
	return units, changes
}

func fromUTF16(units []uint16) string { return string(utf16.Decode(units)) }
