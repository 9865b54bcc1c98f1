package engine

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Base is a snapshot's position in one log: the last entry merged into its records, and the checkpoint that entry
// cites.
type Base struct {
	Head crdt.Head
	Cite crdt.Cite
}

// maxBlock is how much of a snapshot one transaction takes, in records.
const maxBlock = crdt.MaxRecords

// tailEntries is how many entries may be left to replay when saves are blocked for the final step.
const tailEntries = 64

// InstallSnapshot replaces the records with those of a snapshot, which is the merge of all entries up to floor. It
// loads them as a new generation while saves continue, merges in the stored entries above the floor (including unsent
// ones), and switches generations in one transaction. A crash leaves either the old state or the new one.
//
// A log that ends below the floor continues from the floor. The error is node.Conflict if the snapshot is older than
// what compaction has dropped here, has another history of a log, or goes past unsent entries of this device. records
// is read once, and an error from it aborts the installation.
func (e *Engine) InstallSnapshot(ctx context.Context, records iter.Seq2[*crdt.Record, error], floor map[crdt.LogID]Base) error {
	s := &snapshot{engine: e, floor: floor, done: map[crdt.LogID]uint64{}}
	err := firstError(s.begin, func() error { return s.load(ctx, records) }, func() error { return s.replay(ctx) },
		func() error { return s.finish(ctx) }, s.obey)
	if err != nil {
		return fmt.Errorf("install a snapshot: %w", errors.Join(err, s.abandon()))
	}
	e.rebuild.start(e) // the old generation goes
	return nil
}

// Recompute rebuilds all records and index rows from the logs while saves continue, which corrects what Verify found
// wrong with them. If compaction has dropped entries the error is node.Conflict, and a snapshot from the hub is needed.
func (e *Engine) Recompute(ctx context.Context) error {
	return e.InstallSnapshot(ctx, func(func(*crdt.Record, error) bool) {}, nil)
}

type snapshot struct {
	engine  *Engine
	number  uint32 // of the generation that is loaded; 0: none is
	floor   map[crdt.LogID]Base
	done    map[crdt.LogID]uint64 // up to which entries are merged
	waiting []ledger.RecordName   // records that wait for entries, to be looked at in the end
	newest  crdt.Stamp            // of what the snapshot holds
	erased  int                   // how many operations orders named when it began
	lates   []written             // what comes too late for its records
}

// begin checks that the snapshot is compatible with the stored logs, and starts the generation to load it into.
func (s *snapshot) begin() error {
	e := s.engine
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.payOwed(); err != nil {
		return err
	}
	s.erased = e.erased.Size()
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := s.fits(tx); err != nil {
			return err
		}
		number, err := e.search.Begin(tx)
		s.number = number
		return err
	})
}

// fits checks that the snapshot is compatible with the stored logs.
func (s *snapshot) fits(tx *store.Tx) error {
	return tx.Logs(func(l store.Log) error {
		at := s.floor[l.ID].Head
		if at.Seq < l.Dropped.Seq {
			return node.Errorf(node.Conflict,
				"Bản chụp này cũ hơn phần nhật ký %v còn giữ trên máy. Hãy dùng bản mới hơn.",
				"the snapshot is older than what is still held of log %v; take a newer one", l.ID)
		}
		if at.Seq > l.Head.Seq {
			return s.prefix(l)
		}
		if at.Seq == 0 {
			return nil
		}
		hash, err := tx.HashAt(l, at.Seq)
		if err == nil && hash != at.Hash {
			err = node.Errorf(node.Conflict,
				"Bản chụp này có một lịch sử khác của nhật ký %v trên máy này.",
				"the snapshot has another history of log %v than this device", l.ID)
		}
		return err
	})
}

// prefix checks that a stored log that ends below the floor is a prefix of the snapshot's history. This device's own
// log may have diverged after a rollback, so it needs a receipt from the province.
func (s *snapshot) prefix(l store.Log) error {
	e := s.engine
	if l.ID.Device != e.cfg.Device || l.Head.Seq == l.Dropped.Seq || e.arrival.At(crdt.Pos{Log: l.ID, Seq: l.Head.Seq}) == Province {
		return nil
	}
	return node.Errorf(node.Conflict,
		"Tỉnh giữ nhiều mục trong nhật ký %v của máy này hơn chính nó, và máy còn mục chưa gửi. "+
			"Hãy đồng bộ trước khi nhận bản chụp.",
		"the province holds more of this device's log %v than the device, which has unsent entries in it; sync before installing a snapshot", l.ID)
}

// load writes the snapshot's records and their index rows.
func (s *snapshot) load(ctx context.Context, records iter.Seq2[*crdt.Record, error]) error {
	var block []*crdt.Record
	put := func() error {
		err := s.put(ctx, block)
		if errors.Is(err, store.ErrTooBig) && len(block) > 1 {
			for _, r := range block { // long records: one by one
				if err := s.put(ctx, []*crdt.Record{r}); err != nil {
					return err
				}
			}
			err = nil
		}
		block = block[:0]
		return err
	}
	for r, err := range records {
		if err != nil {
			return err
		}
		if block = append(block, r); len(block) < maxBlock {
			continue
		}
		if err := put(); err != nil {
			return err
		}
	}
	return put()
}

func (s *snapshot) put(ctx context.Context, records []*crdt.Record) error {
	if len(records) == 0 {
		return nil
	}
	return s.transaction(ctx, "load", func(tx *store.Tx) error {
		b, err := s.batch(tx)
		if err != nil {
			return err
		}
		for _, r := range records {
			t, err := b.record(r.Scope, r.Collection, r.Ref)
			if err != nil {
				return err
			}
			if err := b.obey(r); err != nil {
				return err
			}
			t.record, t.dirty = r, true
			if err := attachrefs.NoteRecord(tx, r); err != nil {
				return err
			}
			r.EachCell(func(c crdt.Cell) {
				for _, w := range c.Writes {
					s.newest = max(s.newest, w.Stamp)
				}
			})
		}
		return s.write(b)
	})
}

