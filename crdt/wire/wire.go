// Package wire encodes the types of package crdt as canonical CBOR (RFC 8949, section 4.2.1, core deterministic
// encoding). Each value has exactly one encoding and decoders reject all others, so hashes and signatures are
// unambiguous.
//
// Every top-level item is an array that begins with its format number. FORMAT.md specifies the items, their fields and
// their limits in enough detail for a second implementation. The package does no I/O, and a decoder's allocations are
// bounded by the length of its input and by those limits.
//
// An entry has two forms. The carried form, which nodes store and send, contains the payloads and the key that opens
// their commitments. The structure contains commitments instead of payloads, and its hash is the chain hash. What an
// officer wrote can therefore be erased when the law requires it ([EraseOps]): the hash chain still verifies, and
// reveals nothing about the erased values.
//
// A [Segment] is a range of consecutive entries of one log, packed for sending. It is laid out in columns, which puts
// similar data together, and compressed by whichever method gives the smallest result. Unpacking restores the entries
// byte for byte.
package wire

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"
)

// Format is the version number that begins every item. Format 1 stays readable for ever. Format 0 was never stable, and
// is no longer read.
const Format = 1

// ErrFormat is wrapped by every error of a decoder.
var ErrFormat = errors.New("malformed bytes")

var (
	encMode = must(encOptions().EncMode())
	decMode = must(cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		IndefLength:       cbor.IndefLengthForbidden,
		TagsMd:            cbor.TagsForbidden,
		NaN:               cbor.NaNDecodeForbidden,
		MaxNestedLevels:   maxNested,
		MaxArrayElements:  maxArray,
		MaxMapPairs:       maxMap,
		ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
	}.DecMode())
)

// encOptions returns the core deterministic options, with a nil list encoded as an empty one.
func encOptions() cbor.EncOptions {
	o := cbor.CoreDetEncOptions()
	o.NilContainers = cbor.NilContainerAsEmpty
	return o
}

// must panics on an error. It is for values built from constants at start-up.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Marshal returns the canonical encoding of v.
func Marshal(v any) ([]byte, error) {
	b, err := encMode.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode: %w", err)
	}
	return b, nil
}

// Unmarshal decodes one item of at most limit bytes into v. It refuses any encoding but the canonical one.
func Unmarshal(b []byte, limit int, v any) error {
	if len(b) > limit {
		return fmt.Errorf("%w: %d bytes; at most %d", ErrFormat, len(b), limit)
	}
	if into, ok := v.(*any); ok && *into == nil {
		if *into = plainValue(b); *into != nil {
			return nil
		}
	}
	if err := decMode.Unmarshal(b, v); err != nil {
		return fmt.Errorf("%w: %w", ErrFormat, err)
	}
	again, err := encMode.Marshal(v)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrFormat, err)
	}
	if !bytes.Equal(again, b) {
		return fmt.Errorf("%w: not the canonical encoding", ErrFormat)
	}
	return nil
}

// checkFormat refuses an item of another format, with a message for the machine's administrator.
func checkFormat(format uint) error {
	switch {
	case format == Format:
		return nil
	case format < Format:
		return fmt.Errorf("%w: format %d came before the first that is kept, %d; it was written by a trial version, save its data again", ErrFormat, format, Format)
	}
	return fmt.Errorf("%w: format %d is newer than this program, which knows %d; update it", ErrFormat, format, Format)
}
