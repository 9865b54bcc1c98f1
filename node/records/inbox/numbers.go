package inbox

import (
	"cmp"
	"math"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// localEqual is the kind of the items that name numbers which several records have: two machines
// gave them, or a person typed them.
const localEqual = "equal-number"

// NoteNumbers updates the list of duplicated record numbers for a transaction's changes. It reads the index as it was
// before the transaction, because each lookup among uncommitted rows would sort them all.
func (in *Inbox) NoteNumbers(tx *store.Tx, changes []views.Change) error {
	changed := map[numberOf]*hands{}
	for _, t := range changes {
		c := cmp.Or(t.After.Collection, t.Before.Collection)
		if c == nil {
			continue
		}
		f := in.Numbered(c)
		if f == nil {
			continue
		}
		before, after := numberIn(t.Before, f), numberIn(t.After, f)
		if before == after {
			continue
		}
		handsOf(changed, c, before).left++
		handsOf(changed, c, after).came++
	}
	for name, h := range changed {
		if err := in.noteNumber(tx, name, h); err != nil {
			return err
		}
	}
	return nil
}

// numberOf identifies a record number within its collection, for finding duplicates.
type numberOf struct{ collection, number string }

// hands counts the records that lose and gain a number in a transaction.
type hands struct {
	c          *schema.Collection
	left, came int // how many lose it and how many gain it
}

func handsOf(all map[numberOf]*hands, c *schema.Collection, number string) *hands {
	name := numberOf{c.ID, number}
	if all[name] == nil {
		all[name] = &hands{c: c}
	}
	return all[name]
}

func numberIn(r *views.Record, f *schema.Field) string {
	if !r.Shown() {
		return ""
	}
	number, _ := r.Values[f.Name].(string)
	return number
}

func (in *Inbox) withNumber(tx *store.Tx, c *schema.Collection, number string, limit int) ([]crdt.RecordID, error) {
	if in.WithNumber == nil {
		return search.WithValue(tx, c, in.Numbered(c), number, limit)
	}
	return in.WithNumber(tx, c, in.Numbered(c), number, limit)
}

func (in *Inbox) noteNumber(tx *store.Tx, of numberOf, h *hands) error {
	if of.number == "" {
		return nil
	}
	had, err := in.withNumber(tx, h.c, of.number, 2+h.left)
	if err != nil {
		return err
	}
	name := of.collection + "/" + of.number
	if len(had)-h.left+h.came > 1 {
		return tx.PutLocal(localEqual, name, []byte{1})
	}
	noted, err := tx.Local(localEqual, name)
	if err != nil || noted == nil {
		return err
	}
	return tx.DeleteLocal(localEqual, name)
}

// equalNumbers calls f with each duplicated record number and the records that have it, up to limit records in all.
func (in *Inbox) equalNumbers(tx *store.Tx, limit int, f func(collection, number string, ids []crdt.RecordID) error) error {
	return tx.Locals(localEqual, func(name string, _ []byte) error {
		collection, number, _ := strings.Cut(name, "/")
		c, known := in.Pack.Collection(collection)
		if !known || in.Numbered(c) == nil || limit <= 0 {
			return nil
		}
		ids, err := in.withNumber(tx, c, number, limit)
		if err != nil {
			return err
		}
		limit -= len(ids)
		return f(c.ID, number, ids)
	})
}

// eachEqual calls f with the records of which another one has the same number.
func (in *Inbox) eachEqual(tx *store.Tx, after string, f visit) error {
	passed := after == ""
	err := in.equalNumbers(tx, math.MaxInt, func(collection, number string, ids []crdt.RecordID) error {
		for _, id := range ids {
			name := itemID(Number, collection, id.String())
			if !passed {
				passed = name == after
				continue
			}
			v, err := in.Show(tx, collection, id)
			if err != nil {
				return err
			}
			err = f(Item{
				ID: name, Collection: collection, Record: id, Officer: v.UpdatedBy, AtMS: v.CreatedMS, View: v, Number: number,
			}, name)
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil && !passed {
		return badCursor()
	}
	return err
}