// transaction runs f as one step of installing the snapshot, under the write lock, between officers' saves.
func (s *snapshot) transaction(ctx context.Context, step string, f func(*store.Tx) error) error {
	e := s.engine
	if err := e.step(ctx, step); err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	return e.cfg.Store.Update(f)
}

// batch returns a batch on the generation being loaded, with the logs as they will be after the switch.
func (s *snapshot) batch(tx *store.Tx) (*batch, error) {
	under := s.engine.authorities()
	b := s.engine.newBatch(tx.In(s.number, s.number), under, under)
	b.again = len(s.floor) == 0
	for id, base := range s.floor {
		l, err := b.log(id)
		if err != nil {
			return nil, err
		}
		if l.Head.Seq < base.Head.Seq {
			l.Head, l.Dropped = base.Head, base.Head
		}
		b.floor = append(b.floor, crdt.Pos{Log: id, Seq: base.Head.Seq})
	}
	slices.SortFunc(b.floor, func(a, b crdt.Pos) int { return a.Log.Compare(b.Log) })
	return b, nil
}

// write stores a batch's changed records and their index rows in the generation being loaded. It notifies nobody.
func (s *snapshot) write(b *batch) error {
	for _, t := range b.order {
		if !t.dirty {
			continue
		}
		put := b.tx.PutRecord
		if len(s.floor) > 0 { // The switch may drop entries that are stored now.
			put = b.tx.PutWholeRecord
		}
		if err := put(t.record); err != nil {
			return err
		}
		if err := b.noteLarge(t); err != nil {
			return err
		}
		after, err := s.engine.readNow(b.tx, t.record)
		if err != nil {
			return err
		}
		t.after = after
		b.changes = append(b.changes, views.Change{Before: &t.before, After: &t.after})
		if len(waitsOf(t.record)) > 0 {
			s.waiting = append(s.waiting, ledger.NameOf(t.record))
		}
	}
	return s.engine.search.Load(b.tx, b.changes)
}

// replay merges the stored entries above the floor, until few are left.
func (s *snapshot) replay(ctx context.Context) error {
	for {
		pieces, entries, err := s.left()
		if err != nil || entries <= tailEntries {
			return err
		}
		err = s.mergeAll(pieces, func(f func(*store.Tx) error) error { return s.transaction(ctx, "replay", f) })
		if err != nil {
			return err
		}
	}
}

// mergeAll merges ranges of stored log entries into the snapshot's records. in runs each transaction.
func (s *snapshot) mergeAll(pieces []piece, in func(func(*store.Tx) error) error) error {
	for _, p := range pieces {
		for p.from <= p.to {
			next, err := s.mergeNext(p, in)
			if err != nil {
				return err
			}
			p.from, s.done[p.log] = next, next-1
		}
	}
	return nil
}

// mergeNext merges as many of a piece's entries as fit in a transaction, and returns the next seq. An oversized entry
// is merged record by record. A record that can't hold it stays unchanged, as it did when the entry arrived.
func (s *snapshot) mergeNext(p piece, in func(func(*store.Tx) error) error) (next uint64, err error) {
	for _, records := range []int{maxBlock, 0} {
		err = in(func(tx *store.Tx) (err error) {
			next, err = s.merge(tx, p, records, nil)
			return err
		})
		if !errors.Is(err, store.ErrTooBig) {
			return next, err
		}
	}
	var entry *crdt.Entry
	err = s.engine.cfg.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(p.log)
		if err == nil {
			entry, err = ledger.Read(tx, l, p.from)
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	for _, name := range ledger.RecordsOf(entry) {
		err := in(func(tx *store.Tx) error {
			_, err := s.merge(tx, p, 0, &name)
			return err
		})
		if errors.Is(err, store.ErrTooBig) {
			err = in(func(tx *store.Tx) error { return s.engine.noteLeftOut(tx, entry.Pos(), name) })
		}
		if err != nil {
			return 0, err
		}
	}
	return p.from + 1, nil
}

// merge merges the first entries of p into the snapshot's records, and returns the next seq. It takes at least one
// entry, and stops before exceeding the given number of records. If only is set, it changes just that record.
func (s *snapshot) merge(tx *store.Tx, p piece, records int, only *ledger.RecordName) (next uint64, err error) {
	l, err := tx.Log(p.log)
	if err != nil {
		return 0, err
	}
	b, err := s.batch(tx)
	if err != nil {
		return 0, err
	}
	for next = p.from; next <= p.to; next++ {
		entry, err := ledger.Read(tx, l, next)
		if err != nil {
			return 0, err
		}
		if len(b.order) > 0 && len(b.order)+entry.Records() > records {
			break
		}
		if err := b.merge(entry, only); err != nil {
			return 0, err
		}
	}
	if err := s.write(b); err != nil {
		return 0, err
	}
	s.lates = append(s.lates, b.lates...)
	return next, nil
}

type piece struct {
	log      crdt.LogID
	from, to uint64
}

// left returns the stored entries above the snapshot's floor that are still to be merged into its records.
func (s *snapshot) left() (pieces []piece, entries uint64, err error) {
	err = s.engine.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			p := piece{l.ID, max(s.floor[l.ID].Head.Seq, s.done[l.ID]) + 1, l.Head.Seq}
			if p.from <= p.to {
				pieces, entries = append(pieces, p), entries+p.to-p.from+1
			}
			return nil
		})
	})
	return pieces, entries, err
}
