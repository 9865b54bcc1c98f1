package store

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/gofrs/flock"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Options configures how Open opens a store.
type Options struct {
	Log  *slog.Logger
	Keys keyring.Keys
	Now  func() time.Time // timestamps damage when it is found; may be nil
	// Ballast is the size in bytes of the file that is given up when the disk fills;
	// 0 is 24 MiB, negative none.
	Ballast int64
	// SparseLogs allocates no blocks ahead for the write-ahead logs. A disk that fills suddenly can then crash the
	// process, so it is only for data that may be thrown away.
	SparseLogs bool
	// Room says how much of a directory's disk is free; nil asks the system.
	Room func(dir string) (Room, error)
	// Busy reports that the process is over its memory budget. A bulk writer then waits, by calling Pause, for at most
	// a second per MiB written. nil means never.
	Busy  func() bool
	Pause func() // nil: 20 ms
	// ServerMemory is how many bytes of memory a server has. With it, a growing store takes larger tables and caches.
	// It is 0 on an office's machine.
	ServerMemory uint64
	// Without disables integrity checks. It is for tests only, which tools/lint enforces.
	Without Rules
	// Unconverted opens a store of an older format as it is, so that the former program can still read it.
	Unconverted bool

	format uint32 // 0: the newest
	early  bool   // verify all tables before the first read
	held   bool   // don't verify tables in the background
	frozen bool   // run no compaction
	// replace writes the tables file; nil: replaceFile.
	replace func(name string, b []byte) error
}

func (o Options) layout() uint32 {
	if o.format == 0 {
		return newest
	}
	return o.format
}

// Open opens the store in a directory, or makes one where there is none. It refuses a
// directory that another process has open, an unknown format and wrong keys, each with a
// sentence for people.
//
// Damage lists what isn't as it was written. A store whose damage has no known extent is
// opened for reading only. One of an older format is converted first (migrate.go).
func Open(dir string, opts Options) (*Store, error) {
	if err := opts.check(); err != nil {
		return nil, fmt.Errorf("open the store %s: %w", dir, err)
	}
	if c, err := ReadCurrent(dir); err == nil && opts.Unconverted && uint32(c.Format) < newest {
		return OpenAs(dir, opts, uint32(c.Format))
	}
	if err := migrate(dir, opts); err != nil {
		return nil, err
	}
	return openAs(dir, opts)
}

// openAs opens a store of the format that the options say.
func openAs(dir string, opts Options) (*Store, error) {
	s := &Store{
		dir: dir, opts: opts, stirs: make(chan struct{}, 1), stopped: make(chan struct{}),
		macs:  valueMACs{newDigester(opts.Keys, purposeValue), opts.Keys.StoreID, opts.layout()},
		files: newDigester(opts.Keys, purposeFile),
	}
	s.watchers = map[string][]func(string, []byte){}
	s.heads = &headsFile{
		name: s.path(fileHeads), keys: opts.Keys, mac: newDigester(opts.Keys, purposeHeads), sync: syncData,
		heads: map[crdt.LogID]crdt.Head{},
	}
	s.tablesOut = tablesWriter{name: s.path(fileTables), keys: opts.Keys}
	if err := s.open(); err != nil {
		if noBlock(err) && node.CodeOf(err) == node.Internal {
			err = noRoomToOpen(dir, err)
		}
		return nil, errors.Join(err, s.abandon())
	}
	return s, nil
}

func (s *Store) path(name string) string { return filepath.Join(s.dir, name) }

