package wire

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// SpanEntries is how many entries of a log share a salt.
const SpanEntries = 256

// Salt is the random secret from which the commitment keys of one span of a log are derived. It travels with the span's
// entries, is never hashed, and is dropped when one of them is erased.
type Salt [16]byte

// Span returns the number of the span, a run of SpanEntries entries, that contains seq.
func Span(seq uint64) uint64 { return (seq - 1) / SpanEntries }

// EntryKey derives the commitment key of an entry from its span's salt.
func EntryKey(salt Salt, seq uint64) crdt.Key {
	var n [8]byte
	binary.BigEndian.PutUint64(n[:], seq)
	return derive(salt[:], []byte("vungxa entry key 1"), n[:])
}

// OpKey derives the key of an entry's i-th operation from the entry's.
func OpKey(entry crdt.Key, i int) crdt.Key {
	var n [2]byte
	binary.BigEndian.PutUint16(n[:], uint16(i))
	return derive(entry[:], n[:])
}

func derive(key []byte, parts ...[]byte) crdt.Key {
	h := keyed(key, parts...)
	return crdt.Key(h[:16])
}

// keyed returns HMAC-SHA256 (RFC 2104) under a key of at most 64 bytes. Hashing an entry takes two for each operation,
// each under another key, and crypto/hmac would spend more time on allocating its state than on hashing.
func keyed(key []byte, parts ...[]byte) crdt.Hash {
	const innerPad, outerPad = 0x3636363636363636, 0x5c5c5c5c5c5c5c5c
	var buffer [4 * sha256.BlockSize]byte
	padded := func(pad uint64) []byte {
		block := buffer[:sha256.BlockSize]
		for i := 0; i < len(block); i += 8 {
			binary.LittleEndian.PutUint64(block[i:], pad)
		}
		subtle.XORBytes(block, block, key)
		return block
	}
	message := padded(innerPad)
	for _, p := range parts {
		message = append(message, p...)
	}
	inner := sha256.Sum256(message)
	return sha256.Sum256(append(padded(outerPad), inner[:]...))
}

// payload returns what an operation commits to: the value of an assignment, or [element, present] for a set.
func payload(op *crdt.Op) []byte {
	if op.Kind == crdt.Assign {
		return op.Value
	}
	b := append([]byte{0x82}, op.Elem...)
	return append(b, op.Value...)
}

// splitPayload splits an encoded payload into the set element, if any, and the value. A set's value is the last byte.
func splitPayload(kind crdt.Kind, b []byte) (elem, value []byte) {
	if kind == crdt.Assign || len(b) < 3 || b[0] != 0x82 {
		return nil, b
	}
	return b[1 : len(b)-1], b[len(b)-1:]
}

// opKey returns the commitment key of the entry's i-th operation: its own, or else one derived from the entry's key.
func opKey(e *crdt.Entry, i int) crdt.Key {
	if k := e.Ops[i].Key; k != (crdt.Key{}) {
		return k
	}
	return OpKey(e.Key, i)
}

// Commitment returns the keyed hash that represents the payload of the entry's i-th operation in the chain hash. It is
// the same before and after the payload is erased.
func Commitment(e *crdt.Entry, i int) crdt.Hash {
	if h := e.Ops[i].Erased; h != (crdt.Hash{}) {
		return h
	}
	key := opKey(e, i)
	return keyed(key[:], payload(&e.Ops[i]))
}

// erase returns a copy of the entry in which some operations' payloads are replaced by their commitments. The other
// operations get keys of their own, because the entry's key would yield the erased ones'.
func erase(e *crdt.Entry, indexes []int) *crdt.Entry {
	erased := *e
	erased.Ops = make([]crdt.Op, len(e.Ops))
	for k, op := range e.Ops {
		if slices.Contains(indexes, k) {
			op.Erased = Commitment(e, k)
			op.Elem, op.Value, op.Key = nil, nil, crdt.Key{}
		} else if op.Erased == (crdt.Hash{}) {
			op.Key = opKey(e, k)
		}
		erased.Ops[k] = op
	}
	erased.Key = crdt.Key{}
	return &erased
}

// EraseOps erases the payloads of some operations of an encoded entry, and returns the new encoding. The chain hash
// doesn't change. The caller must also drop the salt of the entry's span.
func EraseOps(entry []byte, indexes []int) ([]byte, error) {
	e, err := DecodeEntry(entry)
	if err != nil {
		return nil, err
	}
	for _, i := range indexes {
		if i < 0 || i >= len(e.Ops) {
			return nil, noSuchOp(i, len(e.Ops))
		}
	}
	if len(indexes) == 0 {
		return entry, nil
	}
	return EncodeEntry(erase(e, indexes))
}
