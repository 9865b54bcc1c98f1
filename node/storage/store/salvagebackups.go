package store

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Log numbers and generations mean something only within one store. So in the scratch database, the keys of logs'
// states and of records have the number of their source after the first byte.
const (
	sourceDisk   = 0
	sourceNewest = 1 // the first backup that was added
)

// diskVersions is added to the versions of the disk's items, so that they are newer than those of any backup.
const diskVersions = 1 << 32

func ofSource(source uint32, key []byte) []byte { return append(numberKey(key[0], source), key[1:]...) }

// AddBackup adds the items of an [Store.Export] to what was found on the disk; items calls put with each. Add the
// newest backup first. Local items are left out, because only the caller can tell which copy is wanted. After an error
// the items that came before it stay.
func (s *Salvaged) AddBackup(items func(put func(key, value []byte) error) error) error {
	s.backups++
	s.batch = dbOf(s.db).NewManagedWriteBatch()
	err := items(func(key, value []byte) error {
		if len(key) == 0 || key[0] == keyLocal || !exported(key) {
			return nil
		}
		return s.keep(s.backups, key, value, diskVersions-uint64(s.backups))
	})
	return errors.Join(err, batchOf(s.batch).Flush())
}

// keep puts a sound item into the scratch database, unless a repair has no use for it.
func (s *Salvaged) keep(source uint32, key, value []byte, version uint64) error {
	switch key[0] {
	case keyEntry:
		if key, value = salvagedEntry(value); key == nil {
			return nil // Its MAC is good, so this is a fault of the program's. It can't be applied.
		}
	case keySeal:
		var seal wire.Seal
		if wire.Unmarshal(value, MaxValue, &seal) != nil {
			return nil // likewise
		}
		key = sealOfHash(seal.Hash)
	case keyLog, keyRecord:
		key = ofSource(source, key)
	case keyMeta, keyLocal:
	default:
		return nil
	}
	return batchOf(s.batch).SetEntryAt(badger.NewEntry(bytes.Clone(key), bytes.Clone(value)), version)
}

// logsOf calls f with the logs' states that were found in a source.
func (s *Salvaged) logsOf(source uint32, f func(Log) error) error {
	return s.eachAt(numberKey(keyLog, source), func(key, value []byte) error {
		if len(key) != numberKeySize+4 {
			return nil
		}
		l, err := decodeLog(binary.BigEndian.Uint32(key[numberKeySize:]), value)
		if err != nil {
			return nil // Its entries say as much as it would.
		}
		return f(l)
	})
}