func (s *Store) open() error {
	if err := atomicfile.MakeDir(s.dir); err != nil {
		return fmt.Errorf("make the data directory: %w", err)
	}
	if err := s.lock(); err != nil {
		return err
	}
	if err := s.findGeneration(); err != nil {
		return err
	}
	if err := s.prepareRoom(); err != nil {
		return err
	}
	if err := s.makeGeneration(); err != nil {
		return fmt.Errorf("make the store: %w", err)
	}
	i, err := s.inspect()
	if err != nil {
		return err
	}
	if err := i.noteOpening(); err != nil {
		return err
	}
	if i.suspect && s.opts.keeps(RuleProbe) {
		if err := s.probe(); err != nil {
			return err
		}
	}
	if err := i.readFiles(); err != nil { // the copy has made tables, too
		return fmt.Errorf("inspect the store: %w", err)
	}
	if err := s.openBadger(); err != nil {
		return err
	}
	if err := s.begin(i); err != nil {
		return err
	}
	if err := s.space.restock(s.dir); err != nil {
		return err
	}
	s.readBehind()
	return nil
}

// abandon releases the resources of a store that failed to open.
func (s *Store) abandon() error {
	var errs []error
	if s.db != nil {
		errs = append(errs, dbOf(s.db).Close())
	}
	errs = append(errs, s.heads.close())
	if s.unlock != nil {
		errs = append(errs, s.unlock())
		s.unlock = nil
	}
	return errors.Join(errs...)
}

// lock keeps other programs out of the store. Badger's own lock is not used: Badger releases it only by closing its
// file, so a child process that is starting at that moment holds it on, and the store could not be reopened.
func (s *Store) lock() error {
	l := flock.New(s.path(fileLock))
	held, err := l.TryLock()
	if err != nil {
		return fmt.Errorf("lock the store %s: %w", s.dir, err)
	}
	if !held {
		return taken(s.dir)
	}
	s.unlock = l.Unlock
	return nil
}

func taken(dir string) error {
	dir = filepath.Dir(filepath.Clean(dir))
	return node.Errorf(node.Unavailable,
		"Một chương trình khác đang dùng thư mục %s. Hãy đóng nó trước, hoặc chọn thư mục khác.",
		"another program is using the directory %s; close it first, or choose another directory", dir)
}

// findGeneration reads CURRENT. It rewrites a damaged one if the heads file proves the keys right. Without one, the
// store is new or its creation was interrupted.
func (s *Store) findGeneration() error {
	c, err := ReadCurrent(s.dir)
	s.gen = s.path(firstGen)
	if node.CodeOf(err) == node.Damaged && (c.Format == 0 && !s.ours() || c.Format != 0 && uint32(c.Format) != s.opts.layout()) {
		return err
	}
	switch {
	case err == nil && c.StoreID != s.opts.Keys.StoreID:
		if s.ours() {
			break
		}
		return node.Errorf(node.Invalid,
			"Khóa không phải của kho %s.", "the keys are not those of the store %s", s.dir)
	case err == nil && c.authentic(s.opts.Keys):
		s.gen = s.path(c.Directory)
		return nil
	case err == nil && !s.ours():
		return node.Errorf(node.Invalid,
			"Khóa không mở được kho %s, hoặc cả hai tệp CURRENT và heads đều bị hỏng.",
			"the keys don't open the store %s, or both its files CURRENT and heads are damaged", s.dir)
	case errors.Is(err, fs.ErrNotExist) && !s.ours():
		return s.refuseTables() // new
	case err != nil && node.CodeOf(err) != node.Damaged && !errors.Is(err, fs.ErrNotExist):
		return err
	}
	return s.restoreCurrent()
}

// ours reports whether the heads file was written with the keys that the store is being opened with.
func (s *Store) ours() bool {
	k, err := readHeads(s.path(fileHeads), s.opts.Keys)
	return (err == nil || errors.Is(err, errHeads)) && k.Commit > 0
}

