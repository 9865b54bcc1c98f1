package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Room that a store wants on its disk. Badger writes through mappings of sparse
// files, and the kernel ends the program where the disk has no block for what it
// writes. So the store stops taking writes while there is still room for all that
// Badger may have begun, and time for it to come to rest: the table of a memory
// table (5 MiB), a compaction of level 0 into the next (some 40), another one (20).
// That is an eighth of the disk, within bounds.
const (
	lowWaterMin    = 64 << 20
	lowWaterMax    = 256 << 20
	highWater      = 16 << 20 // so far above low water and ballast, writing goes on
	openRoom       = 16 << 20 // what opening takes at most: logs become tables one by one
	spare          = 4 << 20  // of a full disk, beside the ballast: for files that are written anew
	defaultBallast = 24 << 20
)

// The free space, in bytes, that a large store needs to keep writing and to open, and the size of its ballast file.
const (
	largeLowWater = 1 << 30
	largeOpenRoom = 48 << 20
	largeBallast  = 96 << 20
)

// Room is a disk's free and total space, in bytes.
type Room struct{ Free, Total uint64 }

// RoomAt returns the room on the disk that holds a directory.
func RoomAt(dir string) (Room, error) { return roomOf(dir) }

// TooLow reports whether a store would take no writes with so little room.
func (r Room) TooLow() bool { return r.Free < r.low() }

// low returns the free space, in bytes, below which a store on this disk refuses writes.
func (r Room) low() uint64 { return min(max(r.Total/8, lowWaterMin), lowWaterMax) }

// space is what the store knows of the room on its disk. Guarded by Store.write.
type space struct {
	ballast ballast
	ask     func(dir string) (Room, error)
	full    bool // nothing is written until there is room again
	resting bool // Badger is open without compactors: it writes nothing by itself
	idle    bool // there is nothing to compact
	calm    calm
	total   uint64       // the disk's size
	large   *atomic.Bool // the store has a server's sizes; it may be read without the lock
}

// low returns how much must be free for this store to write anything.
func (s *space) low(r Room) uint64 {
	if s.large.Load() {
		return largeLowWater
	}
	return r.low()
}

// toOpen returns how much must be free for Badger to open or close.
func (s *space) toOpen() uint64 {
	if s.large.Load() {
		return largeOpenRoom
	}
	return openRoom
}

// enlarge keeps more room free from now on, for a store that has become large.
func (s *space) enlarge() {
	s.large.Store(true)
	if s.ballast.size == defaultBallast {
		s.ballast.size = largeBallast
	}
}

// calm counts consecutive calls of Tend during which nothing was written, to detect that the compactors are idle.
type calm struct {
	looks    int
	commit   uint64
	manifest int64 // its length: what the compactors do is written there
}

// calmLooks is the number of consecutive idle checks after which the compactors are stopped: a minute at the daemon's
// rate.
const calmLooks = 240

func newSpace(dir string, o Options) space {
	s := space{ballast: ballast{name: dir + string(os.PathSeparator) + fileBallast, size: o.Ballast}, ask: o.Room}
	s.large = new(atomic.Bool)
	if o.Ballast == 0 {
		s.ballast.size = defaultBallast
	}
	s.ballast.size = max(0, s.ballast.size)
	if s.ask == nil {
		s.ask = roomOf
	}
	return s
}

// find checks the free space. A filling disk makes the store read-only; writing resumes when there is room and the
// ballast is restored.
func (s *space) find(dir string) (room Room, err error) {
	if room, err = s.ask(dir); err != nil {
		return room, fmt.Errorf("ask how much room the disk has: %w", err)
	}
	switch {
	case !s.full:
		s.full = room.Free < s.low(room)
	case room.Free >= s.enough(room):
		s.full = s.ballast.make() != nil // an error: somebody else was faster
	}
	return room, nil
}

// enough returns how many bytes must be free before a store that found the disk full resumes writing.
func (s *space) enough(r Room) uint64 {
	return s.low(r) + highWater + uint64(s.ballast.size-min(s.ballast.size, s.ballast.held()))
}

// reserve releases the ballast file if the disk has no room for Badger to open or close.
func (s *space) reserve(dir string) (room Room, err error) {
	room, err = s.ask(dir)
	if err == nil && room.Free < s.toOpen() {
		if err = s.ballast.release(); err == nil {
			room, err = s.ask(dir)
		}
	}
	return room, err
}

// restock regrows the ballast file as far as the free space allows, leaving some for small files.
func (s *space) restock(dir string) error {
	room, err := s.ask(dir)
	if err != nil || room.Free < 2*spare {
		return err
	}
	err = s.ballast.take(min(s.ballast.size, s.ballast.held()+int64(room.Free)-spare))
	if DiskFull(err) {
		return nil // somebody else was faster
	}
	return err
}

