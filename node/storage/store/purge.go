package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// Purge makes the disk forget what was deleted or written over: an order to erase isn't
// obeyed while an older copy of what it names lies here, which the data key opens.
//
//   - What lies beside the store (stores that were put aside, what unfinished work left)
//     and in lost/ is removed. It can't be rewritten instead: it was put aside because
//     part of it can't be read, and nobody knows what is in that part.
//   - Badger's tables and logs are merged into one level, in which each key is there
//     once, in its newest version.
//
// It returns the names of what it removed. A large store is read and written meanwhile. In any other, readers and
// writers wait about as long as it takes to write the store again. Called again after an error or a crash, it does
// what is left.
func (s *Store) Purge() (removed []string, err error) { return s.PurgeContext(context.Background()) }

// PurgeContext is like [Store.Purge]. The purge of a large store ends early with ctx, after the current compaction.
func (s *Store) PurgeContext(ctx context.Context) (removed []string, err error) {
	return s.purge(ctx, false)
}

// PurgeInBackground is like [Store.PurgeContext], but an office's store too is read and written meanwhile, unless it is
// small or its disk lacks the room for that.
func (s *Store) PurgeInBackground(ctx context.Context) (removed []string, err error) {
	return s.purge(ctx, true)
}

func (s *Store) purge(ctx context.Context, inBackground bool) (removed []string, err error) {
	s.merge.running.Lock()
	defer s.merge.running.Unlock()
	if err := s.readRest(ctx); err != nil {
		return nil, err
	}
	s.write.Lock()
	removed, err = s.removeCopies()
	online := s.Large() || inBackground && s.largest >= grownStore && s.roomToMerge() == nil
	// Badger doesn't merge a lone level 0 while it runs, but a store that has no other level is merged in a moment.
	online = online && slices.ContainsFunc(s.tables.Tables, func(t tableMark) bool { return t.Level > 0 })
	if err == nil && online {
		err = s.roomToMerge()
	} else if err == nil {
		err = s.purgeClosed()
	}
	s.write.Unlock()
	if err == nil && online {
		err = s.purgeOnline(ctx)
	}
	if s.distrusted() { // The purge may have found the damage itself. Nobody knows what it couldn't read.
		return removed, errPurgeOfDamaged
	}
	return removed, err
}

var errPurgeOfDamaged = node.Errorf(node.ReadOnly,
	"Kho dữ liệu có chỗ hỏng nên chưa dọn được bản cũ của những gì đã xóa. Hãy sửa kho bằng `vungxa repair`.",
	"the store is damaged, so older copies of what was erased can't be cleared yet; run `vungxa repair`")

// removeCopies removes what lies beside the store and in lost/, if the store itself is sound. The caller holds write.
func (s *Store) removeCopies() (removed []string, err error) {
	if err := s.refusesWrites(); err != nil {
		return nil, err
	}
	if err := s.tend(); err != nil {
		return nil, err
	}
	if s.distrusted() {
		return nil, errPurgeOfDamaged
	}
	if removed, err = RemoveAside(s.dir); err != nil {
		return removed, err
	}
	lost, err := removeLost(s.path(dirLost))
	return append(removed, lost...), err
}

// purgeClosed merges the tables while the store is closed to everyone else. The caller holds write.
func (s *Store) purgeClosed() error {
	if !s.alone() {
		return node.Errorf(node.Unavailable,
			"Kho dữ liệu đang được đọc nên chưa dọn được bản cũ của những gì đã xóa; máy sẽ tự làm lại ở lần khởi động sau.",
			"the store is being read, so older copies of what was erased aren't cleared yet; the next start does it by itself")
	}
	defer s.gate.Unlock()
	if err := s.tryDisk(); err != nil {
		return s.stopWriting(err)
	}
	if err := s.flatten(); err != nil {
		return s.stop(fmt.Errorf("clear older copies: %w", err))
	}
	return s.space.restock(s.dir)
}

// ErrPurgeLater reports that a purge was postponed, as a large province does until the night. It is not a failure.
var ErrPurgeLater = errors.New("older copies of erased values stay until the nightly purge")

// aloneTries is how often Purge checks, 20 ms apart, that there are no readers. It doesn't block on the gate, because a
// nested read would then deadlock.
const aloneTries = 500

func (s *Store) alone() bool {
	for range aloneTries {
		if s.gate.TryLock() {
			return true
		}
		s.pause()
	}
	return false
}

func (s *Store) pause() {
	if s.opts.Pause != nil {
		s.opts.Pause()
		return
	}
	time.Sleep(20 * time.Millisecond)
}

// flatten merges everything: closing makes a table of the memory tables, Flatten merges
// all levels but a lone level 0, and closing again merges what of that overlaps with
// its oldest table. So it is done until all lies in one level below, or a table proves
// unreadable. The caller holds write and gate.
func (s *Store) flatten() error {
	if _, err := s.space.reserve(s.dir); err != nil {
		return err
	}
	if err := s.shut(); err != nil {
		return err
	}
	for merged, rounds := false, 0; !merged && !s.distrusted(); rounds++ {
		var err error
		if merged, err = s.mergeOnce(); s.distrusted() {
			err = nil // The damage is on the list, and the store is opened again for reading.
		}
		if s.db != nil {
			err = errors.Join(err, s.closeBadger(), s.removeOldLogs())
		}
		if err == nil && rounds == mergeRounds && !merged {
			err = fmt.Errorf("badger keeps older versions after %d merges", rounds)
		}
		if err != nil {
			return err
		}
	}
	if err := s.openBadger(); err != nil {
		return err
	}
	if err := s.restartWALs(); err != nil || s.pending {
		return err
	}
	return s.noteWithRoom(nil)
}

