package store

import (
	"errors"
	"fmt"
	"hash"
	"io/fs"
	"os"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/osfile"
)

// journal tracks Badger's files, so that the heads file can record their state after each commit. Guarded by
// Store.write.
type journal struct {
	commit    uint64 // the number of the last commit
	wals      []*wal // those that hold a commit
	lastWAL   uint64 // the newest write-ahead log's number
	manifest  followed
	tables    tablesFile
	tablesOut tablesWriter
	heads     *headsFile
	pending   bool   // the heads file is kept as it was found until the next commit
	broken    error  // why nothing more is written
	piece     []byte // buffer for reading files
}

// buffer returns the writer's buffer for reading Badger's files.
func (j *journal) buffer() []byte {
	if j.piece == nil {
		j.piece = make([]byte, pieceOfFile)
	}
	return j.piece
}

// followed is the part of an append-only file that has been read so far.
type followed struct {
	info   os.FileInfo // of the file, to see that it was replaced
	size   int64       // of the file when it was looked at
	len    int64
	digest []byte    // of the first len bytes
	sum    hash.Hash // has taken in those bytes; nil if the file must be read from its beginning
}

func (f followed) prefix() prefix {
	if f.digest == nil {
		return prefix{}
	}
	return prefix{Len: f.len, Sum: f.digest}
}

// note records a commit in the heads file, after which Update may return. moved has the logs' changed heads, and clean
// marks a clean shutdown.
func (s *Store) note(moved map[crdt.LogID]crdt.Head, clean bool) error {
	// First the logs: one may be a table already when its successor is seen for the
	// first time, and would else be kept as the newest, of which no table is made.
	s.findWALs()
	if err := s.followManifest(); err != nil {
		return fmt.Errorf("follow the MANIFEST: %w", err)
	}
	if err := s.followWALs(); err != nil {
		return fmt.Errorf("follow the write-ahead log: %w", err)
	}
	if s.pending { // the engine has acted: what the file knew of logs that came further is on the list
		if err := s.heads.close(); err != nil {
			return err
		}
		s.pending = false
	}
	return s.heads.put(s.frame(clean), moved)
}

func (s *Store) frame(clean bool) frame {
	f := frame{Commit: s.commit, Clean: clean, Tables: s.tables.Number, Manifest: s.manifest.prefix(), WALs: []walMark{}}
	for _, w := range s.wals {
		if w.Len > 0 {
			f.WALs = append(f.WALs, walMark{ID: w.ID, Len: w.Len, Sum: w.sum.Sum(nil)})
		}
	}
	return f
}

// followManifest reads the MANIFEST's new changes, and digests the new tables.
func (s *Store) followManifest() error {
	for range 100 {
		info, err := os.Stat(manifestName(s.gen))
		if err != nil {
			return err
		}
		if s.manifest.info != nil && os.SameFile(info, s.manifest.info) && info.Size() == s.manifest.size && !s.newDamage() {
			return nil
		}
		gone, err := s.readOn(info)
		if err != nil || !gone {
			return err
		}
	}
	return errors.New("it changes faster than it is read")
}

// readOn updates the tables file from the new changes in the MANIFEST, whose current file info is given. gone reports
// that Badger changed the MANIFEST meanwhile.
func (s *Store) readOn(info os.FileInfo) (gone bool, err error) {
	wals := s.goneWALs() // a log that is gone by now is a table in what is read next
	replaced := s.manifest.info != nil && !os.SameFile(info, s.manifest.info)
	if replaced {
		wals = len(s.wals) // it was written anew, and doesn't say what was flushed
	}
	var m manifest
	var read []byte
	var known map[uint64]tableMark
	next, kept := s.manifest, s.tables.Tables
	fromStart := replaced || next.sum == nil
	if fromStart {
		next, kept, known = followed{sum: s.files.hasher()}, nil, s.tables.byID()
		m, read, err = readManifest(s.gen, s.manifest.len)
	} else {
		m, read, err = readManifestEnd(s.gen, s.manifest)
	}
	if errors.Is(err, errReplaced) {
		s.manifest.sum = nil
		return true, nil
	}
	if err != nil {
		return false, err
	}
	marks, gone, err := s.markTables(m, known)
	if err != nil || gone {
		return gone, err
	}
	// What the heads file says of the MANIFEST must outlive a power cut.
	if err := osfile.SyncFile(manifestName(s.gen)); err != nil {
		return false, err
	}
	next.sum.Write(read[:m.whole-next.len]) // a hash.Hash never fails
	s.manifest = followed{
		info: info, size: next.len + int64(len(read)), len: m.whole, sum: next.sum, digest: next.sum.Sum(nil),
	}
	s.forgetWALs(max(wals, m.flushed))
	slices.Sort(m.deleted)
	change := &tablesChange{Removed: m.deleted, Added: marks}
	s.tables.Tables, s.tables.Manifest = change.with(kept), s.manifest.prefix()
	s.noteSize()
	if fromStart {
		change = nil
	}
	return false, s.writeTables(change)
}

