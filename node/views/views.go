// Package views defines a view: data that is derived from the records and can be rebuilt from them at any time, such as
// the figures and the search index.
//
// The engine has a list of views, and notifies each of every change without knowing which view it is. A view is told
// only a record's values before and after the transaction.
//
//	save -> Write, inside the transaction -> commit -> Publish
//	the records were replaced -> Renew, which rebuilds the view
//
// A view must never determine a record's values, or hold anything that can't be recomputed. Read [View] first, and then
// package figures, which is the shorter implementation.
package views

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
)

// View is computed from the records. The engine calls all of it but State while nobody else
// writes the store.
type View interface {
	// Write keeps up what the store holds of the view, in the transaction that changes the
	// records; an error undoes that.
	Write(tx *store.Tx, changes []Change) error
	// Publish tells of changes that are stored. With them the store has come to a position.
	Publish(changes []Change, position uint64)
	// Renew begins to compute the view anew from the records as they are now.
	Renew()
	// State is how far the view is, as the transaction sees the store. It says no Store.
	State(tx *store.Tx) (State, error)
	// Close ends what is under way, and keeps what the next start can take up.
	Close() error
}

// Change is what a transaction makes of a record. Of one that it makes anew, or forgets, the
// Record before or after it may be the zero one.
type Change struct{ Before, After *Record }

// Record is what a record says, by the pack and the checkpoints held. Of a collection that the
// pack doesn't know it is the zero Record.
type Record struct {
	Collection  *schema.Collection
	Scope       crdt.Scope
	Ref         crdt.Ref
	ID          crdt.RecordID
	Existence   crdt.Existence
	DeletedMS   int64          // when it was deleted, as a device's clock claimed
	Values      map[string]any // by field name; missing values are not there
	Conflicts   []string       // fields in which a person has to settle something
	Provisional []string       // fields that show a step which isn't confirmed
	Flags       []schema.Flag
	Hides       bool // something stands in it that the province's word hides
}

// Shown says whether the record is there: neither deleted nor only heard of.
func (r *Record) Shown() bool { return r.Existence == crdt.Present }

// Source is what a view is computed from, and whom it tells.
type Source struct {
	Store  *store.Store
	Pack   *schema.Pack
	Scopes []crdt.Scope
	NowMS  func() int64
	// Read reads a record by the checkpoints held.
	Read func(*store.Tx, *crdt.Record) (Record, error)
	// Tell wakes whoever waits for a change: the view says more than before.
	Tell func()
}

// State says how far a view is.
type State struct {
	Name  string
	Ready bool   // false: it is being computed, and answers nothing, or only what is still true
	Done  uint64 // records read for it so far, while it isn't ready
	// Unread is how many records are damaged and so not in it.
	Unread uint64
	// Position is how many transactions that changed records are in it; Store, of
	// how many there are. A view that is ready is behind while they differ.
	Position, Store uint64
	Err             error // why it can't be computed
}

// Behind says whether the view does not show all that the store holds.
func (s State) Behind() bool { return !s.Ready || s.Position < s.Store }

const metaPosition = "position"

// Position is how many transactions have changed records of a store.
func Position(tx *store.Tx) (uint64, error) {
	b, err := tx.Meta(metaPosition)
	if err != nil || b == nil {
		return 0, err
	}
	var n uint64
	return n, wire.Unmarshal(b, 16, &n)
}

// Advance counts a transaction that changes records, and gives the position after it.
func Advance(tx *store.Tx) (uint64, error) {
	n, err := Position(tx)
	if err != nil {
		return 0, err
	}
	raw, err := wire.Marshal(n + 1)
	if err != nil {
		return 0, err
	}
	return n + 1, tx.PutMeta(metaPosition, raw)
}
