package figures

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// PretendLongLog has the table stored after the next change.
func (f *Figures) PretendLongLog() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.logBytes = minLogBytes + 1
}

// AwaitKeeper waits until the table is no longer being stored in the background.
func (f *Figures) AwaitKeeper() { f.keeper.Wait() }

// CountReads returns a counter of the records that are read from now on.
func (f *Figures) CountReads() *int {
	n, read := new(int), f.of.Read
	f.of.Read = func(tx *store.Tx, r *crdt.Record) (views.Record, error) {
		*n++
		return read(tx, r)
	}
	return n
}
