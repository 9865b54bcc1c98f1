package store

import (
	"crypto/subtle"
	"encoding/binary"
	"hash"
	"sync"

	"lukechampine.com/blake3"

	"github.com/vungxa/vungxa/node/storage/keyring"
)

// macSize is the size of every MAC and digest of a store, in bytes.
const macSize = 16

// Purposes of the keys that the store derives. Each is used for one thing.
const (
	purposeBadger = "badger 1"        // Badger's own encryption
	purposeValue  = "store value 1"   // the MAC at the end of each value
	purposeFile   = "store file 1"    // digests of Badger's files
	purposeHeads  = "store heads 1"   // frames of the heads file
	purposeTables = "store tables 1"  // the sealed tables file
	purposeRoot   = "store CURRENT 1" // the MAC of CURRENT
)

// digester makes keyed BLAKE3 digests for one purpose. Its hashers are kept: each
// is 3 KiB, and a page of records needs hundreds.
type digester struct {
	key  [keyring.KeySize]byte
	pool sync.Pool
}

func newDigester(keys keyring.Keys, purpose string) *digester {
	return &digester{key: keys.Derive(purpose)}
}

func (d *digester) hasher() *hasher {
	if h, ok := d.pool.Get().(*hasher); ok {
		h.Reset()
		return h
	}
	return &hasher{Hash: blake3.New(macSize, d.key[:])}
}

// hasher has buffers for the header and the sum, to avoid allocations: one list may check a hundred thousand rows.
type hasher struct {
	hash.Hash
	head [24]byte
	out  [macSize]byte
}

// sum is the digest of parts, one after the other. Callers see to it that no two
// different lists of parts give the same bytes.
func (d *digester) sum(parts ...[]byte) []byte {
	h := d.hasher()
	defer d.pool.Put(h)
	for _, p := range parts {
		h.Write(p) // a hash.Hash never fails
	}
	return h.Sum(nil)
}

func (d *digester) is(sum []byte, parts ...[]byte) bool {
	return subtle.ConstantTimeCompare(sum, d.sum(parts...)) == 1
}

// valueMACs computes and checks the MAC at the end of every value, over store id, format, key and value. It detects a
// value that was changed, moved to another key, or taken from another store.
type valueMACs struct {
	*digester
	id     [16]byte
	format uint32
}

// sum computes a value's MAC into h's buffer.
func (m valueMACs) sum(h *hasher, key, value []byte) []byte {
	head := append(h.head[:0], m.id[:]...)
	head = binary.BigEndian.AppendUint32(head, m.format)
	h.Write(binary.BigEndian.AppendUint32(head, uint32(len(key)))) // a hash.Hash never fails
	h.Write(key)
	h.Write(value)
	return h.Sum(h.out[:0])
}

// seal returns a value with its MAC appended, which is the form in which it is stored under key.
func (m valueMACs) seal(key, value []byte) []byte {
	h := m.hasher()
	defer m.pool.Put(h)
	out := make([]byte, 0, len(value)+macSize)
	return append(append(out, value...), m.sum(h, key, value)...)
}

// open verifies a stored value's MAC and returns the value without it. It fails unless the MAC is for this store and
// key.
func (m valueMACs) open(key, stored []byte) ([]byte, bool) {
	at := len(stored) - macSize
	if at < 0 {
		return nil, false
	}
	h := m.hasher()
	defer m.pool.Put(h)
	if subtle.ConstantTimeCompare(stored[at:], m.sum(h, key, stored[:at])) != 1 {
		return nil, false
	}
	return stored[:at:at], true
}
