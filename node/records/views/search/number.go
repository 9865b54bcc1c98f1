package search

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// WithNumber returns the first records whose sortable text field may equal a number in any letter
// case. The caller compares: the index knows only the beginning of a long text. Like [WithValue], it misses
// records while the index is being rebuilt.
func WithNumber(tx *store.Tx, c *schema.Collection, f *schema.Field, number string, limit int) (ids []crdt.RecordID, err error) {
	key := collation.WithoutCase(f.SortKey(number))
	err = tx.ScanRows(store.Scan{Prefix: store.Row(c.ID, []byte{indexSort}, fieldBytes(f), key)}, func(row []byte) (bool, error) {
		id, err := store.IDOf(row)
		ids = append(ids, id)
		return err == nil && len(ids) < limit, err
	})
	return ids, err
}
