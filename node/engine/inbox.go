package engine

import (
	"context"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views/search"
)

// InboxKind is why a person has to look at a record. What is refused (refused.go) and
// conflicts, which Search finds, wait beside these.
type InboxKind string

// The kinds.
const (
	InboxEdited InboxKind = "edited" // edited by someone who didn't know of its deletion: restore it, or delete it again
	InboxLate   InboxKind = "late"   // written after it was deleted everywhere: it is not created again
	InboxNumber InboxKind = "number" // another record has its number: all but one are to get another
)

// InboxItem is something that waits for a person.
type InboxItem struct {
	Kind       InboxKind
	ID         string // names it; what Dismiss takes, where it can be taken off the list
	Collection string
	Record     crdt.RecordID
	Officer    string // who wrote it; of several the newest
	Device     crdt.Device
	AtMS       int64    // as its device's clock claimed
	View       *View    // what the record shows; nil of what is late or refused
	Deletion   Deletion // of an edited one
	Number     string   // that another record has too
	Wrote      []Said   // of what is late or refused; empty where its entry is no longer held
}

// inboxID names what waits of a record that is here.
func inboxID(kind InboxKind, collection, id string) string {
	return strings.Join([]string{string(kind), collection, id}, ".")
}

// Inbox is a part of what waits of a kind, from cursor on, and the cursor of what follows, which
// is the ID of the last item told; empty at the end.
func (e *Engine) Inbox(_ context.Context, kind InboxKind, cursor string, limit int) (items []InboxItem, next string, err error) {
	each, ok := map[InboxKind]func(tx *store.Tx, after string, f func(InboxItem) (more bool, err error)) error{
		InboxEdited: e.eachEdited, InboxLate: e.eachLate, InboxNumber: e.eachEqual,
	}[kind]
	if !ok {
		return nil, "", node.Errorf(node.NotFound, "Không có loại việc %q.", "nothing waits that is called %q", string(kind))
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		return each(tx, cursor, func(item InboxItem) (bool, error) {
			if len(items) == limit {
				next = items[limit-1].ID
				return false, nil
			}
			items = append(items, item)
			return true, nil
		})
	})
	return items, next, err
}

func badCursor() error {
	return node.Errorf(node.Invalid, "Dấu trang không đọc được.", "the cursor can't be read")
}

// Waiting is how much waits for a person, each kind counted no further than it was
// asked for.
type Waiting struct{ Conflicts, Edited, Late, Numbers int }

// Waiting counts what waits, from index rows: it costs at most limit of each kind,
// whatever is stored.
func (e *Engine) Waiting(limit int) (w Waiting, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		for _, c := range e.cfg.Pack.Collections {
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
		err := e.equalNumbers(tx, limit, func(_, _ string, ids []crdt.RecordID) error {
			w.Numbers += len(ids)
			return nil
		})
		if err != nil {
			return err
		}
		return e.lates(tx, "", func(lateSave) (bool, error) {
			w.Late++
			return w.Late < limit, nil
		})
	})
	return w, err
}

// eachEdited calls f with the records that were edited after their deletion.
func (e *Engine) eachEdited(tx *store.Tx, after string, f func(InboxItem) (bool, error)) error {
	for _, c := range e.cfg.Pack.Collections {
		scan := store.Scan{Prefix: search.Edited.Rows(c.ID)}
		if after != "" {
			id, told := strings.CutPrefix(after, inboxID(InboxEdited, c.ID, ""))
			if !told {
				continue // told before
			}
			last, err := crdt.ParseRecordID(id)
			if err != nil {
				return badCursor()
			}
			scan.After, after = append(scan.Prefix, last[:]...), ""
		}
		more := true
		err := tx.ScanRows(scan, func(row []byte) (bool, error) {
			id, err := store.IDOf(row)
			if err != nil {
				return false, err
			}
			item, err := e.editedItem(tx, c.ID, id)
			if err != nil {
				return false, err
			}
			more, err = f(item)
			return more, err
		})
		if err != nil || !more {
			return err
		}
	}
	return nil
}

func (e *Engine) editedItem(tx *store.Tx, collection string, id crdt.RecordID) (item InboxItem, err error) {
	item = InboxItem{Kind: InboxEdited, ID: inboxID(InboxEdited, collection, id.String()), Collection: collection, Record: id}
	if item.View, err = e.listed(tx, collection, id); err != nil || item.View.Damaged {
		return item, err
	}
	r, err := tx.Record(collection, id)
	if err != nil {
		return item, err
	}
	item.Deletion = deletionOf(r)
	x := e.reader(tx, r, e.authorities())
	_, after := x.existence()
	for _, w := range after {
		if ms := w.Stamp.Millis(); ms >= item.AtMS {
			item.Officer, item.Device, item.AtMS = w.Officer, w.Dot.Log.Device, ms
		}
	}
	return item, x.err
}

// Dismiss takes a Save that came too late off the list of this device; its entry
// stays until it is compacted. node.NotFound if it isn't there. So it takes off what is
// refused.
func (e *Engine) Dismiss(id string) error {
	if strings.HasPrefix(id, localRefused+".") {
		return e.dismissRefused(id)
	}
	e.write.Lock()
	defer e.write.Unlock()
	found := false
	err := e.cfg.Store.Update(func(tx *store.Tx) error {
		var done lateSave
		err := e.lates(tx, "", func(s lateSave) (bool, error) {
			if s.id() == id {
				done, found = s, true
			}
			return !found, nil
		})
		for _, name := range done.names {
			if err == nil {
				err = ledger.DismissLate(tx, name)
			}
		}
		return err
	})
	if err == nil && !found {
		return node.Errorf(node.NotFound, "Việc này không còn trong danh sách.", "this is no longer on the list")
	}
	if err == nil {
		e.announce()
	}
	return err
}
