package wire

import (
	"bytes"
	"fmt"
	"unicode/utf8"
)

// Every save encodes or decodes its entry and its records several times. This file has what they need of CBOR, without
// the library's reflection, which would take a sixth of a province's time. Tests compare the two.

// encoder appends canonical CBOR items.
type encoder struct {
	out        []byte
	unreadable bool // a list is too long or a text isn't UTF-8, so a decoder would refuse the result
}

func (e *encoder) head(major byte, n uint64) { e.out = appendHead(e.out, major, n) }
func (e *encoder) uint(n uint64)             { e.head(0, n) }
func (e *encoder) raw(item []byte)           { e.out = append(e.out, item...) }

func (e *encoder) array(n int) {
	e.unreadable = e.unreadable || n > maxArray
	e.head(majorArray, uint64(n))
}

func (e *encoder) bytes(b []byte) {
	e.head(majorBytes, uint64(len(b)))
	e.raw(b)
}

func (e *encoder) text(s string) {
	e.unreadable = e.unreadable || !utf8.ValidString(s)
	e.head(majorText, uint64(len(s)))
	e.out = append(e.out, s...)
}

// uints appends an array of numbers.
func (e *encoder) uints(all ...uint64) {
	e.array(len(all))
	for _, n := range all {
		e.uint(n)
	}
}

// decoder reads CBOR items, and refuses any encoding but the canonical one. After an error it returns zero values.
type decoder struct {
	rest []byte
	err  error
}

// newDecoder copies its input once, so that the byte strings that it returns don't change with the caller's buffer.
func newDecoder(b []byte, limit int) *decoder {
	if len(b) > limit {
		return &decoder{err: fmt.Errorf("%w: %d bytes; at most %d", ErrFormat, len(b), limit)}
	}
	return &decoder{rest: bytes.Clone(b)}
}

// check stops the decoder at its first error.
func (d *decoder) check(err error) {
	if err != nil && d.err == nil {
		d.rest, d.err = nil, err
	}
}

func (d *decoder) fail(what string) {
	if d.err == nil {
		d.check(fmt.Errorf("%w: %s, %d bytes before the end", ErrFormat, what, len(d.rest)))
	}
}

// end returns the first error, or one if any input is left.
func (d *decoder) end() error {
	if len(d.rest) > 0 {
		d.fail("bytes after the item")
	}
	return d.err
}

// head reads the head of an item of a major type, and returns its argument.
func (d *decoder) head(want byte) uint64 {
	var shortest [9]byte
	major, n, rest, ok := cutHead(d.rest)
	if !ok || major != want || len(appendHead(shortest[:0], major, n)) != len(d.rest)-len(rest) {
		d.fail("an item that is missing, of another type or not in the canonical encoding")
		return 0
	}
	d.rest = rest
	return n
}

func readUint[T ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64](d *decoder, into *T) {
	n := d.head(0)
	if *into = T(n); uint64(*into) != n {
		d.fail("a number that is too large")
	}
}

func (d *decoder) take(n uint64) (b []byte) {
	if n > uint64(len(d.rest)) {
		d.fail("a string that ends early")
		return nil
	}
	b, d.rest = d.rest[:n:n], d.rest[n:]
	return b
}

func (d *decoder) bytes() []byte { return d.take(d.head(majorBytes)) }

// fill reads a byte string of exactly the given one's length.
func (d *decoder) fill(into []byte) {
	b := d.bytes()
	if len(b) != len(into) {
		d.fail("a byte string of the wrong length")
	}
	copy(into, b)
}

func (d *decoder) text() string {
	b := d.take(d.head(majorText))
	if !utf8.Valid(b) {
		d.fail("a text that isn't UTF-8")
	}
	return string(b)
}

// raw returns the next item as it is encoded.
func (d *decoder) raw() []byte {
	rest, err := checkItem(d.rest, 0)
	d.check(err)
	return d.take(uint64(len(d.rest) - len(rest)))
}

// tuple reads the head of an array that must have n elements.
func (d *decoder) tuple(n uint64) {
	if d.head(majorArray) != n {
		d.fail("an array of the wrong length")
	}
}

// length reads the head of an array of any length.
func (d *decoder) length() int {
	n := d.head(majorArray)
	if n > maxArray || n > uint64(len(d.rest)) {
		d.fail("a list that is too long")
		return 0
	}
	return int(n)
}

// usualLength is how many elements of a list are allocated before they have been read, since its length may be false.
const usualLength = 32

// readList reads an array with a function for its elements. It returns nil for an empty one.
func readList[T any](d *decoder, read func() T) []T {
	n := d.length()
	if n == 0 {
		return nil
	}
	list := make([]T, 0, min(n, usualLength))
	for len(list) < n && d.err == nil {
		list = append(list, read())
	}
	return list
}

// plainValue decodes a text or an unsigned number, which most fields hold. It returns nil for anything else.
func plainValue(b []byte) (value any) {
	d := decoder{rest: b}
	switch major(b) {
	case majorText:
		value = d.text()
	case 0:
		value = d.head(0)
	}
	if d.err != nil || len(d.rest) > 0 {
		return nil
	}
	return value
}
