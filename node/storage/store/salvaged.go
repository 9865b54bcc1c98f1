package store

import (
	"maps"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Locals calls f with the local items that were found, by kind and name.
func (s *Salvaged) Locals(f func(kind, name string, value []byte) error) error {
	return s.each(keyLocal, func(key, value []byte) error {
		kind, name, ok := strings.Cut(string(key[1:]), "\x00")
		if !ok {
			return nil
		}
		return f(kind, name, value)
	})
}

// Meta returns the newest salvaged version of a metadata value, or nil if none was found.
func (s *Salvaged) Meta(name string) (value []byte, err error) {
	err = viewScratch(s, func(txn *badger.Txn) error {
		value, err = valueIn(txn, metaKey(name))
		return err
	})
	return value, err
}

// Heads returns the head that each log of the damaged store had, according to the heads file, the damage list and the
// salvaged data. A backup counts only for logs of which the store knows nothing. The hash may be unknown.
func (s *Salvaged) Heads() (map[crdt.LogID]crdt.Head, error) {
	heads := map[crdt.LogID]crdt.Head{}
	maps.Copy(heads, s.known.heads)
	if tables, err := readTables(filepath.Join(s.dir, fileTables), s.opts.Keys); err == nil {
		for _, d := range loadDamage(tables.Damage) {
			if d.Kind == DamagedLog && d.To > heads[d.Log].Seq {
				heads[d.Log] = crdt.Head{Seq: d.To}
			}
		}
	}
	for source := range s.backups + 1 {
		err := s.logsOf(source, func(l Log) error {
			if known, ok := heads[l.ID]; !ok || source == sourceDisk && l.Head.Seq > known.Seq {
				heads[l.ID] = l.Head
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return heads, nil
}

func (s *Salvaged) each(kind byte, f func(key, value []byte) error) error {
	return s.eachAt([]byte{kind}, f)
}

func (s *Salvaged) eachAt(prefix []byte, f func(key, value []byte) error) error {
	return viewScratch(s, func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{Prefix: prefix})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			value, err := it.Item().ValueCopy(nil)
			if err != nil {
				return err
			}
			if err := f(it.Item().Key(), value); err != nil {
				return err
			}
		}
		return nil
	})
}

func viewScratch(s *Salvaged, f func(*badger.Txn) error) error {
	txn := dbOf(s.db).NewTransactionAt(^uint64(0)-1, false)
	defer txn.Discard()
	err := f(txn)
	if s.scratchBad.Load() {
		return errScratch
	}
	return err
}

var errScratch = node.Errorf(node.Unavailable,
	"Ổ đĩa không đọc lại được những gì vừa ghi, nên việc sửa kho dừng lại; kho cũ vẫn như trước. "+
		"Hãy chép thư mục dữ liệu sang ổ đĩa khác rồi sửa ở đó.",
	"the disk can't read what it has just written, so the repair has stopped and the old store is unchanged; "+
		"copy the data directory to another disk, and repair it there")
