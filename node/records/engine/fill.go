package engine

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Heal uses segments to fill holes in the stored logs, and returns those that still need to be applied. A hub's member
// fills its own holes without raft, which has already committed these entries.
func (e *Engine) Heal(segments []*wire.Segment) (rest []*wire.Segment, err error) {
	if len(e.cfg.Store.Damage()) == 0 {
		return segments, nil
	}
	e.write.Lock()
	defer e.write.Unlock()
	for _, s := range segments {
		all, err := s.Open()
		if err != nil {
			return nil, err
		}
		whole, err := e.heal(s, all)
		if err != nil && !errors.Is(err, ErrFork) {
			return nil, fmt.Errorf("fill %v from %d: %w", s.Log, s.First, err)
		}
		if !whole {
			rest = append(rest, s)
		}
	}
	return rest, nil
}

// heal fills a known hole that the segment reaches. whole reports that there was one and that the entire segment is now
// stored.
func (e *Engine) heal(s *wire.Segment, entries []*crdt.Entry) (whole bool, err error) {
	if len(e.cfg.Store.Damage()) == 0 {
		return false, nil
	}
	l, vouched, err := e.ledger.Vouched(s)
	if err != nil {
		return false, err
	}
	_, gap, err := e.ledger.Head(s.Log)
	if err != nil || gap == 0 || gap > s.Last() {
		return false, err
	}
	return l.Head.Seq >= s.Last(), e.fill(s, entries, l, vouched)
}

// fill repairs log l's missing or damaged entries from a segment, and rebuilds their records. entries is the decoded
// segment, of which the first vouched are proven to belong to the log. The caller holds e.write.
func (e *Engine) fill(s *wire.Segment, entries []*crdt.Entry, l store.Log, vouched int) error {
	filled := false
	for i, entry := range entries[:vouched] {
		if len(e.rules.Covered(entry, s.Entries[i]).Ops) > 0 {
			err := e.cfg.Store.Update(func(tx *store.Tx) error { return e.orderLate(tx, entry, s.Entries[i]) })
			if err != nil {
				return err
			}
		}
		entry, raw, err := e.erased.Obey(entry, s.Entries[i])
		if err != nil {
			return err
		}
		put, err := e.ledger.FillEntry(l, entry, raw)
		if err != nil {
			return fmt.Errorf("fill entry %d of %v: %w", entry.Seq, entry.Log, err)
		}
		filled = filled || put
	}
	if vouched == len(entries) {
		put, err := e.ledger.FillSeal(s)
		if err != nil {
			return fmt.Errorf("fill the seal of entry %d of %v: %w", s.Last(), s.Log, err)
		}
		filled = filled || put
	}
	if !filled {
		return nil
	}
	e.owe(jobLates)
	for _, entry := range entries[:vouched] {
		if err := e.mend(entry); err != nil {
			return fmt.Errorf("mend what entry %d of %v wrote: %w", entry.Seq, entry.Log, err)
		}
	}
	return e.mendRecords()
}

// mend rebuilds an entry's damaged records, and merges the entry into the others, which is idempotent.
func (e *Engine) mend(entry *crdt.Entry) error {
	return e.update(func(b *batch) error {
		l, err := b.log(entry.Log)
		if err != nil {
			return err
		}
		held, err := ledger.Read(b.tx, *l, entry.Seq)
		if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
			return nil
		}
		if err != nil {
			return err
		}
		err = b.take(held, nil)
		if node.CodeOf(err) == node.Damaged { // a record of which more is missing
			return nil
		}
		return err
	})
}

// Mend rebuilds as many damaged records as it can, removes repaired items from the damage list, and wakes the
// connections so that peers are asked for missing entries. If this device has lost entries that no peer is known to
// have, nothing could be sent past the hole. It then seals what precedes the hole, and starts a new incarnation.
func (e *Engine) Mend() error {
	if len(e.cfg.Store.Damage()) == 0 {
		return nil
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.ledger.MendSeals(); err != nil {
		return fmt.Errorf("mend seals: %w", err)
	}
	if err := e.leaveHoles(); err != nil {
		return fmt.Errorf("begin new logs: %w", err)
	}
	return e.mendRecords()
}

func (e *Engine) leaveHoles() error {
	var gaps map[crdt.LogID]uint64
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		gaps, err = tx.Gaps()
		return err
	})
	leave := false
	for log, seq := range gaps {
		if err != nil || !e.writes(log) || e.arrival.Anywhere(crdt.Pos{Log: log, Seq: seq}) {
			continue
		}
		leave = true
		err = e.ledger.SealBelow(log, seq)
	}
	if err != nil || !leave {
		return err
	}
	return e.beginAnew()
}

// mendRecords rebuilds the damaged records whose entries are all stored, and rechecks the damage list.
func (e *Engine) mendRecords() error {
	var places [][]byte
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		places, err = tx.DamagedRecords()
		return err
	})
	if err != nil {
		return err
	}
	for _, place := range places {
		if err := e.mendRecord(place); err != nil {
			return fmt.Errorf("rebuild a record: %w", err)
		}
	}
	if err := e.cfg.Store.Recheck(); err != nil {
		return err
	}
	e.announce()
	return e.renewMended()
}

func (e *Engine) mendRecord(place []byte) error {
	id, err := store.IDOf(place)
	if err != nil {
		return err
	}
	return e.update(func(b *batch) error {
		collection := store.CollectionOf(place)
		_, err := b.tx.Record(collection, id)
		if node.CodeOf(err) != node.Damaged {
			return err
		}
		r, err := b.mended(collection, id, err)
		if node.CodeOf(err) == node.Damaged {
			return nil // it stays on the list
		}
		if err != nil {
			return err
		}
		t, err := b.touch(r)
		if err == nil {
			t.dirty = true
		}
		return err
	})
}
