package engine

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// SharedKeys returns the pairs of records that may be one thing saved twice, the lower ID first. It reads only the
// search index, and fails with node.Unavailable while that is being built.
func (e *Engine) SharedKeys(c *schema.Collection) (pairs [][2]crdt.RecordID, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		pairs, err = e.search.SharedKeys(tx, c)
		return err
	})
	return pairs, err
}

// findKnownPairs collects the records on this machine whose natural key a change gives to its own record too.
func (w *writer) findKnownPairs(c *schema.Collection, t *touched, changed map[string]any) error {
	if w.knownPairs == nil {
		return nil
	}
	after := views.Record{
		Collection: c, Scope: t.record.Scope, Ref: t.record.Ref, ID: t.record.Ref.ID(), Existence: crdt.Present,
		Values: t.valuesWith(changed),
	}
	holders, err := w.engine.search.KeyHolders(w.tx, views.Change{Before: &t.before, After: &after})
	for _, id := range holders {
		w.knownPairs[naturalkey.PairKey(id, after.ID)] = true
	}
	return err
}

// changesWithKnownPairs is like changes, and also notes that the records differ from those with the same natural key
// that this machine has. An entry doesn't say what its author knew, so they would look like two saves made apart.
func (w *writer) changesWithKnownPairs(all []Change) ([]crdt.RecordID, error) {
	if _, ok := w.engine.cfg.Pack.Collection(naturalkey.Decisions); ok {
		w.knownPairs = map[string]bool{}
	}
	ids, err := w.changes(all)
	for _, pair := range slices.Sorted(maps.Keys(w.knownPairs)) {
		decided := slices.ContainsFunc(all, func(c Change) bool { return c.Key == pair })
		if err == nil && !decided && w.entry.Records() < crdt.MaxRecords {
			values := map[string]any{naturalkey.FieldDecision: naturalkey.Different}
			_, err = w.change(Change{Collection: naturalkey.Decisions, Key: pair, Values: values})
		}
	}
	return ids, err
}
