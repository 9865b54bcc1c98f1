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
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// View is data derived from the records, which the engine keeps up to date. The engine calls every method but State
// while no one else writes the store.
type View interface {
	// Write updates the view's stored data, in the transaction that changes the records. An error aborts the
	// transaction.
	Write(tx *store.Tx, changes []Change) error
	// Publish announces committed changes, and the store's position after them.
	Publish(changes []Change, position uint64)
	// Renew starts recomputing the view from the current records.
	Renew()
	// State returns the view's progress as the transaction sees it. It leaves State.Store unset.
	State(tx *store.Tx) (State, error)
	// Close stops background work, and stores what the next start can resume from.
	Close() error
}

// Change is a record before and after a transaction. For a record that is created or removed, one of the two may be the
// zero Record.
type Change struct{ Before, After *Record }

// Record is a record's values as interpreted by the pack and the checkpoints. It is the zero Record for a collection
// that the pack doesn't know.
type Record struct {
	Collection  *schema.Collection
	Scope       crdt.Scope
	Ref         crdt.Ref
	ID          crdt.RecordID
	Existence   crdt.Existence
	DeletedMS   int64          // the time in its deletion's stamp, which orders deletions and dates nothing
	Values      map[string]any // by field name; missing values are not there
	Conflicts   []string       // fields in which a person has to settle something
	Erased      []string       // fields whose shown value was erased
	Provisional []string       // fields that show a step which isn't confirmed
	Disputed    bool           // it is restricted only by a concurrent value that isn't shown
	Flags       []schema.Flag  // warnings from the pack's checks
	Hides       bool           // it has a write that a checkpoint hides

	Disputes []conflicts.Dispute // without their sides
	Paid     feebook.Money       // what was paid and refunded, as the cash counts it; even a deleted record may have some

	AmendedMS []int64    // when its fee's entries count and were saved, if it has more than a plain payment
	Written   []crdt.Pos // how far each log has written it, if it ever had a date in a book
	BookYear  int        // of that date; 0 if it was changed, so that the record may have been in any year's book

	Claims []claims.Claim // the numbers that no other record should have; a deleted record keeps them
}

// Shown reports whether the record exists: its creation has arrived, and it isn't deleted.
func (r *Record) Shown() bool { return r.Existence == crdt.Present }

// Source gives a view access to the records, and a way to announce its own changes.
type Source struct {
	Store  *store.Store
	Pack   *schema.Pack
	Scopes []crdt.Scope
	NowMS  func() int64
	// Read reads a record by the checkpoints held.
	Read func(*store.Tx, *crdt.Record) (Record, error)
	// Derived calls f with the records that may be restricted only because they came from a given one.
	Derived func(
		tx *store.Tx, collection string, id crdt.RecordID, f func(*schema.Collection, crdt.RecordID) error,
	) error
	// Tell wakes those who wait for a change, when the view has new results.
	Tell func()
}

// State is a view's readiness and progress.
type State struct {
	Name  string
	Ready bool   // false: it is being computed, and answers nothing, or only what is still true
	Done  uint64 // records read for it so far, while it isn't ready
	// Unread is how many records are damaged and so not in it.
	Unread uint64
	// Position is how many record-changing transactions the view includes, and Store how many there are. A ready view
	// is behind while they differ.
	Position, Store uint64
	Err             error // why it can't be computed
}

// Behind reports whether the view lacks some of the store's changes.
func (s State) Behind() bool { return !s.Ready || s.Position < s.Store }

const metaPosition = "position"

// Position returns how many transactions have changed the store's records.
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
