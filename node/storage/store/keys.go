package store

import (
	"encoding/binary"
	"strings"

	"github.com/vungxa/vungxa/crdt"
)

// The first byte of a key identifies the kind of item.
const (
	keyMeta    = 'm' // m name                            -> bytes
	keyLogName = 'l' // l scope 0 class device incarnation -> number
	keyLog     = 'n' // n number                          -> Log
	keyEntry   = 'e' // e number seq                      -> canonical entry
	keySeal    = 's' // s number seq                      -> seal
	keyRecord  = 'r' // r generation collection 0 id      -> record
	keyIndex   = 'x' // x generation collection 0 row...  -> nothing; x generation 0 name -> an item of the index
	keyLocal   = 'p' // p kind 0 name                     -> bytes of this device alone
)

func metaKey(name string) []byte { return append([]byte{keyMeta}, name...) }

// Meta returns the store's metadata value with a name, or nil if there is none.
func (t *Tx) Meta(name string) ([]byte, error) { return t.Get(metaKey(name)) }

// PutMeta writes a named metadata value.
func (t *Tx) PutMeta(name string, value []byte) error { return t.Put(metaKey(name), value) }

func localKey(kind, name string) []byte {
	k := append([]byte{keyLocal}, kind...)
	return append(append(k, 0), name...)
}

// LocalOf splits the key of a local item, as Export gives it, into kind and name. It
// returns false for other items.
func LocalOf(key []byte) (kind, name string, ok bool) {
	if len(key) == 0 || key[0] != keyLocal {
		return "", "", false
	}
	return strings.Cut(string(key[1:]), "\x00")
}

// Local returns an item that is stored only on this device, outside the logs, or nil if there is none. Examples are
// officers, receipts and the time of a device's last contact.
func (t *Tx) Local(kind, name string) ([]byte, error) { return t.Get(localKey(kind, name)) }

// PutLocal stores an item that stays on this device; see Local. Its kind belongs in the table in locals.go.
func (t *Tx) PutLocal(kind, name string, value []byte) error {
	return t.Put(localKey(kind, name), value)
}

// Locals calls f with every item of a kind that is stored only on this device, in the order of their names.
func (t *Tx) Locals(kind string, f func(name string, value []byte) error) error {
	prefix := localKey(kind, "")
	return t.Scan(Scan{Prefix: prefix, Values: true}, func(k, v []byte) (bool, error) {
		return true, f(string(k[len(prefix):]), v)
	})
}

// LocalNames returns at most limit names of the local items of a kind, beginning after the given one. It lets a caller
// go through many items without keeping a transaction open.
func (s *Store) LocalNames(kind, after string, limit int) (names []string, err error) {
	prefix := localKey(kind, "")
	err = s.View(func(tx *Tx) error {
		return tx.Scan(Scan{Prefix: prefix, After: localKey(kind, after)}, func(key, _ []byte) (bool, error) {
			names = append(names, string(key[len(prefix):]))
			return len(names) < limit, nil
		})
	})
	return names, err
}

// ScanLocals is like Locals, but can go backward, and stops when f returns false.
func (t *Tx) ScanLocals(kind string, reverse bool, f func(name string, value []byte) (bool, error)) error {
	prefix := localKey(kind, "")
	return t.Scan(Scan{Prefix: prefix, Reverse: reverse, Values: true}, func(k, v []byte) (bool, error) {
		return f(string(k[len(prefix):]), v)
	})
}

// LocalsAfter is like Locals, but begins after a name, and stops when f returns false.
func (t *Tx) LocalsAfter(kind, after string, f func(name string, value []byte) (bool, error)) error {
	prefix := localKey(kind, "")
	return t.Scan(Scan{Prefix: prefix, After: localKey(kind, after), Values: true}, func(k, v []byte) (bool, error) {
		return f(string(k[len(prefix):]), v)
	})
}

func logNameKey(l crdt.LogID) []byte {
	k := append([]byte{keyLogName}, l.Scope...)
	k = append(k, 0, byte(l.Class))
	k = append(k, l.Device[:]...)
	return append(k, l.Incarnation[:]...)
}

// The lengths of the keys that numberKey and seqKey make.
const (
	numberKeySize = 5
	seqKeySize    = 13
)

// numberOf returns the number in a key that numberKey or seqKey has made.
func numberOf(key []byte) uint32 {
	if len(key) < numberKeySize {
		return 0
	}
	return binary.BigEndian.Uint32(key[1:])
}

func numberKey(kind byte, number uint32) []byte {
	return binary.BigEndian.AppendUint32([]byte{kind}, number)
}

func seqKey(kind byte, number uint32, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(numberKey(kind, number), seq)
}
