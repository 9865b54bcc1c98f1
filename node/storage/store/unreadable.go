package store

import "github.com/dgraph-io/badger/v4"

// tableWatch is a log for Badger that also learns which tables it can't read. Badger takes an unreadable block for the
// end of its table, and returns no error. With the patch in tools/patches it calls UnreadableTable first, so whoever
// has read from Badger must check afterwards that the keys are still trusted.
type tableWatch struct {
	badger.Logger
	unreadable func(tableMark)
}

// UnreadableTable is called by the goroutine whose read has failed, which may hold any lock but Store.state.
func (w tableWatch) UnreadableTable(id uint64, first, last []byte) {
	w.unreadable(tableMark{ID: id, First: first, Last: last})
}

// badgerLogger returns the log and the hooks with which the store opens Badger.
func (s *Store) badgerLogger() badger.Logger {
	return tableWatch{mergeLog{badgerLog{s.opts.Log}, &s.merge}, s.distrustTable}
}
