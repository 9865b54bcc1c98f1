package testkit

import (
	"errors"

	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// DropEntries removes a log's oldest n entries and their history rows, so that the log begins at a floor. What they
// wrote stays in the records.
func DropEntries(tx *store.Tx, l *store.Log, n uint64) error {
	for range n {
		seq := l.Dropped.Seq + 1
		entry, err := ledger.Read(tx, *l, seq)
		if err != nil {
			return err
		}
		for _, name := range ledger.RecordsOf(entry) {
			if err := tx.DeleteHistory(name.ID, *l, seq); err != nil {
				return err
			}
		}
		hash, err := tx.HashAt(*l, seq)
		if err != nil {
			return err
		}
		l.Dropped.Seq, l.Dropped.Hash = seq, hash
		if err := errors.Join(tx.Skip(l, l.Head), tx.Sweep(*l, seq)); err != nil {
			return err
		}
	}
	return nil
}
