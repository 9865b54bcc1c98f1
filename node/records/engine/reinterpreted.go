package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A row that [Row.Reinterprets] says what an imported value means. It isn't anybody's work on that record, so it gives
// way to what an officer has done on another machine meanwhile.

// IsReinterpreted reports whether such rows alone have replaced the value with which a record's field was imported.
func (e *Engine) IsReinterpreted(c *schema.Collection, id crdt.RecordID, field string) (is bool, err error) {
	f, ok := c.Field(field)
	if !ok {
		return false, unknownField(field)
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(c.ID, id)
		if err != nil || r == nil {
			return err
		}
		x := e.reader(tx, r, e.authorities())
		isNews := func(w crdt.Write) bool { return len(w.Over) > 0 && !x.reinterprets(w) }
		writes := x.record.Cells[f.ID].Writes
		is = slices.ContainsFunc(writes, x.reinterprets) && !slices.ContainsFunc(writes, isNews)
		return x.err
	})
	return is, err
}

// reinterprets reports whether a write has replaced a value by such a row. Any other row is saved with its digest.
func (x *reader) reinterprets(w crdt.Write) bool {
	if !isImported(w) || len(w.Over) == 0 {
		return false
	}
	row := x.rowOf(w)
	return len(row) > 0 && row[0].Field != fieldSource
}

// preferTypedProcedure reads a dossier's procedure as an officer has typed it, whatever its name was said to mean.
func (x *reader) preferTypedProcedure(f *schema.Field, read crdt.Reading) crdt.Reading {
	isTyped := func(s crdt.Sibling) bool { return !isImported(s.Write) }
	if !read.Conflict || f.Name != x.collection.FilingFields().Code || !slices.ContainsFunc(read.Siblings, isTyped) {
		return read
	}
	read.Siblings = slices.DeleteFunc(slices.Clone(read.Siblings), func(s crdt.Sibling) bool {
		return x.reinterprets(s.Write)
	})
	if !slices.ContainsFunc(read.Siblings, func(s crdt.Sibling) bool { return !sameValue(s.Value, read.Shown()) }) {
		read.Conflict, read.Review = false, false
	}
	return read
}

// followsMeaning reports whether a machine has saved a meaning in a dossier by itself. That undoes no deletion.
func (x *reader) followsMeaning(w crdt.Write) bool {
	return w.Officer == CopyAuthor && isImported(w) && x.collection != nil && x.collection.OfficialField != ""
}
