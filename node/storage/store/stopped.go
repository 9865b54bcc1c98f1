package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/ristretto/v2/z"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// This file keeps a store readable on a disk that refuses writes. Badger's Close retries its last flush for ever, and
// nothing can be read meanwhile. So Badger is closed only after a trial write has succeeded.

const (
	fileTrial = "trial"
	trialSize = 4096
)

// commitOrStop commits a transaction. Badger shows even a commit that it couldn't write, so readers then keep the state
// before it. Otherwise a peer could get an entry that this disk loses, and whose number is then used again.
func commitOrStop(s *Store, txn *badger.Txn) error {
	before := dbOf(s.db).NewTransaction(false)
	s.committing.Lock()
	defer s.committing.Unlock()
	if err := txn.Commit(); err != nil {
		s.lastDurable.Store(new(hiddenTxn(before)))
		return s.stop(err)
	}
	before.Discard()
	return nil
}

// durableTxn returns the snapshot for a reader to use in place of its own, which may show a commit that just failed.
func durableTxn(s *Store, own *badger.Txn) *badger.Txn {
	s.committing.RLock()
	defer s.committing.RUnlock()
	if last := s.lastDurable.Load(); last != nil {
		return txnOf(*last)
	}
	return own
}

// stop makes the store refuse writes, because the state on disk is no longer known. It returns the error for the write
// that was under way.
func (s *Store) stop(err error) error {
	return node.Errorf(node.Unavailable,
		"%w Lần lưu vừa rồi có thể đã vào kho hoặc chưa; khi lưu được trở lại, hãy xem trước khi nhập lại.",
		"%w; the last save may or may not be stored, so look for it then", s.stopWriting(err))
}

// stopWriting is like stop, for when no write has begun.
func (s *Store) stopWriting(err error) error {
	if s.broken == nil {
		s.warn("the store has stopped", err)
		s.broken = err
		close(s.stopped)
	}
	return s.refusesWrites()
}

// Stopped returns a channel that is closed once the store has stopped: a write has failed, or Badger couldn't be
// reopened. When [Store.CheckReopen] allows it, close the store and open it again, together with everything that
// remembers what it has read there.
func (s *Store) Stopped() <-chan struct{} { return s.stopped }

func (s *Store) refusesWrites() error {
	if s.broken == nil {
		return nil
	}
	return diskRefuses(s.broken)
}

func diskRefuses(cause error) error {
	return node.Errorf(node.ReadOnly,
		"Không ghi được vào ổ đĩa (%w) nên máy này tạm thời chỉ xem. Hãy báo người quản trị; ổ đĩa ổn là lại lưu được.",
		"the disk refuses writes (%w), so this machine only shows records for now; tell the administrator: "+
			"saving resumes when the disk works again", cause)
}

// CheckReopen returns an error if the store can be read now, but its disk wouldn't let it close and open again.
func (s *Store) CheckReopen() error {
	s.write.Lock()
	defer s.write.Unlock()
	if s.db == nil || s.broken != nil && !s.isReadable() {
		return nil
	}
	room, err := s.space.ask(s.dir)
	if err = errors.Join(err, s.tryDisk()); err != nil {
		return diskRefuses(err)
	}
	if room.Free+uint64(s.space.ballast.held()) < s.space.toOpen() {
		return s.space.refusal(room)
	}
	return nil
}

// isReadable reports whether Badger still answers. It doesn't once it has failed to create a write-ahead log.
func (s *Store) isReadable() bool {
	txn := dbOf(s.db).NewTransaction(false)
	defer txn.Discard()
	err := guard(func() error {
		_, err := txn.Get(metaKey(metaCommit))
		return err
	})
	return err == nil || errors.Is(err, badger.ErrKeyNotFound)
}

// postponeClose stops the store, and has it closed when the disk works again. Until then it keeps its lock, since
// Badger may still write. A program that ends first leaves what a crash would. The caller holds write.
func (s *Store) postponeClose(cause error) error {
	if !errors.Is(cause, fs.ErrNotExist) { // Another store may take the place of a directory that is gone.
		time.AfterFunc(time.Second, func() {
			if err := s.Close(); err != nil && node.CodeOf(err) != node.ReadOnly {
				s.warn("the store wasn't closed cleanly", err)
			}
		})
	}
	return s.stopWriting(cause)
}

// tryDisk writes a small file with the system calls that Badger and the heads file need. A full disk passes, because
// the ballast makes room on it.
func (s *Store) tryDisk() error {
	s.trial.Lock()
	defer s.trial.Unlock()
	name := filepath.Join(s.gen, fileTrial)
	f, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR, 0o600)
	if err == nil {
		err = errors.Join(writeTrial(f), f.Close())
		if held := osfile.Remove(name); held != nil && err == nil { // A virus scanner may have it open.
			s.warn("the trial file stays until the next trial", held)
		}
	}
	if err == nil {
		err = osfile.SyncDir(s.gen)
	}
	if DiskFull(err) {
		return nil
	}
	return err
}

// writeTrial doesn't write through its mapping, because a failure there would end the program.
func writeTrial(f *os.File) error {
	if err := f.Truncate(trialSize); err != nil {
		return err
	}
	if _, err := f.WriteAt(make([]byte, trialSize), 0); err != nil {
		return err
	}
	mapped, err := z.Mmap(f, true, trialSize)
	if err != nil {
		return err
	}
	if err := errors.Join(z.Msync(mapped), z.Munmap(mapped)); err != nil {
		return err
	}
	return syncData(f)
}
