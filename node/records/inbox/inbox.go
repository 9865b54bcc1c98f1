// Package inbox lists the things that need a person's attention. Each is an [Item] of some [Kind]. One table gives
// every kind a function that iterates over its items from a cursor, so that all kinds share the code for paging and
// counting.
//
// The inbox stores only which items were dismissed and which numbers are duplicated. Everything else is derived from
// the logs, the ledger's notes, the records and the index, so an item disappears by itself once it is resolved.
// Conflicts are counted here, but listed by the search index.
package inbox

import (
	"errors"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/delivery"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Inbox lists the items in one store that need a person's attention.
type Inbox struct {
	Store       *store.Store
	Pack        *schema.Pack
	Device      crdt.Device
	Incarnation func() crdt.Incarnation // under which this device writes now
	Decided     *checkpoints.Book
	Ticks       *delivery.Tracker
	// Show gives a record as a list shows it; node.NotFound if it isn't shown.
	Show func(tx *store.Tx, collection string, id crdt.RecordID) (*viewmodel.View, error)
	// Edits gives what was written in a record without knowing of its deletion.
	Edits func(*store.Tx, *crdt.Record) ([]crdt.Write, error)
	// Numbered gives the field with a collection's numbers; nil if it has none.
	Numbered func(*schema.Collection) *schema.Field
	// WithNumber, if set, finds the first records that have a number, also while the index is being rebuilt.
	WithNumber func(*store.Tx, *schema.Collection, *schema.Field, string, int) ([]crdt.RecordID, error)

	NowMS func() int64
	Write sync.Locker // shared by all writers of the store
	Tell  func()      // wakes whoever waits for a change
}

// Kind is why a person has to look at a record.
type Kind string

// The reasons for which an item can be in the inbox.
const (
	Edited  Kind = "edited"  // by someone who didn't know of its deletion: restore it, or delete it again
	Late    Kind = "late"    // written after it was deleted everywhere: it is not created again
	Number  Kind = "number"  // another record has its number: all but one are to get another
	Refused Kind = "refused" // a peer doesn't take the log in which it was written
	Hidden  Kind = "hidden"  // hidden by a revocation or a ruling of the province
	Aside   Kind = "aside"   // on the losing side of a forked log, and its device hasn't saved it again

	Overfull Kind = "overfull" // rival versions have made it too large: choose between them
)

// Item is one entry of the inbox: a record or save that needs a person's attention.
type Item struct {
	Kind       Kind
	ID         string // what Dismiss takes, if it can be dismissed
	Collection string
	Record     crdt.RecordID
	Officer    string // who wrote it; of several the newest
	Device     crdt.Device
	AtMS       int64              // as its device's clock claimed
	View       *viewmodel.View    // of Edited, Number and Overfull: what the record shows
	Wrote      []viewmodel.Said   // of the other kinds; empty if the entry is no longer held
	Deletion   viewmodel.Deletion // of Edited
	Number     string             // that another record has too

	// Of Refused, Hidden and Aside:
	Title string     // of the record, if it is shown
	Gone  bool       // the record isn't shown here
	Log   crdt.LogID // in which it was written
	Why   crdt.Why   // what hides it
}

// visit is given an item and the cursor that continues after it. errEnough ends the walk.
type visit func(item Item, cursor string) error

var errEnough = errors.New("enough")

// walk visits the items of a kind that come after a cursor.
func (in *Inbox) walk(kind Kind, stuck []Stuck, after string, f visit) error {
	each, ok := map[Kind]func(*store.Tx, string, visit) error{
		Edited:  in.eachMarked(search.Edited, in.editedItem),
		Late:    in.eachLate,
		Number:  in.eachEqual,
		Refused: func(tx *store.Tx, after string, f visit) error { return in.eachRefused(tx, stuck, after, f) },
		Hidden:  in.eachMarked(search.Hidden, in.hiddenRecord),
		Aside:   in.eachAside,

		Overfull: in.eachOverfull,
	}[kind]
	if !ok {
		return node.Errorf(node.NotFound, "Không có loại việc %q.", "nothing waits that is called %q", string(kind))
	}
	return in.Store.View(func(tx *store.Tx) error { return unlessEnough(each(tx, after, f)) })
}

func unlessEnough(err error) error {
	if errors.Is(err, errEnough) {
		return nil
	}
	return err
}

// Page returns up to limit items of a kind after a cursor, and the next cursor, which is empty at the end. Only the
// kind Refused uses stuck.
func (in *Inbox) Page(kind Kind, stuck []Stuck, cursor string, limit int) (items []Item, next string, err error) {
	err = in.walk(kind, stuck, cursor, func(item Item, at string) error {
		if len(items) == limit {
			next = cursor
			return errEnough
		}
		item.Kind = kind
		items, cursor = append(items, item), at
		return nil
	})
	return items, next, err
}

// Count counts the items of some kinds together, no further than limit. Only the kind Refused uses stuck.
func (in *Inbox) Count(stuck []Stuck, limit int, kinds ...Kind) (n int, err error) {
	for _, kind := range kinds {
		if err == nil && n < limit {
			err = in.walk(kind, stuck, "", func(Item, string) error { return countUp(&n, limit) })
		}
	}
	return n, err
}

func countUp(n *int, limit int) error {
	if *n++; *n >= limit {
		return errEnough
	}
	return nil
}

// Dismiss takes an item off this device's list. A late save stays in its log until that is
// compacted; a record comes back if more of it is refused, hidden or set aside.
func (in *Inbox) Dismiss(id string) error {
	in.Write.Lock()
	defer in.Write.Unlock()
	err := in.Store.Update(func(tx *store.Tx) error {
		if strings.HasPrefix(id, localRefused+".") {
			return tx.PutLocal(localRefused, id, []byte{0})
		}
		return dismissLate(tx, id)
	})
	if err == nil {
		in.Tell()
	}
	return err
}

// Waiting holds the number of inbox items of each kind, each capped at the requested limit.
type Waiting struct{ Conflicts, Edited, Late, Numbers int }

// Waiting counts the items of each kind up to limit. It uses index rows, so its cost doesn't depend on the store's
// size.
func (in *Inbox) Waiting(limit int) (w Waiting, err error) {
	err = in.Store.View(func(tx *store.Tx) error {
		for _, c := range in.Pack.Collections {
			for kind, n := range map[search.Mark]*int{search.Conflict: &w.Conflicts, search.Edited: &w.Edited} {
				err := tx.ScanRows(store.Scan{Prefix: kind.Rows(c.ID)}, func([]byte) (bool, error) {
					if *n < limit {
						*n++
					}
					return *n < limit, nil
				})
				if err != nil {
					return err
				}
			}
		}
		err := in.equalNumbers(tx, limit, func(_, _ string, ids []crdt.RecordID) error {
			w.Numbers += len(ids)
			return nil
		})
		if err != nil {
			return err
		}
		return unlessEnough(lates(tx, "", func(lateSave) error { return countUp(&w.Late, limit) }))
	})
	return w, err
}

// itemID returns the ID of an item about a stored record.
func itemID(kind Kind, collection, id string) string {
	return strings.Join([]string{string(kind), collection, id}, ".")
}

func badCursor() error {
	return node.Errorf(node.Invalid, "Dấu trang không đọc được.", "the cursor can't be read")
}
