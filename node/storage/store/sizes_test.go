package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"github.com/vungxa/vungxa/internal/testsize"
)

func TestSizesFollowRoleMemoryAndStore(t *testing.T) {
	const gib = 1 << 30
	for _, c := range []struct {
		name         string
		memory, disk uint64
		stored       int64
		large        bool
	}{
		{"an office", 0, 100 * gib, gib, false},
		{"an office with a small disk", 0, gib, 100 << 20, false},
		{"a new server", 4 * gib, 100 * gib, 1 << 20, false},
		{"a server with little memory", gib, 100 * gib, 100 * gib, false},
		{"a server with a small disk", 4 * gib, 2 * gib, gib, false},
		{"a province's first year", 4 * gib, 100 * gib, 10 * gib, true},
		{"ten times its ten years", 16 * gib, 4000 * gib, 1500 * gib, true},
	} {
		z := sizesFor(Options{ServerMemory: c.memory}, c.stored, c.disk)
		if z.large != c.large || c.stored/z.table > tablesAimedAt {
			t.Errorf("%s: large %v, with %d tables", c.name, z.large, c.stored/z.table)
		}
		if small := c.stored < grownStore || c.disk < grownDisk; small != (z.levelZero == levelZeroTables) {
			t.Errorf("%s: a compaction waits for %d tables", c.name, z.levelZero)
		}
		if z.large && uint64(z.blockCache+z.indexCache) > c.memory/6 {
			t.Errorf("%s: the caches take %d of %d bytes", c.name, z.blockCache+z.indexCache, c.memory)
		}
	}
}

func TestAServersStoreGrowsLargeAndSurvivesAKill(t *testing.T) {
	testsize.FullOnly(t)
	work := filepath.Join(t.TempDir(), "work")
	deepStore(t, work) // The writes below may fill the store before any compaction has moved a table below level 0.
	server := testOptions()
	server.ServerMemory, server.Ballast, server.held = 4<<30, -1, true
	server.Room = func(string) (Room, error) { return Room{Free: 50 << 30, Total: 100 << 30}, nil }
	openWith := func(dir string, o Options) *Store {
		s, err := Open(dir, o)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
		return s
	}
	s, random, value, items := openWith(work, server), rand.NewChaCha8([32]byte{}), make([]byte, 500_000), 0
	write := func() {
		random.Read(value)
		items++
		update(t, s, func(tx *Tx) error { return tx.PutMeta(fmt.Sprintf("item %04d", items), value) })
	}
	for !s.sizes.large {
		write()
	}
	if limit, _ := dbOf(s.db).CacheMaxCost(badger.IndexCache, -1); limit != 64<<20 {
		t.Errorf("a store of %d bytes may cache %d bytes of indexes", s.largest, limit)
	}
	err := s.Update(func(tx *Tx) error { return errors.Join(tx.PutMeta("a", value), tx.PutMeta("b", value)) })
	if !errors.Is(err, ErrTooBig) {
		t.Errorf("a transaction that no office could write: %v", err)
	}
	s.unread.Store(newUnread(nil, nil)) // That stops the compactors, so that the copies below are of one moment.
	for range 20 {                      // more than an office's memory table takes
		write()
	}

	killed := func() string {
		dir := filepath.Join(t.TempDir(), "killed")
		copyDir(t, work, dir)
		return dir
	}
	for name, o := range map[string]Options{"a server": server, "a command with an office's sizes": testOptions()} {
		again := openWith(killed(), o)
		if left, _ := again.Checking(); (left > 0) != again.Large() {
			t.Errorf("%s has %d bytes left to check; only a large store may have any", name, left)
		}
		err := again.View(func(tx *Tx) error {
			got, err := tx.Meta(fmt.Sprintf("item %04d", items))
			if !bytes.Equal(got, value) {
				t.Errorf("%s has lost the last item", name)
			}
			return err
		})
		if err != nil || len(again.Damage()) > 0 {
			t.Errorf("%s: %v, damage %v", name, err, again.Damage())
		}
	}

	// A table whose check was put off is still checked before anything is read from it.
	dir := killed()
	for _, mark := range s.tables.Tables {
		if mark.Level == 0 || bytes.Compare(mark.First, metaKey("item 0002")) < 0 {
			continue
		}
		f, err := os.OpenFile(table.NewFilename(mark.ID, filepath.Join(dir, firstGen)), os.O_WRONLY, 0)
		if err != nil {
			t.Fatal(err)
		}
		_, err = f.WriteAt([]byte("damage"), 100)
		if err = errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
		if openWith(dir, server).View(func(tx *Tx) error { _, err := tx.Get(mark.First); return err }) == nil {
			t.Error("an item of a damaged table was read")
		}
		return
	}
	t.Error("no table lies below level 0")
}
