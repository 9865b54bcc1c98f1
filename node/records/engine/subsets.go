package engine

import (
	"bytes"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Candidates returns the sorted ids of at least the records in some subsets, and reads none of them. If the search
// index can't list a subset, it returns all that the collection stores.
func (e *Engine) Candidates(c *schema.Collection, subsets ...subset.Subset) (ids []crdt.RecordID, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) (err error) {
		var known bool
		if ids, known, err = e.search.Union(tx, c, subsets); known {
			return err
		}
		return tx.Places(store.Row(c.ID), func(place []byte) (bool, error) {
			if !bytes.HasPrefix(place, store.Row(c.ID)) {
				return false, nil
			}
			id, err := store.IDOf(place)
			ids = append(ids, id)
			return true, err
		})
	})
	return ids, err
}

// EachCandidate is [Engine.EachRecord] for the [Engine.Candidates] of some subsets of a register.
func (e *Engine) EachCandidate(
	c *schema.Collection, subsets []subset.Subset, f func(id crdt.RecordID, madeMS int64, values map[string]any) error,
) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return e.eachStored(tx, c, subsets, func(r *crdt.Record) error {
			read, err := e.read(tx, r)
			if err != nil || !read.Shown() || e.isForged(r) {
				return err
			}
			return f(r.Ref.ID(), madeMS(r), read.Values)
		})
	})
}

// EachPlacedCandidate is [Engine.EachPlaced] for the [Engine.Candidates] of some subsets of a collection.
func (e *Engine) EachPlacedCandidate(collection string, subsets []subset.Subset, f func(Placed) error) error {
	c, known := e.cfg.Pack.Collection(collection)
	if !known {
		return e.EachPlaced(collection, f)
	}
	return e.cfg.Store.View(func(tx *store.Tx) error { return e.eachStored(tx, c, subsets, e.asPlaced(tx, f)) })
}

func (e *Engine) eachStored(
	tx *store.Tx, c *schema.Collection, subsets []subset.Subset, f func(*crdt.Record) error,
) error {
	ids, known, err := e.search.Union(tx, c, subsets)
	if err != nil {
		return err
	}
	if !known {
		return tx.Records(c.ID, f)
	}
	return eachOf(tx, c, ids, f)
}

// eachOf calls f with those of some records that are stored.
func eachOf(tx *store.Tx, c *schema.Collection, ids []crdt.RecordID, f func(*crdt.Record) error) error {
	for _, id := range ids {
		r, err := tx.Record(c.ID, id)
		if err == nil && r != nil {
			err = f(r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
