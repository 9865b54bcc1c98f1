package inbox

import (
	"encoding/base64"
	"errors"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// lateSave groups one entry's late operations on one record.
type lateSave struct {
	entry string // what their names begin with
	item  ledger.Late
	names []string // of the operations' local items
	ops   []uint16 // their indexes in the entry
}

func (s lateSave) id() string {
	return base64.RawURLEncoding.EncodeToString([]byte(s.entry)) + "." + s.item.Record.String()
}

// lates calls f with the late saves after the one with that id, ordered by log, seq and index.
func lates(tx *store.Tx, after string, f func(lateSave) error) error {
	var of []lateSave // of one entry, by record
	from, _, _ := strings.Cut(after, ".")
	begin, err := base64.RawURLEncoding.DecodeString(from)
	if err != nil {
		return badCursor()
	}
	passed := after == ""
	tell := func() error {
		for _, s := range of {
			if !passed && s.entry <= string(begin) { // the one named may be gone since
				passed = s.id() == after
				continue
			}
			if err := f(s); err != nil {
				return err
			}
		}
		of = nil
		return nil
	}
	err = ledger.EachLate(tx, func(name string, item ledger.Late) error {
		entry := name[:max(0, strings.LastIndexByte(name, '/'))]
		if len(of) > 0 && of[0].entry != entry {
			if err := tell(); err != nil {
				return err
			}
		}
		of = joinLate(of, entry, name, item)
		return nil
	})
	if err != nil {
		return err
	}
	return tell()
}

func joinLate(of []lateSave, entry, name string, item ledger.Late) []lateSave {
	for i := range of {
		if of[i].item.Record == item.Record && of[i].item.Collection == item.Collection {
			of[i].names, of[i].ops = append(of[i].names, name), append(of[i].ops, item.Index)
			return of
		}
	}
	return append(of, lateSave{entry, item, []string{name}, []uint16{item.Index}})
}

// eachLate visits the saves to records that had already been deleted everywhere. Such a save is kept, but doesn't
// recreate the record.
func (in *Inbox) eachLate(tx *store.Tx, after string, f visit) error {
	return lates(tx, after, func(s lateSave) error {
		item, err := in.lateSave(tx, s)
		if err != nil {
			return err
		}
		return f(item, item.ID)
	})
}

func (in *Inbox) lateSave(tx *store.Tx, s lateSave) (Item, error) {
	out := Item{ID: s.id(), Collection: s.item.Collection, Record: s.item.Record}
	at, err := wire.DecodePositions(s.item.Entry)
	if err != nil || len(at) != 1 {
		return out, errors.Join(errors.New("a late operation: its entry's place"), err)
	}
	l, err := tx.Log(at[0].Log)
	if err != nil {
		return out, err
	}
	entry, err := ledger.Read(tx, l, at[0].Seq)
	if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
		return out, nil
	}
	if err != nil {
		return out, err
	}
	out.Officer, out.Device, out.AtMS = entry.Officer, entry.Log.Device, savetime.OfEntry(entry).MS
	c, known := in.Pack.Collection(s.item.Collection)
	for _, i := range s.ops {
		if int(i) >= len(entry.Ops) {
			continue
		}
		if op := &entry.Ops[i]; known && op.Field != crdt.FieldExistence {
			out.Wrote = append(out.Wrote, viewmodel.SaidBy(c, op))
		}
	}
	return out, nil
}

// dismissLate marks the operations of a late save as seen.
func dismissLate(tx *store.Tx, id string) error {
	var names []string
	err := unlessEnough(lates(tx, "", func(s lateSave) error {
		if s.id() != id {
			return nil
		}
		names = s.names
		return errEnough
	}))
	if err == nil && names == nil {
		return node.Errorf(node.NotFound, "Việc này không còn trong danh sách.", "this is no longer on the list")
	}
	for _, name := range names {
		if err == nil {
			err = ledger.DismissLate(tx, name)
		}
	}
	return err
}
