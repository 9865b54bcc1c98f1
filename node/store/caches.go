package store

import (
	"reflect"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2"
)

// EmptyCaches drops the tables' decrypted blocks and indexes from memory. Reading may go on meanwhile. The operating
// system still caches the files, so the next request only has to decrypt the few that it needs.
func (s *Store) EmptyCaches() {
	s.write.Lock()
	defer s.write.Unlock()
	if s.db != nil {
		badgerField[ristretto.Cache[[]byte, *table.Block]](s.db, "blockCache").Clear()
		badgerField[ristretto.Cache[uint64, *fb.TableIndex]](s.db, "indexCache").Clear()
	}
}

// badgerField returns an unexported pointer of Badger's, or nil if there is none with that name and type. Badger has no
// call that empties its caches: a lower limit evicts nothing, and opening it again reads every index into them.
func badgerField[T any](db *badger.DB, name string) *T {
	field := reflect.ValueOf(db).Elem().FieldByName(name)
	if !field.IsValid() || field.Type() != reflect.TypeFor[*T]() {
		return nil
	}
	return (*T)(field.UnsafePointer())
}