// restoreCurrent rewrites a damaged CURRENT file to name the store's generation. It fails unless there is just one.
func (s *Store) restoreCurrent() error {
	gens, err := osfile.Match(s.dir, "g*")
	if err != nil {
		return err
	}
	gens = slices.DeleteFunc(gens, func(g string) bool { return !generation(filepath.Base(g)) })
	if len(gens) != 1 {
		return node.Errorf(node.Damaged, "Tệp CURRENT của kho %s bị hỏng, và có %d thế hệ dữ liệu. Hãy dùng `vungxa repair`.",
			"the file CURRENT of the store %s is damaged, and there are %d generations; use `vungxa repair`", s.dir, len(gens))
	}
	s.gen = gens[0]
	s.found(Damage{Kind: DamagedFile, Place: fileCurrent})
	if err := s.aside(s.path(fileCurrent)); err != nil {
		return err
	}
	return writeCurrent(s.dir, filepath.Base(s.gen), s.opts)
}

// makeGeneration creates a new store's files: Badger's directory, its encryption key, and last of all CURRENT, which
// marks the directory as a store.
func (s *Store) makeGeneration() error {
	for _, name := range []string{fileCurrent, fileHeads, fileTables} {
		if err := atomicfile.Sweep(s.path(name)); err != nil {
			return err
		}
	}
	if exists(s.path(fileCurrent)) {
		return nil
	}
	if err := atomicfile.MakeDir(s.gen); err != nil {
		return err
	}
	if err := s.makeBadgerKey(); err != nil {
		return err
	}
	if err := s.syncBadgerKey(); err != nil {
		return err
	}
	return writeCurrent(s.dir, filepath.Base(s.gen), s.opts)
}

// makeBadgerKey draws Badger's data key. Badger would do that itself, unless the
// clock says that it is within the key's lifetime of 1970: then it would write
// everything in the clear. So the key is made here, and never rotated: a new key
// comes with a new generation.
func (s *Store) makeBadgerKey() error {
	if !s.opts.keeps(RuleEncryption) {
		return nil
	}
	registry, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{
		Dir: s.gen, EncryptionKey: s.badgerKey(), EncryptionKeyRotationDuration: math.MinInt64,
	})
	if err != nil {
		return err
	}
	if key, err := registry.DataKey(1); err == nil && key != nil {
		return registry.Close() // its making was interrupted here
	}
	_, err = registry.LatestDataKey()
	return errors.Join(err, registry.Close())
}

// syncBadgerKey makes the key registry durable. On Windows Badger syncs no directory, and relies on
// write-through for the file, which a disk may ignore.
func (s *Store) syncBadgerKey() error {
	if !s.opts.keeps(RuleEncryption) {
		return nil
	}
	return errors.Join(osfile.SyncFile(filepath.Join(s.gen, badger.KeyRegistryFileName)), atomicfile.SyncDir(s.gen))
}

func (s *Store) badgerKey() []byte {
	if !s.opts.keeps(RuleEncryption) {
		return nil
	}
	key := s.opts.Keys.Derive(purposeBadger)
	return key[:]
}

// begun reports whether err is due to a log file that a crash left empty. Badger fails on such a file with a spurious
// error (its issue 2207), but has initialized it by then. There may be one of each kind of log.
func begun(err error) bool { return err != nil && strings.Contains(err.Error(), "Create a new file") }

// openBadger opens Badger; a panic of it becomes an error.
func (s *Store) openBadger() (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = openError(s.dir, fmt.Errorf("badger: %v", r))
		}
	}()
	s.sizes, s.lastItems = s.wantedSizes().fitting(s.gen), nil
	s.manifest.sum = nil  // Badger may have shortened or replaced it, so all of it is read next.
	s.merge.marks.clear() // Badger may use the IDs of removed tables again.
	o := s.sizes.badgerOptions(s.gen, s.badgerKey(), s.opts)
	o.Logger = s.badgerLogger()
	if s.distrusted() || s.space.resting || s.opts.frozen {
		// They would read what can't be believed, write where there is no room, or put a copy's records at risk.
		o = o.WithNumCompactors(0).WithNumLevelZeroTablesStall(math.MaxInt32)
	}
	if s.db, err = openAnyway(o); err != nil {
		s.db = nil
		return openError(s.dir, err)
	}
	s.fitIndexCache()
	return nil
}

