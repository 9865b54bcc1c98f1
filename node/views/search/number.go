package search

import (
	"bytes"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
)

// WithNumber returns the first records whose sortable text field may equal a number in any letter
// case. The caller compares: the index knows only the beginning of a long text.
func WithNumber(tx *store.Tx, c *schema.Collection, f *schema.Field, number string, limit int) (ids []crdt.RecordID, err error) {
	key := f.SortKey(number)
	if last := bytes.LastIndex(key, []byte{0, 0}); last >= 0 {
		key = key[:last+2] // the last level of a collation key is the case
	}
	err = tx.ScanRows(store.Scan{Prefix: store.Row(c.ID, []byte{indexSort}, fieldBytes(f), key)}, func(row []byte) (bool, error) {
		id, err := store.IDOf(row)
		ids = append(ids, id)
		return err == nil && len(ids) < limit, err
	})
	return ids, err
}
