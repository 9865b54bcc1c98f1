package store

import (
	"bytes"
	"fmt"
	"sync"
	"testing"
)

// storeWithTables returns a store whose items are all in tables, and a function that reads and checks them.
func storeWithTables(t *testing.T) (*Store, func()) {
	dir := t.TempDir()
	s := open(t, dir)
	value := func(i int) []byte { return bytes.Repeat([]byte{byte(i)}, 5000) }
	for i := range 20 {
		update(t, s, func(tx *Tx) error { return tx.PutMeta(fmt.Sprint("item ", i), value(i)) })
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s.EmptyCaches() // A closed store has none.
	s = open(t, dir)
	return s, func() {
		for i := range 20 {
			var got []byte
			err := s.View(func(tx *Tx) (err error) { got, err = tx.Meta(fmt.Sprint("item ", i)); return err })
			if err != nil || !bytes.Equal(got, value(i)) {
				t.Errorf("item %d has changed: %v", i, err)
			}
		}
	}
}

// This fails if a new version of Badger keeps its caches elsewhere.
func TestEmptyCachesDropsBlocksAndIndexes(t *testing.T) {
	s, read := storeWithTables(t)
	blocks, indexes := s.db.BlockCacheMetrics(), s.db.IndexCacheMetrics()
	for range 2 {
		until(t, "both caches are in use", func() bool { read(); return blocks.Hits() > 0 && indexes.Hits() > 0 })
		s.EmptyCaches()
		if blocks.CostAdded() != 0 || indexes.CostAdded() != 0 {
			t.Fatalf("%d bytes of blocks and %d of indexes are left", blocks.CostAdded(), indexes.CostAdded())
		}
	}
}

func TestEmptyCachesDoesNotDisturbReaders(t *testing.T) {
	s, read := storeWithTables(t)
	var group sync.WaitGroup
	for _, work := range []func(){read, read, s.EmptyCaches} {
		group.Go(func() {
			for range 100 {
				work()
			}
		})
	}
	group.Wait()
}
