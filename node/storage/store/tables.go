package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2"
)

// tableMark describes a Badger table file for integrity checks: its MANIFEST entry, digest (Sum) and key range.
type tableMark struct {
	_           struct{} `cbor:",toarray"`
	ID          uint64
	Level       uint32
	Key         uint64
	Compression uint32
	Size        int64
	Sum         []byte
	First, Last []byte
}

// fileSum is the size and digest of a whole file.
func (d *digester) fileSum(name string, buffer []byte) (size int64, sum []byte, err error) {
	f, err := openShared(name)
	if err != nil {
		return 0, nil, err
	}
	defer f.Close() // nothing was written
	h := d.hasher()
	defer d.pool.Put(h)
	size, err = io.CopyBuffer(h, struct{ io.Reader }{f}, buffer)
	return size, h.Sum(nil), err
}

// markTables returns the digest and key range of each table that a MANIFEST names. Those in before keep their digests,
// since a table never changes. gone reports that Badger has removed one of the tables meanwhile.
func (s *Store) markTables(m manifest, before map[uint64]tableMark) (marks []tableMark, gone bool, err error) {
	for _, id := range slices.Sorted(maps.Keys(m.live)) {
		entry := m.live[id]
		mark, known := before[id]
		if !known {
			mark, err = s.markTable(id, entry)
		}
		if errors.Is(err, errGone) {
			return nil, true, nil
		}
		if err != nil {
			return nil, false, fmt.Errorf("digest a table: %w", err)
		}
		mark.Level, mark.Key, mark.Compression = entry.level, entry.key, entry.compression
		marks = append(marks, mark)
	}
	return marks, false, nil
}

// errGone reports that Badger removed a table's file while it was being read.
var errGone = errors.New("the table is gone")

// markTable digests a table of a Badger that runs. A compaction may end the table
// meanwhile: Badger empties the file and then removes it.
func (s *Store) markTable(id uint64, t manifestTable) (tableMark, error) {
	if mark, ok := s.merge.marks.take(id); ok {
		return mark, nil
	}
	name := table.NewFilename(id, s.gen)
	key, err := s.dataKey(t.key)
	if err != nil {
		return tableMark{}, err
	}
	mark := tableMark{ID: id}
	if mark.Size, mark.Sum, err = s.files.fileSum(name, s.buffer()); err == nil {
		if mark.First, mark.Last, err = tailKeys(name, mark.Size, key, s.buffer()); err == nil {
			return mark, nil
		}
	}
	if info, serr := os.Stat(name); mark.Size == 0 || serr != nil || info.Size() != mark.Size {
		return tableMark{}, errGone
	}
	return tableMark{}, err
}

// finishedTable digests a table that the MANIFEST may not name yet. It fails unless the table's end is there, which
// Badger writes last.
func (d *digester) finishedTable(name string, key *pb.DataKey, buffer []byte) (mark tableMark, err error) {
	info, err := os.Stat(name)
	if err != nil {
		return mark, err
	}
	if mark.First, mark.Last, err = tailKeys(name, info.Size(), key, buffer); err != nil {
		return mark, err
	}
	if mark.Size, mark.Sum, err = d.fileSum(name, buffer); err == nil && mark.Size != info.Size() {
		err = errGone
	}
	return mark, err
}

// dataKey returns the key that Badger encrypts files with, by its id in Badger's key registry.
func (s *Store) dataKey(id uint64) (*pb.DataKey, error) {
	registry, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: s.gen, ReadOnly: true, EncryptionKey: s.badgerKey()})
	if err != nil {
		return nil, err
	}
	return registry.DataKey(id)
}

// sound checks a table against Badger's own checksums, never through a mapping.
func (s *Store) sound(id uint64, t manifestTable) bool {
	b, err := os.ReadFile(table.NewFilename(id, s.gen))
	if err != nil {
		return false
	}
	return guard(func() error {
		key, err := s.dataKey(t.key)
		if err != nil {
			return err
		}
		indexes, err := ristretto.NewCache(&ristretto.Config[uint64, *fb.TableIndex]{NumCounters: 10, MaxCost: 1 << 30, BufferItems: 1})
		if err != nil {
			return err
		}
		defer indexes.Close()
		tbl, err := table.OpenInMemoryTable(b, id, &table.Options{
			DataKey: key, Compression: options.CompressionType(t.compression), ChkMode: options.OnTableRead, IndexCache: indexes, BlockSize: blockSize, ReadOnly: true,
		})
		if err != nil {
			return err
		}
		return tbl.VerifyChecksum()
	}) == nil
}

// checkTables verifies each table in the MANIFEST against its digest, or defers that. A table without a digest was
// written just before the process ended, and is checked by Badger's own checksums.
func (i *inspection) checkTables() error {
	if !i.opts.keeps(RuleTables) {
		return nil
	}
	m, _, err := readManifest(i.gen, 0)
	if err != nil {
		return ignore(err, errManifest, fs.ErrNotExist) // noted, or a new store
	}
	marks := i.before.byID()
	ids := slices.Sorted(maps.Keys(m.live))
	if left := i.calm(m, marks); left != nil {
		i.leaveUnread(left)
		ids = slices.DeleteFunc(ids, func(id uint64) bool {
			_, known := marks[id]
			return known && m.live[id].level > 0
		})
		i.tables.Tables = left
	}
	sound := make([]bool, len(ids))
	err = inParallel(len(ids), func(n int, buffer []byte) (err error) {
		mark, known := marks[ids[n]]
		if known {
			sound[n], err = i.files.checkTable(i.gen, mark, buffer)
			return err
		}
		sound[n] = i.sound(ids[n], m.live[ids[n]])
		return nil
	})
	if err != nil {
		return err
	}
	for n, id := range ids {
		mark, known := marks[id]
		switch {
		case sound[n] && known:
			i.tables.Tables = append(i.tables.Tables, mark)
		case sound[n]:
		case known && mark.Last != nil:
			i.wrong(table.IDToFilename(id))
			i.distrust(table.IDToFilename(id), mark.First, mark.Last)
		default:
			i.wrong(table.IDToFilename(id))
			i.distrustAll(table.IDToFilename(id))
		}
	}
	return nil
}

// calm returns the tables that can be checked against their digests later: those below level 0, provided that nothing
// else is wrong, and that each has its size and ends as it should. Level 0 has a few, which every read goes through.
//
// After a crash only a large store puts the check off, because reading it all would keep a province waiting for
// minutes. Its newest tables have no digest yet, and are checked at once.
func (i *inspection) calm(m manifest, marks map[uint64]tableMark) (left []tableMark) {
	if !i.known.Clean && !i.Large() || i.suspect || i.lost || len(i.Damage()) > 0 || i.opts.early {
		return nil
	}
	for id, t := range m.live {
		mark, known := marks[id]
		if !known && !i.known.Clean {
			continue
		}
		if !known || mark.Last == nil || t != (manifestTable{mark.Level, mark.Key, mark.Compression}) {
			return nil
		}
		if t.level > 0 {
			left = append(left, mark)
		}
	}
	if !i.tails(left) {
		return nil
	}
	return left
}

// checkTable reports whether a table's file is the one that was digested.
func (d *digester) checkTable(dir string, t tableMark, buffer []byte) (bool, error) {
	name := table.NewFilename(t.ID, dir)
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil || info.Size() != t.Size {
		return false, err
	}
	_, sum, err := d.fileSum(name, buffer)
	return string(sum) == string(t.Sum), err
}