func openAnyway(o badger.Options) (*badger.DB, error) { return tryAgain(badger.Open, o) }

func tryAgain(open func(badger.Options) (*badger.DB, error), o badger.Options) (*badger.DB, error) {
	db, err := open(o)
	for again := 0; again < 3 && begun(err); again++ {
		db, err = open(o)
	}
	return db, err
}

func openError(dir string, err error) error {
	if noBlock(err) {
		return noRoomToOpen(dir, err)
	}
	return node.Errorf(node.Damaged,
		"Không mở được kho dữ liệu %s: %w. Hãy dùng `vungxa repair`, hoặc khôi phục từ bản sao lưu.",
		"can't open the store %s: %w; use `vungxa repair`, or restore a backup", dir, err)
}

// begin resumes after Badger has opened. It compares Badger's state with the heads and tables files, scrubs the store
// if they differ, and rewrites both files.
func (s *Store) begin(i *inspection) error {
	if err := s.readCommit(i); err != nil {
		return err
	}
	// A compaction may lose keys at any moment. What is read before the comparison can't make the heads file forget them.
	held, err := i.heldHeads()
	if err != nil {
		return err
	}
	if err := i.settleHeads(); err != nil {
		return err
	}
	if i.suspect || s.distrusted() { // the latter by what was read just now
		if _, err := s.scrubKeys(context.Background(), nil); err != nil {
			return fmt.Errorf("check the store: %w", err)
		}
	}
	if err := s.takeUp(i, held); err != nil {
		return err
	}
	s.recovered.Unknown = i.lost
	// What the heads file knows of logs of this device must not be forgotten before
	// the engine has acted on it: it is written again with the next commit.
	if s.pending = s.recovered.any(); s.pending {
		return nil
	}
	return s.noteWithRoom(nil)
}

// readCommit reads the commit number and the format.
func (s *Store) readCommit(i *inspection) error {
	return s.View(func(tx *Tx) error {
		b, err := tx.Get(metaKey(metaCommit))
		if err == nil && len(b) == 8 {
			s.commit = binary.BigEndian.Uint64(b)
		}
		if node.CodeOf(err) == node.Damaged {
			err = nil // on the list; the heads file knows a number
		}
		return err
	})
}

// takeUp starts tracking Badger's files after Badger has opened, so that note can record their state at each commit.
func (s *Store) takeUp(i *inspection, held map[crdt.LogID]crdt.Head) error {
	ids, err := walIDs(s.gen)
	if err != nil {
		return err
	}
	for _, id := range slices.Sorted(maps.Keys(i.wals)) { // also those that Badger has made tables of already
		s.wals, s.lastWAL = append(s.wals, i.wals[id]), id
	}
	for _, id := range ids {
		if i.wals[id] == nil {
			s.wals, s.lastWAL = append(s.wals, &wal{ID: id, sum: s.files.hasher()}), id
		}
	}
	if s.tables.Registry == nil {
		s.tables.Registry, err = os.ReadFile(filepath.Join(s.gen, badger.KeyRegistryFileName))
	}
	s.tables.Number = max(i.before.Number, i.known.Tables)
	s.commit = max(s.commit, i.known.Commit)
	s.heads.last = i.known.frame
	s.state.Lock()
	s.unwritten = true
	s.state.Unlock()
	if i.lost {
		maps.Copy(s.heads.heads, i.known.heads)
	}
	maps.Copy(s.heads.heads, held)
	return err
}

// heldHeads returns the heads of the stored logs.
func (i *inspection) heldHeads() (map[crdt.LogID]crdt.Head, error) {
	held := map[crdt.LogID]crdt.Head{}
	return held, i.unread(i.View(func(tx *Tx) error {
		return tx.Logs(func(l Log) error {
			held[l.ID] = l.Head
			return nil
		})
	}))
}