// mergeRounds limits a purge's rounds of merging tables, far above what any store needs. A round handles what level 0
// holds of one range of keys, or rewriteMost keys.
const mergeRounds = 1000

// mergeOnce opens Badger, merges its tables, and reports whether the merge is complete. Every round but the last
// shrinks level 0.
//
// Badger runs in managed mode without compactors, so that the discard version is set here before any merge. By itself
// Badger advances that mark in a goroutine, and an earlier merge would keep all old versions.
func (s *Store) mergeOnce() (merged bool, err error) {
	merging := s.sizes.badgerOptions(s.gen, s.badgerKey(), s.opts).WithCompactL0OnClose(true).WithNumCompactors(0)
	merging.Logger = s.badgerLogger()
	err = guard(func() error {
		db, err := tryAgain(badger.OpenManaged, merging)
		if err != nil {
			return err
		}
		s.db = db
		db.SetDiscardTs(db.MaxVersion())
		if err := db.Flatten(1); err != nil {
			return err
		}
		levels := map[int]bool{}
		for _, t := range db.Tables() {
			levels[t.Level] = true
		}
		if levels[0] || len(levels) > 1 {
			return nil
		}
		again, err := rewriteOlder(db)
		merged = !again
		db.SetDiscardTs(db.MaxVersion()) // closing merges what was written again
		return err
	})
	return merged, err
}

// rewriteMost is how many keys rewriteOlder takes in one turn.
const rewriteMost = 50_000

// rewriteOlder rewrites, unchanged, the keys that still have an older version or a tombstone, and reports whether there
// were any. A merge kept those for a reader at the time, and no merge revisits them without a newer write.
func rewriteOlder(db *badger.DB) (again bool, err error) {
	version := db.MaxVersion()
	tx := db.NewTransactionAt(version, false)
	defer tx.Discard()
	it := tx.NewIterator(badger.IteratorOptions{AllVersions: true})
	defer it.Close()
	batch := db.NewWriteBatchAt(version + 1)
	defer batch.Cancel()
	last, written, owed := []byte(nil), 0, false // owed: the newest version of last isn't written yet
	for it.Rewind(); it.Valid() && written < rewriteMost && err == nil; it.Next() {
		item := it.Item()
		older := bytes.Equal(item.Key(), last)
		last = item.KeyCopy(last)
		switch {
		case older && !owed:
		case item.IsDeletedOrExpired() && !older:
			err, owed = batch.Delete(bytes.Clone(last)), false
			written++
		case older:
			err, owed = rewrite(tx, batch, last), false
			written++
		default:
			owed = true
		}
	}
	if err != nil {
		return false, err
	}
	return written > 0, batch.Flush()
}

func rewrite(tx *badger.Txn, batch *badger.WriteBatch, key []byte) error {
	item, err := tx.Get(key)
	if err != nil {
		return err
	}
	value, err := item.ValueCopy(nil)
	if err != nil {
		return err
	}
	return batch.Set(bytes.Clone(key), value)
}

func (s *Store) closeBadger() error {
	err := dbOf(s.db).Close()
	s.db = nil
	return err
}

// Aside lists the copies beside a store's directory: replaced stores, and leftovers of interrupted work.
func Aside(dir string) (names []string, err error) {
	dir = filepath.Clean(dir)
	for _, suffix := range []string{wasSuffix, olderSuffix, scratchSuffix, nextSuffix} {
		found, err := osfile.WithPrefix(dir + suffix)
		if err != nil {
			return nil, err
		}
		if numbered := suffix == wasSuffix || suffix == olderSuffix; !numbered {
			found = slices.DeleteFunc(found, func(name string) bool { return name != dir+suffix })
		}
		names = append(names, found...)
	}
	return names, nil
}

// RemoveAside removes the old copies beside a store (see Aside) except the paths in keep, and returns those removed.
// The store must be complete, so that none of them is about to take its place.
func RemoveAside(dir string, keep ...string) (removed []string, err error) {
	names, err := Aside(dir)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if slices.Contains(keep, name) {
			continue
		}
		if err := os.RemoveAll(name); err != nil {
			return removed, cantRemove(name, err)
		}
		removed = append(removed, name)
	}
	return removed, atomicfile.SyncDir(filepath.Dir(filepath.Clean(dir)))
}

// removeLost empties the directory of damaged files that were put aside.
func removeLost(dir string) (removed []string, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list the damaged files: %w", err)
	}
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		if err := os.RemoveAll(name); err != nil {
			return removed, cantRemove(name, err)
		}
		removed = append(removed, name)
	}
	return removed, atomicfile.SyncDir(dir)
}

func cantRemove(name string, err error) error {
	return node.Errorf(node.Unavailable,
		"Không xóa được %s, nơi có thể còn bản cũ của những gì đã có lệnh xóa: %w. Hãy xóa bằng tay.",
		"can't remove %s, in which older copies of what was ordered to be erased may lie: %w; remove it by hand", name, err)
}
