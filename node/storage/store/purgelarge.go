package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"github.com/vungxa/vungxa/node"
)

// This file purges a store while it is read and written. DESIGN.md, "Purging erased values", has the steps.

// purgeRounds limits how often a purge starts over. One round is usual, and a second takes what the first has found.
const purgeRounds = 20

// purgeOnline removes from the disk all values deleted or overwritten before the call, while the store stays in use.
func (s *Store) purgeOnline(ctx context.Context) error {
	for range purgeRounds {
		var version uint64
		if err := s.View(func(tx *Tx) error { version = txnOf(tx.txn).ReadTs(); return nil }); err != nil {
			return err
		}
		// Earlier readers make a merge keep older versions, and later ones keep the merged tables' files.
		steps := []func(context.Context) error{s.awaitReaders, s.flushMemory, s.mergeLevels, s.awaitReaders}
		for _, step := range steps {
			if err := step(ctx); err != nil {
				return err
			}
		}
		found, err := s.rewriteLeftovers(ctx, version)
		if err != nil {
			return err
		}
		if !found {
			return s.rewriteTablesFile()
		}
	}
	return fmt.Errorf("clear older copies: badger keeps older versions after %d merges", purgeRounds)
}

// await polls done until it returns true or an error, or ctx ends.
func (s *Store) await(ctx context.Context, done func() (bool, error)) error {
	for ctx.Err() == nil {
		if ok, err := done(); ok || err != nil {
			return err
		}
		s.pause()
	}
	return ctx.Err()
}

// awaitReaders returns when all reads that were under way have ended. It keeps no new one waiting.
func (s *Store) awaitReaders(ctx context.Context) error {
	return s.await(ctx, func() (bool, error) {
		alone := s.gate.TryLock()
		if alone {
			s.gate.Unlock()
		}
		return alone, nil
	})
}

// flushMemory returns when all that was written is in tables, and its write-ahead logs are gone. Badger flushes a
// memory table only when it is full, so this fills it by deleting long keys that never exist.
func (s *Store) flushMemory(ctx context.Context) error {
	s.write.Lock()
	db, newest := s.db, s.lastWAL
	s.write.Unlock()
	for full := false; !full; {
		err := s.Update(func(tx *Tx) error {
			if full = s.db != db || s.lastWAL > newest; full {
				return nil
			}
			for i := byte(0); tx.Full() < 0.5; i++ {
				key := append(metaKey("padding"+strings.Repeat(" ", MaxKey-16)), i)
				if err := tx.Delete(key); err != nil {
					return err
				}
			}
			return ctx.Err()
		})
		if err != nil {
			return err
		}
	}
	return s.await(ctx, func() (bool, error) {
		s.write.Lock()
		defer s.write.Unlock()
		ids, err := walIDs(s.gen)
		return s.db != db || len(ids) > 0 && ids[0] > newest, err // Reopening flushes everything too.
	})
}

// mergeLevels merges all tables into one level. It can be interrupted between two compactions.
func (s *Store) mergeLevels(ctx context.Context) (err error) {
	s.gate.RLock()
	defer s.gate.RUnlock()
	if s.db == nil {
		return errClosed
	}
	defer s.digestAhead()()
	check := func() error {
		switch {
		case s.merge.closing.Load():
			return errClosed
		case s.distrusted():
			return errPurgeOfDamaged
		}
		// The store can't be reopened without compactors during the merge, so the merge itself has to stop.
		if room, err := s.space.ask(s.dir); err == nil && room.Free < s.space.low(room) {
			return noRoomToMerge(room.Free, s.space.low(room))
		}
		return ctx.Err()
	}
	s.merge.check.Store(&check)
	defer s.merge.check.Store(nil)
	defer func() {
		if r := recover(); r != nil {
			stop, ok := r.(interruption)
			if !ok {
				panic(r)
			}
			err = stop.err
		}
	}()
	return dbOf(s.db).Flatten(1)
}

// merge is the state of a purge that runs beside the writers.
type merge struct {
	running sync.Mutex                   // held by a purge
	closing atomic.Bool                  // Close is waiting
	check   atomic.Pointer[func() error] // returns why the merge must stop; nil while there is none
	marks   earlyMarks
}

// earlyMarks holds the marks of new tables that the MANIFEST may not name yet. It isn't a sync.Map, whose generic code
// every package that mentions a Store would compile again.
type earlyMarks struct {
	mu   sync.Mutex
	byID map[uint64]tableMark
}

func (m *earlyMarks) put(mark tableMark) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.byID == nil {
		m.byID = map[uint64]tableMark{}
	}
	m.byID[mark.ID] = mark
}

func (m *earlyMarks) take(id uint64) (tableMark, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	mark, ok := m.byID[id]
	delete(m.byID, id)
	return mark, ok
}

func (m *earlyMarks) clear() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.byID = nil
}

// interruption is the panic that ends Flatten early.
type interruption struct{ err error }

// mergeLog interrupts Badger's Flatten, which takes no context and may run for an hour. Before each compaction it logs
// one line from the caller's goroutine, without holding a lock, and it restarts the compactors in a deferred call.
type mergeLog struct {
	badger.Logger
	merge *merge
}

func (l mergeLog) Infof(format string, _ ...any) {
	if check := l.merge.check.Load(); check != nil && strings.HasPrefix(format, "Attempting to compact with") {
		if err := (*check)(); err != nil {
			panic(interruption{err})
		}
	}
}

