// Package search is the view that indexes records by word, value, sort order and due date. Lists and searches are read
// from it.
//
// Index rows are written in the same transaction as their record, so a list always includes what was saved. Each
// condition of a query is a key range of rows, called a band. The narrowest band determines how much of the others is
// read, and the sort index is scanned in order (search.go, band.go, ordered.go).
//
// The index is divided into parts, each with a digest of its definition in the pack. When the pack changes, a second
// generation of the index is built beside the current one. Meanwhile the current one keeps answering from the parts
// that both packs define alike (parts.go, build.go). A change of a province's registers is made in place (patch.go).
//
// Rows are stored on disk as rows.go encodes them, except that rows shared by many records are packed into bitmaps
// (packed.go). So are most empty cells of the sort index (empty.go).
package search

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Config holds an index's source, and the callbacks that it needs from the engine.
type Config struct {
	views.Source
	// Field reads one field of a record, which takes less than the whole.
	Field func(*store.Tx, *crdt.Record, *schema.Field) (any, error)
	// Ticked returns the sorted ids of a collection's records with a delivery status (Query.Tick). If most records have
	// that status, it returns the others instead and sets but.
	Ticked func(tx *store.Tx, collection string, tick node.Tick) (ids []crdt.RecordID, but bool, err error)
	// Hidden returns the records that a viewer may not see although their tags allow it. It may be nil.
	Hidden func(*store.Tx, *schema.Collection, *schema.Viewer) ([]crdt.RecordID, error)
	// Stopped returns the error that stopped the background work that calls Step, or nil.
	Stopped func() error
	// SharedKeysChange, unless nil, is called by a transaction that changes what [Index.SharedKeys] returns.
	SharedKeysChange func(collection string)
	// ByScope also keeps each scope's records in their usual order, for a node that has many scopes.
	ByScope bool
}

// Index is the [views.View] that finds and sorts records for lists and searches.
type Index struct {
	cfg   Config
	today *parts                      // what today's pack makes an index of
	rare  map[string][]*schema.Figure // by collection
	keys  map[string][]naturalkey.Key // by collection

	mu  sync.Mutex // guards old
	old *parts     // of the last index that was made of something else

	lastRead atomic.Pointer[partsRead]
	matching atomic.Uint32 // a generation that Plan has found to match the pack, which it then always does
}

// New returns a store's index for the current pack. Call Plan before anything else.
func New(cfg Config) (*Index, error) {
	today, err := partsOf(cfg.Pack, cfg.ByScope)
	if err != nil {
		return nil, fmt.Errorf("plan the search index: %w", err)
	}
	keys := map[string][]naturalkey.Key{}
	for _, c := range cfg.Pack.Collections {
		keys[c.ID] = naturalkey.Of(c)
	}
	return &Index{cfg: cfg, today: today, rare: rareFigures(cfg.Pack), keys: keys}, nil
}

// Definition returns bytes that change with the pack's fields, and with how they are merged and indexed.
func (x *Index) Definition() []byte { return x.today.bytes }

// Publish implements [views.View] and does nothing, because Write stores the index rows together with their records.
func (x *Index) Publish([]views.Change, uint64) {}

// Renew does nothing: reloaded records get their rows through Load.
func (x *Index) Renew() {}

// Close implements [views.View] and does nothing, because the index has no state to save.
func (x *Index) Close() error { return nil }

// State reports whether the index is complete for the current pack, and the progress of a build.
func (x *Index) State(tx *store.Tx) (views.State, error) {
	g, err := tx.Generations()
	if err != nil {
		return views.State{}, err
	}
	p, err := x.patching(tx, g)
	if err != nil {
		return views.State{}, err
	}
	at, err := views.Position(tx)
	ready := g.Build.Number == 0 && g.Index != 0 && p == nil
	return views.State{Name: "search", Ready: ready, Done: g.Build.Done, Position: at, Err: x.cfg.Stopped()}, err
}
