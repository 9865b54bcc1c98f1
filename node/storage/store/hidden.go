package store

import "github.com/dgraph-io/badger/v4"

// Badger's types lead to its generic caches, which Go compiles again in every package that can reach them through a
// field or a method, even a private one. That would be every package that mentions a Store. So our types hold Badger's
// as interfaces, and whatever takes or returns one of Badger's types is a function instead of a method.
type (
	hiddenDB    any // a *badger.DB, or nil
	hiddenTxn   any // a *badger.Txn
	hiddenBatch any // a *badger.WriteBatch, or nil
)

func dbOf(db hiddenDB) *badger.DB                  { return db.(*badger.DB) }
func txnOf(txn hiddenTxn) *badger.Txn              { return txn.(*badger.Txn) }
func batchOf(batch hiddenBatch) *badger.WriteBatch { return batch.(*badger.WriteBatch) }