// digestAhead digests tables as Badger finishes them, until stop is called. One compaction of a purge can write
// gigabytes, which the next commit would otherwise have to read while all writers wait. The caller holds gate.
func (s *Store) digestAhead() (stop func()) {
	seen := map[uint64]bool{}
	for _, t := range dbOf(s.db).Tables() {
		seen[t.ID] = true
	}
	key, err := s.dataKey(1) // See makeBadgerKey.
	if err != nil {
		return func() {} // The commit digests them.
	}
	var group sync.WaitGroup
	stopped, buffer := make(chan struct{}), make([]byte, pieceOfFile)
	group.Go(func() {
		for last := false; !last; {
			select {
			case <-stopped:
				last = true
			case <-time.After(200 * time.Millisecond):
			}
			ids, _ := fileIDs(s.gen, ".sst") // The commit digests those that are missed here.
			for _, id := range slices.DeleteFunc(ids, func(id uint64) bool { return seen[id] }) {
				if mark, err := s.files.finishedTable(table.NewFilename(id, s.gen), key, buffer); err == nil {
					mark.ID, seen[id] = id, true
					s.merge.marks.put(mark)
				}
			}
		}
	})
	return func() { close(stopped); group.Wait() }
}

// rewriteLeftovers reads all keys to find tombstones and overwritten values up to a Badger version, and reports whether
// there were any. An earlier compaction may have kept them for a reader, in a table that no merge has touched since.
// Their keys are written again unchanged, so that the next merge reaches them.
func (s *Store) rewriteLeftovers(ctx context.Context, version uint64) (found bool, err error) {
	for from := []byte{}; from != nil; {
		var keys [][]byte
		err := s.View(func(tx *Tx) error {
			return guard(func() error { keys, from = leftovers(txnOf(tx.txn), from, version); return ctx.Err() })
		})
		found = found || len(keys) > 0
		for err == nil && len(keys) > 0 {
			err = s.Update(func(tx *Tx) (err error) {
				for ; err == nil && len(keys) > 0 && tx.Full() < 0.1; keys = keys[1:] { // The largest value still fits.
					err = tx.writeAgain(keys[0])
				}
				return err
			})
		}
		if err != nil {
			return found, err
		}
	}
	return found, nil
}

// leftovers returns the keys in one batch that still have an overwritten value or a tombstone at or below version. next
// is where the next batch begins, or nil at the end.
func leftovers(txn *badger.Txn, from []byte, version uint64) (keys [][]byte, next []byte) {
	it := txn.NewIterator(badger.IteratorOptions{AllVersions: true})
	defer it.Close()
	var key []byte
	var looked, versions int
	for it.Seek(from); it.Valid(); it.Next() {
		item := it.Item()
		if !bytes.Equal(item.Key(), key) {
			if looked++; looked > scrubPiece {
				return keys, item.KeyCopy(nil)
			}
			key, versions = item.KeyCopy(key), 0
		}
		if item.Version() > version {
			continue
		}
		versions++
		listed := len(keys) > 0 && bytes.Equal(keys[len(keys)-1], key)
		if (versions > 1 || item.IsDeletedOrExpired()) && !listed {
			keys = append(keys, bytes.Clone(key))
		}
	}
	return keys, nil
}

// writeAgain rewrites a key's current value or deletion, so that the next merge discards its older versions.
func (t *Tx) writeAgain(key []byte) error {
	item, err := txnOf(t.txn).Get(key)
	if errors.Is(err, badger.ErrKeyNotFound) {
		return t.Delete(key)
	} else if err != nil {
		return err
	}
	value, err := itemValue(t.store, item)
	if err != nil {
		return err
	}
	return t.Put(key, value)
}

// rewriteTablesFile drops the log of the tables file, which has the first and last keys of tables that are gone.
func (s *Store) rewriteTablesFile() error {
	s.write.Lock()
	defer s.write.Unlock()
	if s.db == nil {
		return errClosed
	}
	if err := s.refusesWrites(); err != nil {
		return err
	}
	defer s.merge.marks.clear()
	s.manifest.sum = nil
	s.state.Lock()
	s.unwritten = true
	s.state.Unlock()
	if err := s.noteWithRoom(nil); err != nil {
		return s.stop(err)
	}
	return nil
}

// roomToMerge refuses a purge that might fill the disk. At worst one compaction writes all tables again before it
// removes the old ones. The caller holds write.
func (s *Store) roomToMerge() error {
	room, err := s.space.ask(s.dir)
	needed := s.space.low(room)
	for _, t := range s.tables.Tables {
		needed += uint64(t.Size)
	}
	if err != nil || room.Free >= needed {
		return err
	}
	return noRoomToMerge(room.Free, needed)
}

func noRoomToMerge(free, needed uint64) error {
	return node.Errorf(node.Unavailable,
		"Ổ đĩa chỉ còn trống %d MiB, mà cần %d MiB để dọn bản cũ của những gì đã xóa. Hãy giải phóng hoặc tăng dung "+
			"lượng; máy sẽ tự làm lại.",
		"the disk has %d MiB free, and clearing older copies of what was erased needs %d MiB; make room, and it is "+
			"tried again", free>>20, needed>>20)
}
