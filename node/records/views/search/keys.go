package search

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Natural keys are items and not rows, because a save must read them, and a scan among uncommitted rows sorts them all.
// A term is the collection, indexKey and a hash of the scope and the key's value. A holder is a record's id and origin.
const (
	indexKey = 'K'

	itemKey    = "key/"    // term -> its holders
	itemShared = "shared/" // the same, but only while the holders have several origins

	originBytes = 4
	holderBytes = idBytes + originBytes
	maxHolders  = 16 // A value that more records share identifies nothing, so the others are left out.
)

// keysForm is everything that decides which keys a collection's records have.
func keysForm(c *schema.Collection, keys []naturalkey.Key) []any {
	form := []any{naturalkey.Version, fold.Version, wordsVersion, keys, views.Dates(c)}
	for _, key := range keys {
		form = append(form, views.Fields(c, key.Fields...))
	}
	return form
}

// keysOf returns the term and the holder of each natural key that a record has. The origin is the machine that created
// the record, and all imported records have the same. Under a strict key, each record is an origin of its own.
func (x *Index) keysOf(r *views.Record, except ...naturalkey.Kind) (all [][]byte) {
	if !r.Shown() {
		return nil
	}
	for i, key := range x.keys[r.Collection.ID] {
		if slices.Contains(except, key.Kind) {
			continue
		}
		origin := r.Ref.Dot.Log.Device[:]
		if key.Strict() {
			origin = r.ID[:]
		} else if key.Kind == naturalkey.Listed && !r.Ref.ByKey() { // Two receptions are no pair under this key.
			origin = bytes.Repeat([]byte{0xff}, originBytes)
		}
		for _, term := range key.Terms(r.Collection, r.Values) {
			sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %s", r.Scope, i, term))
			all = append(all, store.Row(r.Collection.ID, []byte{indexKey}, sum[:8], r.ID[:], origin[:originBytes]))
		}
	}
	return all
}

func splitKey(key []byte) (term string, holder []byte) {
	return string(key[:len(key)-holderBytes]), key[len(key)-holderBytes:]
}

func readHolders(tx *store.Tx, term string) ([][]byte, error) {
	stored, err := tx.IndexItem(itemKey + term)
	return slices.Collect(slices.Chunk(stored, holderBytes)), err
}

func sameOrigin(a, b []byte) bool { return bytes.Equal(a[idBytes:], b[idBytes:]) }

func isShared(holders [][]byte) bool {
	return slices.ContainsFunc(holders, func(h []byte) bool { return !sameOrigin(h, holders[0]) })
}

func without(all, others [][]byte) [][]byte {
	return slices.DeleteFunc(slices.Clone(all), func(a []byte) bool {
		return slices.ContainsFunc(others, func(b []byte) bool { return bytes.Equal(a, b) })
	})
}

// putKeys stores the change of a record's natural keys.
func (x *Index) putKeys(tx *store.Tx, collection string, before, after [][]byte) error {
	lost := without(before, after)
	for i, key := range slices.Concat(lost, without(after, before)) {
		term, holder := splitKey(key)
		old, err := readHolders(tx, term)
		if err != nil {
			return err
		}
		holders := without(old, [][]byte{holder})
		if i >= len(lost) && len(holders) < maxHolders {
			holders = append(holders, holder)
		}
		value := slices.Concat(holders...)
		if x.cfg.SharedKeysChange != nil && (isShared(holders) || isShared(old)) {
			x.cfg.SharedKeysChange(collection)
		}
		if isShared(holders) {
			err = tx.PutIndexItem(itemShared+term, value)
		} else if isShared(old) {
			err = tx.PutIndexItem(itemShared+term, nil)
		}
		if err == nil {
			err = tx.PutIndexItem(itemKey+term, value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// SharedKeys returns the pairs of records of different origins that may share a natural key. A pair may be repeated.
func (x *Index) SharedKeys(tx *store.Tx, c *schema.Collection) (pairs [][2]crdt.RecordID, err error) {
	prefix := store.Row(c.ID, []byte{indexKey})
	s, err := x.search(tx, c)
	if err != nil || x.keys[c.ID] == nil {
		return nil, err
	}
	if err := s.current(prefix); err != nil {
		return nil, err
	}
	err = tx.IndexItems(itemShared+string(prefix), func(_, stored []byte) error {
		holders := slices.SortedFunc(slices.Chunk(stored, holderBytes), bytes.Compare)
		for i, a := range holders {
			for _, b := range holders[i+1:] {
				if !sameOrigin(a, b) {
					pairs = append(pairs, [2]crdt.RecordID{crdt.RecordID(a), crdt.RecordID(b)})
				}
			}
		}
		return nil
	})
	return pairs, err
}

// KeyHolders returns the records of other origins that have a natural key which a change would give to its record. It
// finds none while the keys are being indexed. It leaves out the key that ties a reception to the portal's list,
// because no save warns the officer of such a copy.
func (x *Index) KeyHolders(tx *store.Tx, change views.Change) (ids []crdt.RecordID, err error) {
	gained := without(x.keysOf(change.After, naturalkey.Listed), x.keysOf(change.Before, naturalkey.Listed))
	if len(gained) == 0 {
		return nil, nil
	}
	s, err := x.search(tx, change.After.Collection)
	if err != nil || !s.has(s.band(indexKey)) {
		return nil, err
	}
	for _, key := range gained {
		term, own := splitKey(key)
		holders, err := readHolders(tx, term)
		if err != nil {
			return nil, err
		}
		for _, holder := range holders {
			if !sameOrigin(holder, own) {
				ids = append(ids, crdt.RecordID(holder))
			}
		}
	}
	return ids, nil
}
