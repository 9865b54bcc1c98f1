package store

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/node"
)

// localSecret begins the kinds of local items that never leave their device, also
// not in a backup: officers' wrapped keys, second factors. A restored device has
// none of them.
const localSecret = "secret"

// notExported lists the key prefixes that backups omit: what each store derives for itself (index rows, counters,
// format), and what a restored device must not reuse. Such a device starts a new incarnation, since its later writes
// are elsewhere, starts a new raft log, and learns again what its peers hold.
var notExported = append([][]byte{
	{keyIndex}, metaKey("format"), metaKey("commit"), metaKey(metaGenerations), metaKey("incarnation"), metaKey("place"), metaKey("raft/"),
	metaKey(metaBackup),
	append([]byte{keyLocal}, localSecret...),
}, localsNotBackedUp()...)

// exportedGeneration is the generation number that records get in a backup, whichever one the store is using.
const exportedGeneration = 1

func exported(key []byte) bool {
	for _, prefix := range notExported {
		if bytes.HasPrefix(key, prefix) {
			return false
		}
	}
	return true
}

// Export calls f with a consistent snapshot of everything that belongs in a backup: keys ascending, values without
// their MACs. The slices are valid only during the call. The store may be written meanwhile. Damaged items are an
// error, and are never exported.
//
// Badger can't be reopened during an export. So Export stops with an error if the store's disk fills meanwhile, but
// continues on a disk that was already full.
func (s *Store) Export(f func(key, value []byte) error) error {
	if err := s.Tend(); err != nil && node.CodeOf(err) != node.ReadOnly {
		return err
	}
	before, err := s.short()
	if err != nil {
		return err
	}
	n := 0
	return s.View(func(tx *Tx) error {
		g, err := tx.generation()
		if err != nil {
			return err
		}
		read := numberKey(keyRecord, g.records)
		return tx.Scan(Scan{Values: true}, func(key, value []byte) (bool, error) {
			if n++; n%exportLooks == 0 && !before {
				if now, err := s.short(); err != nil || now {
					return false, errors.Join(err, errMakesWay)
				}
			}
			if !exported(key) {
				return true, nil
			}
			if key[0] == keyRecord {
				if !bytes.HasPrefix(key, read) {
					return true, nil // of a snapshot that is being loaded, or of one that was left
				}
				key = append(numberKey(keyRecord, exportedGeneration), key[generationKey:]...)
			}
			return true, f(key, value)
		})
	})
}

// exportLooks is how many items an export reads between two checks of the free disk space.
const exportLooks = 1024

var errMakesWay = node.Errorf(node.Unavailable,
	"Ổ đĩa của kho dữ liệu vừa gần đầy, nên việc đọc toàn bộ kho dừng lại để kho được an toàn. Hãy xóa bớt tệp khác rồi chạy lại: sao lưu sẽ đi tiếp từ chỗ dừng.",
	"the store's disk has almost filled up, so this was stopped to keep the store safe: remove other files and run it again; a backup continues where it stopped")

// short reports whether the disk has less room than the store wants.
func (s *Store) short() (bool, error) {
	room, err := s.space.ask(s.dir)
	if err != nil {
		return false, fmt.Errorf("ask how much room the disk has: %w", err)
	}
	return room.Free < s.space.low(room), nil
}

// Limits of one transaction of Load.
const (
	loadBytes = 256 << 10
	loadKeys  = 2048
)

// Load fills a new store with the items of an Export; items calls put with each. They are durable when it returns, and
// the engine builds the indexes afterwards. Use Loaded to read the items back, and then Forget to remove those that
// another version exported and this one doesn't use.
func (s *Store) Load(items func(put func(key, value []byte) error) error) error {
	if err := s.fill(items); err != nil {
		return fmt.Errorf("load the store: %w", err)
	}
	return nil
}

// Loaded calls f with the items that Load has stored, keys ascending, so that a restore can be verified.
func (s *Store) Loaded(f func(key, value []byte) error) error { return s.walkAll(f) }

// Forget removes the loaded items that this version's Export would have omitted.
func (s *Store) Forget() error {
	return s.Update(func(tx *Tx) error {
		for _, prefix := range notExported {
			if own(prefix) {
				continue
			}
			keys, err := tx.keys(Scan{Prefix: prefix}, MaxKeys)
			if err != nil {
				return err
			}
			for _, k := range keys {
				if err := tx.Delete(k); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// own reports whether a key is one that stores never copy: an index row, the commit counter or the generations' state.
func own(key []byte) bool {
	return key[0] == keyIndex || bytes.Equal(key, metaKey(metaCommit)) || bytes.Equal(key, metaKey(metaGenerations))
}

type loader struct {
	store *Store
	rows  [][2][]byte
	bytes int
}

func (l *loader) add(key, value []byte) error {
	if len(l.rows) == loadKeys || len(l.rows) > 0 && l.bytes+len(key)+len(value) > loadBytes {
		if err := l.write(); err != nil {
			return err
		}
	}
	l.rows = append(l.rows, [2][]byte{bytes.Clone(key), append([]byte{}, value...)})
	l.bytes += len(key) + len(value)
	return nil
}

// fill writes the items that a source yields into the store, in batches.
func (s *Store) fill(items func(put func(key, value []byte) error) error) error {
	l := loader{store: s}
	if err := items(l.add); err != nil {
		return err
	}
	return l.write()
}

func (l *loader) write() error {
	err := l.store.Update(func(tx *Tx) error {
		for _, row := range l.rows {
			if err := tx.Put(row[0], row[1]); err != nil {
				return err
			}
		}
		return nil
	})
	l.rows, l.bytes = l.rows[:0], 0
	step("some items are written")
	return err
}