// refusal returns the error that tells the officer that the disk is full.
func (s *space) refusal(room Room) error {
	return node.Errorf(node.ReadOnly,
		"Ổ đĩa sắp đầy (còn %d MiB) nên máy này tạm thời chỉ xem, chưa lưu thêm được. Những gì đã lưu vẫn còn nguyên. Hãy xóa bớt hoặc chuyển tệp khác đi cho đến khi còn trống %d MiB; sau đó lại lưu được ngay.",
		"the disk is almost full (%d MiB left), so this device only shows records for now and saves nothing more; what was saved is all there: remove or move other files until %d MiB are free, and saving resumes by itself",
		room.Free>>20, s.enough(room)>>20)
}

// prepareRoom checks the free disk space and creates or releases the ballast before Badger is opened, which writes.
func (s *Store) prepareRoom() error {
	s.space = newSpace(s.dir, s.opts)
	if room, err := s.space.ask(s.dir); err == nil { // find reports an error.
		s.space.total = room.Total
	}
	if s.largest = tableBytes(s.gen); s.wantedSizes().large {
		s.space.enlarge()
	}
	room, err := s.space.find(s.dir)
	if err == nil && !s.space.full {
		s.space.full = s.space.ballast.make() != nil // without it nothing is to be written
	}
	s.space.resting, s.space.idle = true, true
	if err == nil && s.space.full {
		room, err = s.space.reserve(s.dir)
	}
	if err == nil && s.space.full && room.Free < s.space.toOpen() {
		err = node.Errorf(node.Unavailable,
			"Ổ đĩa đã đầy (còn %d MiB), không đủ chỗ để mở kho dữ liệu %s. Những gì đã lưu vẫn còn nguyên. Hãy xóa bớt tệp khác cho đến khi còn trống %d MiB rồi mở lại chương trình.",
			"the disk is full (%d MiB left), without room even to open the store %s; what was saved is all there: remove other files until %d MiB are free, then start the program again",
			room.Free>>20, s.dir, s.space.enough(room)>>20)
	}
	return err
}

// Tend checks the free disk space, as Update does before it writes; call it periodically while nothing is written.
// While there is too little, or the store has stopped, it returns a node.ReadOnly error for the officer.
func (s *Store) Tend() error {
	s.write.Lock()
	defer s.write.Unlock()
	if err := s.settle(); err != nil {
		return err
	}
	return s.tend()
}

// Room is how much room the store's disk has.
func (s *Store) Room() (Room, error) {
	s.write.Lock()
	defer s.write.Unlock()
	return s.space.ask(s.dir)
}

// Resting reports whether Badger's background compaction is off, so that only writers have to check the free space.
func (s *Store) Resting() bool {
	s.write.Lock()
	defer s.write.Unlock()
	return s.space.resting || s.distrusted()
}

// Stirs returns a channel that signals when Badger's background compaction starts again.
func (s *Store) Stirs() <-chan struct{} { return s.stirs }

// settle marks Badger's compactors as idle once nothing has been written for calmLooks checks, and records their work
// in the heads file. Idle compactors are stopped, because each polls twenty times a second.
func (s *Store) settle() error {
	if s.db == nil || s.broken != nil || s.space.resting || s.pending || s.distrusted() {
		return nil
	}
	info, err := os.Stat(manifestName(s.gen))
	if err != nil {
		return err
	}
	c := &s.space.calm
	if s.commit != c.commit || info.Size() != c.manifest {
		*c = calm{commit: s.commit, manifest: info.Size()}
	}
	if c.looks++; c.looks < calmLooks {
		return nil
	}
	*c = calm{}
	s.space.idle = true
	if err := s.noteWithRoom(nil); err != nil {
		return s.stop(err)
	}
	return nil
}

// tend reacts to the free space. While the disk is full Badger is reopened without compactors, so that it writes
// nothing by itself and a filling disk can't crash the program. The caller holds write.
func (s *Store) tend() error {
	if s.db == nil {
		return errClosed
	}
	if err := s.refusesWrites(); err != nil {
		return err
	}
	if s.isCopy {
		return errCopy
	}
	wanted := s.wantedSizes()
	if wanted.large {
		s.space.enlarge()
	}
	room, err := s.space.find(s.dir)
	if err != nil {
		return err
	}
	resize := wanted != s.sizes && !s.space.full
	if rest := s.rests(); (rest != s.space.resting || resize) && !s.distrusted() {
		if err := s.change(rest); err != nil {
			return err
		}
	}
	if s.space.full {
		return s.space.refusal(room)
	}
	return nil
}

// rests reports whether Badger is to be open without compactors: where the disk is full,
// while tables have to be checked that compactors would read, and when there is no work for
// them. A large store keeps its compactors, because opening it again reads every table's index and empties the caches.
func (s *Store) rests() bool {
	return s.space.full || s.unreadNow() != nil || s.space.idle && !s.Large() && !s.crowded()
}

// crowded reports whether level 0 needs compaction. It allows one extra table, since reopening flushes the latest saves
// into one.
func (s *Store) crowded() bool {
	n := 0
	for _, t := range s.tables.Tables {
		if t.Level == 0 {
			n++
		}
	}
	return n > s.sizes.levelZero
}

