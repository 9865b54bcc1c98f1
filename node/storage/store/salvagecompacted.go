package store

import (
	"context"
	"errors"
	"iter"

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

// base returns the source whose logs and records form the snapshot: the newest backup, or else the disk.
func (s *Salvaged) base() uint32 { return min(s.backups, sourceNewest) }

// Compacted lists the logs from which compaction had dropped entries, according to the newest backup that was added, or
// else to the disk.
func (s *Salvaged) Compacted() (map[crdt.LogID]Compacted, error) {
	logs := map[crdt.LogID]Compacted{}
	err := s.logsOf(s.base(), func(l Log) error {
		if l.Dropped.Seq == 0 {
			return nil
		}
		cite, err := s.citeAfter(l)
		logs[l.ID] = Compacted{l.Dropped, cite}
		return err
	})
	return logs, err
}

// citeAfter returns the checkpoint that a compacted log's first remaining entry cites or inherits, which is no older
// than that of the entry before. If no entry remains it returns the log's own.
func (s *Salvaged) citeAfter(l Log) (crdt.Cite, error) {
	key, cite := entryOfLog(l.ID, l.Dropped.Seq+1, crdt.Hash{}), l.Cite
	err := s.eachAt(key[:len(key)-hashSize], func(_, value []byte) error {
		stored, _ := decodeStored(value[salvagedEntryAt:]) // It was decoded when it was found.
		cite = stored.Cite
		return nil
	})
	return cite, err
}

// Records yields the records that go with Compacted, each in its newest readable version. An error ends the sequence.
func (s *Salvaged) Records(ctx context.Context) iter.Seq2[*crdt.Record, error] {
	return s.records(ctx, func() ([]byte, error) {
		if s.base() != sourceDisk {
			return numberKey(keyRecord, s.base()), nil
		}
		b, metaErr := s.Meta(metaGenerations)
		g, err := decodeGenerations(b)
		return ofSource(sourceDisk, numberKey(keyRecord, g.Records)), errors.Join(metaErr, err)
	})
}

// AllRecords is like Records, but yields those of every generation and every backup, so a record may come several
// times. The item that names the current generation may be among the lost ones.
func (s *Salvaged) AllRecords(ctx context.Context) iter.Seq2[*crdt.Record, error] {
	return s.records(ctx, func() ([]byte, error) { return []byte{keyRecord}, nil })
}

// records yields the records under a prefix of the scratch database. The first call reads the store's files again.
// The records have no stubs.
func (s *Salvaged) records(ctx context.Context, where func() ([]byte, error)) iter.Seq2[*crdt.Record, error] {
	return func(yield func(*crdt.Record, error) bool) {
		prefix, err := where()
		if err == nil && !s.hasRecords {
			s.hasRecords, err = true, s.pass(ctx, recordKinds)
		}
		if err == nil {
			err = s.eachAt(prefix, func(_, value []byte) error {
				r, err := wire.DecodeRecord(value)
				if err != nil {
					s.ValuesBad++ // of a good MAC, so a fault of the program's
					return nil
				}
				if dropStubs(r); !yield(r, nil) {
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
