package store

import (
	"context"
	"encoding/binary"
	"errors"
	"iter"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// What compaction took out of the logs is in the records alone. Where it did, they are
// worth saving: as a snapshot, on which the entries that are left follow.

// Compacted says where a log continues after compaction: the last entry that was dropped,
// and the checkpoint that it cited or inherited.
type Compacted struct {
	Head crdt.Head
	Cite crdt.Cite
}

// Compacted lists the logs from which compaction had dropped entries, according to what
// was found.
func (s *Salvaged) Compacted() (map[crdt.LogID]Compacted, error) {
	logs := map[crdt.LogID]Compacted{}
	err := s.view(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte{keyLog}})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			b, err := it.Item().ValueCopy(nil)
			if err != nil {
				return err
			}
			key := it.Item().Key()
			if len(key) != 5 {
				continue
			}
			l, err := decodeLog(binary.BigEndian.Uint32(key[1:]), b)
			if err != nil || l.Dropped.Seq == 0 {
				continue
			}
			if l.Cite, err = citeAfter(txn, l); err != nil {
				return err
			}
			logs[l.ID] = Compacted{l.Dropped, l.Cite}
		}
		return nil
	})
	return logs, err
}

// citeAfter returns the checkpoint that a compacted log's first remaining entry cites or inherits, which is no older
// than that of the entry before. If no entry remains it returns the log's own.
func citeAfter(txn *badger.Txn, l Log) (crdt.Cite, error) {
	item, err := txn.Get(seqKey(keyEntry, l.number, l.Dropped.Seq+1))
	if errors.Is(err, badger.ErrKeyNotFound) {
		return l.Cite, nil
	}
	if err != nil {
		return l.Cite, err
	}
	b, err := item.ValueCopy(nil)
	if e, ok := decodeStored(b); ok {
		return e.Cite, err
	}
	return l.Cite, err
}

// Records yields the salvaged records of the current generation, each in its newest readable version. It reads the
// store's files again. An error ends the sequence.
func (s *Salvaged) Records(ctx context.Context) iter.Seq2[*crdt.Record, error] {
	return func(yield func(*crdt.Record, error) bool) {
		err := s.pass(ctx, recordKinds)
		var g Generations
		if err == nil {
			b, metaErr := s.Meta(metaGenerations)
			if g, err = decodeGenerations(b); err == nil {
				err = metaErr
			}
		}
		if err == nil {
			err = s.eachAt(numberKey(keyRecord, g.Records), func(_, value []byte) error {
				r, err := wire.DecodeRecord(value)
				if err != nil {
					s.ValuesBad++ // of a good MAC, so a fault of the program's
					return nil
				}
				if !yield(r, nil) {
					return errEnough
				}
				return ctx.Err()
			})
		}
		if err != nil && !errors.Is(err, errEnough) {
			yield(nil, err)
		}
	}
}

var errEnough = errors.New("no more is wanted")