// change reopens Badger, without compactors if rest is true and with them otherwise. If a read is in progress it does
// nothing, and is retried later.
func (s *Store) change(rest bool) error {
	if !s.gate.TryLock() {
		return nil
	}
	defer s.gate.Unlock()
	if err := s.tryDisk(); err != nil {
		return s.stopWriting(err)
	}
	if s.opts.Log != nil {
		level := slog.LevelInfo // it was open without compactors because there was nothing to compact
		if s.space.full {
			level = slog.LevelWarn
		}
		s.opts.Log.Log(context.Background(), level, "reopening the store", "full", s.space.full, "compactors", !rest)
	}
	_, err := s.space.reserve(s.dir)
	if err == nil {
		err = s.shut()
	}
	if err == nil {
		s.space.resting, s.space.idle = rest, s.space.idle && rest
		err = s.openBadger()
	}
	if !rest {
		select {
		case s.stirs <- struct{}{}:
		default:
		}
	}
	if err == nil {
		err = s.restartWALs()
	}
	if err == nil && !s.pending { // the engine hasn't acted on what the heads file knows
		err = s.noteWithRoom(nil)
	}
	if err != nil {
		return s.stop(fmt.Errorf("reopen the store: %w", err))
	}
	return s.space.restock(s.dir)
}

// shut closes Badger in order to reopen it. Badger flushes its write-ahead logs and restarts their numbering, so the
// heads file must forget them, or a crash before the next note would look like damage.
func (s *Store) shut() error {
	err := dbOf(s.db).Close()
	s.db = nil
	if err == nil && !s.pending {
		s.wals = nil
		err = s.noteWithRoom(nil)
	}
	if err != nil {
		return err
	}
	return s.removeOldLogs()
}

// removeOldLogs removes what a closed Badger would otherwise delete when it opens. If another program holds those
// files, it is better to fail here. A Badger that fails to open keeps its files mapped, and Windows would then refuse
// to delete them for as long as this process runs.
func (s *Store) removeOldLogs() error { return errors.Join(s.removeEmptyWALs(), s.clearValueLog()) }

// noteWithRoom is note that also works on a completely full disk. The frame, which is written in place, then describes
// the previous MANIFEST, as after a crash, and the digests of newer tables are written later.
func (s *Store) noteWithRoom(moved map[crdt.LogID]crdt.Head) error {
	before := s.journal
	err := s.note(moved, false)
	if !errors.Is(err, errTablesLater) {
		return err
	}
	s.manifest, s.tables, s.wals, s.lastWAL = before.manifest, before.tables, before.wals, before.lastWAL
	s.manifest.sum = nil // It has taken in more than that.
	s.state.Lock()
	s.unwritten = true // so that the next note tries again
	s.state.Unlock()
	s.pending = false
	s.findWALs()
	if err := s.followWALs(); err != nil {
		return fmt.Errorf("follow the write-ahead log: %w", err)
	}
	f := s.frame(false)
	f.Tables, f.Manifest = s.heads.last.Tables, s.heads.last.Manifest
	return s.heads.put(f, moved)
}

// restartWALs resets the tracking of write-ahead logs after Badger was reopened, which flushes the old logs to tables
// and restarts their numbering.
func (s *Store) restartWALs() error {
	ids, err := walIDs(s.gen)
	s.wals, s.lastWAL = nil, 0
	for _, id := range ids {
		s.wals, s.lastWAL = append(s.wals, &wal{ID: id, sum: s.files.hasher()}), id
	}
	return errors.Join(err, s.backWALs())
}

// backWALs allocates the blocks of the write-ahead logs, which Badger creates sparse, so that a save succeeds even if
// the disk fills at that moment. If no blocks are left, the next check of the disk notices.
func (s *Store) backWALs() error {
	if !sparseFiles || s.opts.SparseLogs {
		return nil // and on Windows, opening a log would fail while Badger removes it
	}
	for _, w := range s.wals {
		if w.backed {
			continue
		}
		f, err := os.OpenFile(walName(s.gen, w.ID), os.O_RDWR, 0)
		if errors.Is(err, fs.ErrNotExist) {
			continue // a table has been made of it
		}
		if err != nil {
			return err
		}
		info, err := f.Stat()
		if err == nil && info.Size() == 2*s.sizes.memTable {
			err = back(f, info.Size())
		}
		if err = errors.Join(err, f.Close()); err != nil && !DiskFull(err) {
			return fmt.Errorf("back a write-ahead log: %w", err)
		}
		w.backed = true
	}
	return nil
}

// ingestPiece is the number of bytes written between two checks of memory.
const ingestPiece = 1 << 20

// holdsMax bounds how often a write waits in a row: some memory may never come
// back, and an officer's save must not wait for it.
const holdsMax = 50

// hold makes a bulk writer wait until the process is within its memory budget again, since Badger builds its tables in
// the background.
func (s *Store) hold() {
	if s.opts.Busy == nil || s.ingested < ingestPiece {
		return
	}
	s.ingested = 0
	for range holdsMax {
		if !s.opts.Busy() {
			return
		}
		s.pause()
	}
}
