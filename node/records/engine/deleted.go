package engine

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Deleted is a deleted record that is still stored. It can be restored unless the deletion lies below a floor.
type Deleted struct {
	View // its last values; CreatedMS is 0, because the deletion replaced the creation
	Deletion
}

// DeletedPage is one page of a collection's deleted records.
type DeletedPage struct {
	Items []Deleted
	Total int
	Next  string // cursor of the page after; empty at the end
}

// Deleted returns a page of a collection's deleted records, newest deletion first. Its cost depends on their number,
// not on that of all records.
func (e *Engine) Deleted(_ context.Context, collection, cursor string, limit int) (page DeletedPage, err error) {
	c, ok := e.cfg.Pack.Collection(collection)
	if !ok {
		return page, notFound()
	}
	if limit < 1 || limit > MaxPage {
		return page, node.Errorf(node.Invalid, "Một trang có từ 1 đến %d hồ sơ.", "a page holds 1 to %d records", MaxPage)
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		found, err := e.search.Deleted(tx, c, cursor, limit)
		page.Total, page.Next = found.Total, found.Next
		for _, hit := range found.Hits {
			if err != nil {
				break
			}
			var d *Deleted
			if d, err = e.deleted(tx, c, hit.ID); node.CodeOf(err) == node.Damaged {
				d, err = &Deleted{View: View{ID: hit.ID, Collection: c.ID, Damaged: true, Values: map[string]any{}}}, nil
			}
			if err == nil {
				page.Items = append(page.Items, *d)
			}
		}
		return err
	})
	return page, err
}

// DeletedRecord returns the last values of a deleted record, including one that was edited after its deletion. For any
// other record the error is node.NotFound.
func (e *Engine) DeletedRecord(_ context.Context, collection string, id crdt.RecordID) (d *Deleted, err error) {
	c, ok := e.cfg.Pack.Collection(collection)
	if !ok {
		return nil, notFound()
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		d, err = e.deleted(tx, c, id)
		return err
	})
	return d, err
}

func (e *Engine) deleted(tx *store.Tx, c *schema.Collection, id crdt.RecordID) (*Deleted, error) {
	r, err := tx.Record(c.ID, id)
	if err != nil {
		return nil, err
	}
	if r == nil {
		return nil, notFound()
	}
	x := e.reader(tx, r, e.authorities())
	is, _ := x.existence()
	if is != crdt.Deleted && is != crdt.EditedAfter {
		return nil, cmp.Or(x.err, notFound())
	}
	seen, err := e.version(r)
	if err != nil {
		return nil, err
	}
	d := &Deleted{
		View:     View{ID: id, Collection: c.ID, Version: seen, Values: map[string]any{}, Edited: is == crdt.EditedAfter, Tick: e.recordTick(r)},
		Deletion: viewmodel.DeletionOf(r),
	}
	d.Paid = x.paid(&reading{Collection: c, Existence: is})
	x.readDeleted(&d.View, c)
	x.readSafely(c, d.Values)
	d.Locked = x.reveal(c, d.Values)
	e.setDates(&d.View, r)
	d.CreatedMS, d.CreatedUncertain = 0, false
	return d, x.err
}

// editsAfterDeletion returns the writes to a record that were made without knowing of its deletion.
func (e *Engine) editsAfterDeletion(tx *store.Tx, r *crdt.Record) ([]crdt.Write, error) {
	x := e.reader(tx, r, e.authorities())
	_, after := x.existence()
	return after, x.err
}