// noteSize records the largest total size that the tables have had, from which Badger's settings are chosen.
func (s *Store) noteSize() {
	var total int64
	for i := range s.tables.Tables {
		total += s.tables.Tables[i].Size
	}
	s.largest = max(s.largest, total)
	s.fitIndexCache()
}

// writeTables durably writes s.tables and the damage list to the tables file. Unless change is nil, it lists the tables
// added and removed since the last write.
func (s *Store) writeTables(change *tablesChange) error {
	s.tables.Number++
	s.state.Lock()
	s.tables.Damage = storeDamage(s.damage)
	s.unwritten = false
	s.state.Unlock()
	if s.opts.Unconverted {
		change = nil // The former program may not know the log.
	}
	if change != nil {
		change.Number, change.Manifest, change.Damage = s.tables.Number, s.tables.Manifest, s.tables.Damage
	}
	if s.tablesOut.replace = s.opts.replace; s.opts.replace == nil {
		s.tablesOut.replace = replaceFile
	}
	if err := s.tablesOut.write(s.tables, change); err != nil {
		return fmt.Errorf("write what is known of the tables: %w", err)
	}
	return nil
}

// newDamage reports whether the damage list has to be written.
func (s *Store) newDamage() bool {
	s.state.Lock()
	defer s.state.Unlock()
	return s.unwritten
}

// noteClosed records the state of Badger's files after a clean close.
func (s *Store) noteClosed() error {
	if s.pending {
		return nil
	}
	s.wals = nil // all in tables now
	if err := s.followManifest(); err != nil {
		return fmt.Errorf("follow the MANIFEST: %w", err)
	}
	if s.tablesOut.logLen > 0 { // A closed store has no log of the tables file, so an older program can read it.
		if err := s.writeTables(nil); err != nil {
			return err
		}
	}
	return s.heads.put(s.frame(true), nil)
}

// noteDamage makes the damage list durable.
func (s *Store) noteDamage() error {
	if err := s.writeTables(nil); err != nil || s.pending {
		return err
	}
	return s.heads.put(s.frame(false), nil)
}

// findWALs starts tracking the write-ahead logs that Badger has created.
func (s *Store) findWALs() {
	for exists(walName(s.gen, s.lastWAL+1)) {
		s.lastWAL++
		s.wals = append(s.wals, &wal{ID: s.lastWAL, sum: s.files.hasher()})
	}
}

// followWALs reads the new commits in the write-ahead logs. A removed log stays tracked until the MANIFEST lists its
// table.
func (s *Store) followWALs() error {
	for _, w := range s.wals {
		if err := w.advance(s.gen, s.buffer()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return s.backWALs()
}

// goneWALs returns how many of the oldest write-ahead logs have been flushed to tables, judging by which files are
// gone. They are flushed in order, but a reader may keep an older one's file.
func (s *Store) goneWALs() (n int) {
	for i, w := range s.wals {
		if !exists(walName(s.gen, w.ID)) {
			n = i + 1
		}
	}
	return n
}

// forgetWALs stops tracking the n oldest write-ahead logs, whose tables the MANIFEST lists. Badger removes their files
// later, perhaps after the last commit, and a heads file that still listed them would falsely indicate damage. The
// newest log is still being written, and always stays.
func (s *Store) forgetWALs(n int) {
	s.wals = s.wals[min(n, max(0, len(s.wals)-1)):]
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
