package store

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
)

// metaBackup is the prefix of the items that mark when each set's last backup began. Anything written after a mark is
// newer than that backup. They are not backed up.
const metaBackup = "backup/"

// MarkBackup records that a backup to the backup set with this ID begins now, at madeMS, so that a repair can tell
// which items are newer than it.
func (t *Tx) MarkBackup(set [16]byte, madeMS int64) error {
	return t.PutMeta(metaBackup+hex.EncodeToString(set[:]), binary.BigEndian.AppendUint64(nil, uint64(madeMS)))
}

// Age compares a salvaged item with its copy in a backup.
type Age int

// Whether a salvaged item is newer or older than its copy in a backup.
const (
	Unknown Age = iota // the order can't be determined
	Newer
	Older // or the same
)

// Than reports whether the salvaged local item with this kind and name is newer or older than the backup that was made
// to a backup set at madeMS. It returns Unknown if the store has no mark of that backup.
func (s *Salvaged) Than(set [16]byte, madeMS int64, kind, name string) (age Age, err error) {
	err = viewScratch(s, func(txn *badger.Txn) error {
		mark, err := txn.Get(metaKey(metaBackup + hex.EncodeToString(set[:])))
		if errors.Is(err, badger.ErrKeyNotFound) {
			return nil
		}
		if err != nil {
			return err
		}
		b, err := mark.ValueCopy(nil)
		if err != nil || len(b) != 8 || int64(binary.BigEndian.Uint64(b)) != madeMS {
			return err
		}
		item, err := txn.Get(localKey(kind, name))
		if err != nil {
			return err
		}
		if age = Older; item.Version() > mark.Version() {
			age = Newer
		}
		return nil
	})
	return age, err
}

// Whole reports whether the salvage is certainly complete: every relevant file was read without a fault, up to the
// newest commit. Each item found is then the newest version.
func (s *Salvaged) Whole() (bool, error) {
	if len(s.damaged) > 0 || s.ValuesBad > 0 {
		return false, nil
	}
	b, err := s.Meta(metaCommit)
	if err != nil || len(b) != 8 || binary.BigEndian.Uint64(b) < s.known.Commit || s.known.Commit == 0 {
		return false, err
	}
	tables, err := readTables(filepath.Join(s.dir, fileTables), s.opts.Keys)
	if err != nil || tables.Number < s.known.Tables {
		return false, nil // damaged, or an older one: nobody knows which tables there were
	}
	current, err := ReadCurrent(s.dir)
	if err != nil {
		return false, nil
	}
	gen := filepath.Join(s.dir, current.Directory)
	for _, t := range tables.Tables {
		if _, err := os.Stat(table.NewFilename(t.ID, gen)); err != nil {
			return false, nil
		}
	}
	for _, w := range s.known.WALs {
		if _, err := os.Stat(walName(gen, w.ID)); err != nil {
			return false, nil
		}
	}
	return true, nil
}
