// Package keyring holds the keys that encrypt a node's data at rest.
//
// A store has one random data key, which never encrypts anything directly. Each purpose derives its own key with HKDF,
// so that no two purposes share a nonce space, and a leaked key exposes nothing of another purpose.
//
//	data key --HKDF(store id, purpose)--> "badger", "heads", "sealed: seal key", ...
//
// The data key is stored only in wrapped form, in the slots of a small file named keys (see FORMAT.md). Each slot wraps
// the same key under a different secret: an officer's password (through argon2id), a key file on a token, an
// environment variable, or a key stored in the slot itself, which protects only data that is copied without the key
// slots. Any one slot opens the store, and a damaged slot doesn't affect the others.
//
// Changing a secret only rewraps the data key, which takes milliseconds. Rotating the data key itself means
// re-encrypting the data, which package recovery does.
package keyring

import (
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
)

// KeySize is the size of a key, in bytes.
const KeySize = 32

// Keys are a store's id and its unwrapped data key. They are kept only in memory.
type Keys struct {
	StoreID [16]byte // random, the same for the store's whole life
	Data    [KeySize]byte
}

// ErrNoKey reports the use of uninitialized Keys.
var ErrNoKey = errors.New("the data key is all zero: keys were not read")

// Check returns ErrNoKey for the zero Keys, which must never encrypt anything.
func (k Keys) Check() error {
	if k.Data == [KeySize]byte{} {
		return ErrNoKey
	}
	return nil
}

// Derive returns the key of a purpose: HKDF-SHA256 (RFC 5869) of the data key, with
// the store id as salt and the purpose as info. Different purposes give independent
// keys. It panics on the zero value: a program that goes on with it would encrypt
// everything under a key that everyone knows.
func (k Keys) Derive(purpose string) [KeySize]byte {
	if err := k.Check(); err != nil {
		panic("keyring: " + err.Error())
	}
	b, err := hkdf.Key(sha256.New, k.Data[:], k.StoreID[:], purpose, KeySize)
	if err != nil {
		panic("keyring: " + err.Error()) // only for lengths that can't occur here
	}
	return [KeySize]byte(b)
}

// String returns a placeholder, so that keys never appear in logs.
func (Keys) String() string { return "keyring.Keys{...}" }

// GoString returns a placeholder, so that %#v never prints keys.
func (Keys) GoString() string { return "keyring.Keys{...}" }
