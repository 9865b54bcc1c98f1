package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/y"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// Salvaged is what could be read of a damaged store. Badger gives up a whole store for
// one bad block, or ends the program, so the store's files are read here piece by piece,
// without opening or changing it. Every value with a good MAC counts, as the MAC covers
// the item's key too, and nothing else does.
//
// Any copy of an entry or a seal is right, since they are never written twice. Of other
// items the newest readable copy is taken, which may not be the newest that was written.
// Deletions have no MAC, so they count only where a checksum shows that they weren't
// damaged by accident.
type Salvaged struct {
	Tables, TablesBad int    // files that could be read, at least in part, and others
	Values, ValuesBad uint64 // items with a good MAC, and items without

	dir        string
	opts       Options
	scratch    string
	scratchBad atomic.Bool // Badger couldn't read a table of the scratch database
	kinds      []byte      // that the pass takes
	db         hiddenDB
	macs       valueMACs
	registries []*badger.KeyRegistry
	batch      hiddenBatch
	known      known // what the heads file says
	damaged    []string
	backups    uint32 // how many were added
	hasRecords bool   // the pass for the disk's records has run
}

// Salvage reads what it can of a store into a scratch directory beside it, which Close
// removes. The scratch is encrypted under the store's key.
func Salvage(ctx context.Context, dir string, opts Options) (_ *Salvaged, err error) {
	if err := opts.check(); err != nil {
		return nil, err
	}
	s := &Salvaged{
		dir: dir, opts: opts,
		scratch: filepath.Clean(dir) + scratchSuffix,
		macs:    valueMACs{newDigester(opts.Keys, purposeValue), opts.Keys.StoreID, opts.layout()},
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()
	if err := s.makeScratch(opts); err != nil {
		return nil, fmt.Errorf("save what can be read: %w", err)
	}
	s.known, err = readHeads(filepath.Join(dir, fileHeads), opts.Keys)
	if err != nil {
		s.damaged = append(s.damaged, fileHeads)
	}
	return s, s.pass(ctx, logKinds)
}

// The kinds of items that a pass reads. Logs and local items come first. Of the derived data only records are salvaged.
var (
	logKinds    = []byte{keyEntry, keySeal, keyMeta, keyLocal, keyLog}
	recordKinds = []byte{keyRecord}
)

// pass reads all of the damaged store's files, and salvages the items whose keys are of the given kinds.
func (s *Salvaged) pass(ctx context.Context, kinds []byte) error {
	s.kinds, s.Tables, s.TablesBad, s.batch = kinds, 0, 0, dbOf(s.db).NewManagedWriteBatch()
	gens, err := osfile.Match(s.dir, "g*")
	if err != nil {
		return err
	}
	for _, gen := range gens {
		if !generation(filepath.Base(gen)) {
			continue
		}
		if err := s.readGeneration(ctx, s.dir, gen, s.opts); err != nil {
			return fmt.Errorf("save what can be read: %w", err)
		}
	}
	return batchOf(s.batch).Flush()
}

func (s *Salvaged) makeScratch(opts Options) (err error) {
	if err := os.RemoveAll(s.scratch); err != nil {
		return err
	}
	if err := os.MkdirAll(s.scratch, 0o700); err != nil {
		return err
	}
	key := opts.Keys.Derive("salvage 1")
	// Not synced: after a crash it is made again.
	o := badgerOptions(s.scratch, key[:], opts).WithSyncWrites(false)
	db, err := badger.OpenManaged(o.WithLogger(tableWatch{o.Logger, func(tableMark) { s.scratchBad.Store(true) }}))
	if err == nil {
		s.db = db
	}
	return err
}

// Close removes the scratch directory.
func (s *Salvaged) Close() error {
	var errs []error
	if s.batch != nil {
		batchOf(s.batch).Cancel()
	}
	if s.db != nil {
		errs = append(errs, dbOf(s.db).Close())
	}
	for _, r := range s.registries {
		errs = append(errs, r.Close())
	}
	return errors.Join(append(errs, os.RemoveAll(s.scratch))...)
}

// Damaged names the files that could not be read whole.
func (s *Salvaged) Damaged() []string { return s.damaged }

// readGeneration reads all of Badger's files in a directory. One that can't be read
// is passed over.
func (s *Salvaged) readGeneration(ctx context.Context, dir, gen string, opts Options) error {
	key, err := s.dataKey(dir, gen, opts)
	if err != nil {
		return err
	}
	for _, suffix := range []string{".sst", walSuffix} {
		ids, err := fileIDs(gen, suffix)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := s.readFile(gen, id, suffix, key); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Salvaged) readFile(gen string, id uint64, suffix string, key *pb.DataKey) error {
	r := fileReader{key: key, item: s.take, bad: &s.ValuesBad}
	name, read := filepath.Join(gen, fmt.Sprintf("%06d.sst", id)), r.table
	if suffix == walSuffix {
		name, read = walName(gen, id), r.wal
	}
	b, unread, err := readAround(name)
	if err != nil {
		s.bad(name)
		return nil
	}
	bad := s.ValuesBad
	s.ValuesBad += uint64(unread)
	switch err := guard(func() error { return read(b) }); {
	case isUnreadable(err):
		s.bad(name)
	case err != nil:
		return err
	default:
		s.Tables++
		if s.ValuesBad > bad {
			s.name(name)
		}
	}
	return nil
}

func (s *Salvaged) bad(name string) {
	s.TablesBad++
	s.name(name)
}

// name puts a file on the list of those that couldn't be read whole.
func (s *Salvaged) name(file string) {
	if file = filepath.Base(file); !slices.Contains(s.damaged, file) {
		s.damaged = append(s.damaged, file)
	}
}

// dataKey is Badger's own key, from its registry or the copy that the tables file
// keeps.
func (s *Salvaged) dataKey(dir, gen string, opts Options) (*pb.DataKey, error) {
	badgerKey := opts.Keys.Derive(purposeBadger)
	key, err := s.keyIn(gen, badgerKey[:])
	if err == nil {
		return key, nil
	}
	s.name(badger.KeyRegistryFileName)
	tables, tablesErr := readTables(filepath.Join(dir, fileTables), opts.Keys)
	if tablesErr != nil || len(tables.Registry) == 0 {
		return nil, node.Errorf(node.Damaged,
			"Khóa mã hóa của kho (KEYREGISTRY) và bản chép của nó đều hỏng nên không đọc lại được gì từ đĩa: %w. Hãy dùng bản sao lưu.",
			"the store's encryption key (KEYREGISTRY) and its copy are both damaged, so nothing can be read from the disk: %w; use a backup", err)
	}
	copied := filepath.Join(s.scratch, "registry")
	if err := os.MkdirAll(copied, 0o700); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(copied, badger.KeyRegistryFileName), tables.Registry, 0o600); err != nil {
		return nil, err
	}
	return s.keyIn(copied, badgerKey[:])
}

func (s *Salvaged) keyIn(dir string, badgerKey []byte) (key *pb.DataKey, err error) {
	err = guard(func() error {
		if _, err := os.Stat(filepath.Join(dir, badger.KeyRegistryFileName)); err != nil {
			return err
		}
		r, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: dir, ReadOnly: true, EncryptionKey: badgerKey})
		if err != nil {
			return err
		}
		s.registries = append(s.registries, r)
		key, err = r.DataKey(1)
		if err == nil && key == nil {
			err = errUnreadable
		}
		return err
	})
	return key, err
}

// take copies a salvaged item into the scratch database, if its MAC is good. versioned is its key followed by its
// Badger version, and meta has Badger's flags for it.
func (s *Salvaged) take(versioned []byte, meta byte, value []byte) error {
	if len(versioned) <= 8 {
		s.ValuesBad++
		return nil
	}
	key, version := y.ParseKey(versioned), diskVersions+y.ParseTs(versioned)
	if len(key) == 0 || bytes.HasPrefix(key, []byte("!badger!")) || !bytes.Contains(s.kinds, key[:1]) || meta&metaPointer != 0 {
		return nil
	}
	if meta&metaDeleted != 0 {
		if key[0] == keyEntry || key[0] == keySeal {
			return nil // any copy is the right one
		}
		if key[0] == keyLog || key[0] == keyRecord {
			key = ofSource(sourceDisk, key)
		}
		return batchOf(s.batch).DeleteAt(bytes.Clone(key), version)
	}
	plain, ok := s.macs.open(key, value)
	if !ok {
		s.ValuesBad++
		return nil
	}
	s.Values++
	return s.keep(sourceDisk, key, plain, version)
}
