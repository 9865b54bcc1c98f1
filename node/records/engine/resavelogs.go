package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// resave is what one entry wrote in one record, and is to be saved again.
type resave struct {
	collection string
	record     crdt.Ref
	of         crdt.Write     // any of its writes, for the former position, the time and the officer
	writes     []resavedWrite // sorted by cell
	at         crdt.Pos       // zero until it is written
}

// resavedWrite is an operation of a resave. It is much smaller than a crdt.Op, since all of them are held in memory.
type resavedWrite struct {
	field uint32
	elem  string
	value []byte
	over  []crdt.Pos // what it supersedes, apart from other resaves
	after []*resave  // the last of those in each log

	vanished []crdt.Pos // what it superseded too, and no entry holds any more
}

// op returns the write as an operation of a save, which supersedes some more positions.
func (w resavedWrite) op(save *resave, more ...crdt.Pos) crdt.Op {
	op := crdt.Op{Collection: save.collection, Record: save.record, Field: w.field, Value: w.value}
	op.Over = ledger.Including(w.over, more...)
	if w.elem != "" {
		op.Kind, op.Elem = crdt.Set, []byte(w.elem)
	}
	for _, earlier := range w.after {
		if earlier.at.Seq > 0 { // Otherwise the two claim to have seen each other.
			op.Over = ledger.Including(op.Over, earlier.at)
		}
	}
	op.Over = op.Over[:min(len(op.Over), crdt.MaxOver-1)] // One place is kept for a preface.
	return op
}

// resaveLogs writes resaves. Each former log gets a new one of this device, in the same order. So stamps only increase
// there too, and saves that didn't know of each other stay concurrent. The engine's write lock is held throughout.
type resaveLogs struct {
	engine   *Engine
	bySource map[crdt.LogID]*resaveLog
}

// resaveLog is the log that repeats a former one. Nothing else is ever written there.
type resaveLog struct {
	id      crdt.LogID
	due     []*resave
	hashes  []crdt.Hash // of its entries
	entries [][]byte    // the last of them, which aren't ingested yet
}

// resaveBytes is how long a segment of resaves gets.
const resaveBytes = 128 << 10

func (all *resaveLogs) add(save *resave) {
	source := save.of.Dot.Log
	if all.bySource[source] == nil {
		id := crdt.LogID{Device: all.engine.cfg.Device, Scope: source.Scope, Class: source.Class}
		all.bySource[source] = &resaveLog{id: id}
	}
	all.bySource[source].due = append(all.bySource[source].due, save)
}

// writeAll writes the resaves that were added, and applies them like a peer's entries.
func (all *resaveLogs) writeAll(ctx context.Context) error {
	sources := slices.SortedFunc(maps.Keys(all.bySource), crdt.LogID.Compare)
	for _, source := range sources {
		l := all.bySource[source]
		if _, err := io.ReadFull(all.engine.cfg.Rand, l.id.Incarnation[:]); err != nil {
			return fmt.Errorf("draw an incarnation: %w", err)
		}
		slices.SortStableFunc(l.due, func(a, b *resave) int { return cmp.Compare(a.of.Dot.Seq, b.of.Dot.Seq) })
	}
	for _, source := range sources {
		if err := all.writeThrough(ctx, crdt.Pos{Log: source, Seq: 1<<64 - 1}); err != nil {
			return err
		}
		if err := all.ingest(all.bySource[source]); err != nil {
			return err
		}
	}
	return all.engine.finishIngest()
}

// writeThrough writes the resaves of a former log up to a position, each after those of other logs that it had seen.
func (all *resaveLogs) writeThrough(ctx context.Context, last crdt.Pos) error {
	for l := all.bySource[last.Log]; len(l.due) > 0 && l.due[0].of.Dot.Seq <= last.Seq; {
		save := l.due[0]
		l.due = l.due[1:]
		for _, w := range save.writes {
			for _, earlier := range w.after {
				if err := all.writeThrough(ctx, earlier.of.Pos()); err != nil {
					return err
				}
			}
		}
		if err := cmp.Or(ctx.Err(), all.write(l, save)); err != nil {
			return fmt.Errorf("save entry %d of %v again: %w", save.of.Dot.Seq, last.Log, err)
		}
		save.writes, save.at = nil, l.head()
	}
	return nil
}

func (l *resaveLog) head() crdt.Pos { return crdt.Pos{Log: l.id, Seq: uint64(len(l.hashes))} }

// write appends a resave to a log, with the mark that names its origin.
//
// Its claims on vanished entries can't be checked, and would spoil those on the stored part of the same log, because an
// entry has one pin for each log. So they go into a preface: an entry of their own, which the resave then supersedes.
func (all *resaveLogs) write(l *resaveLog, save *resave) (err error) {
	mark := crdt.Op{Collection: save.collection, Record: save.record, Field: ledger.FieldResaved, Kind: crdt.Set}
	if mark.Elem, err = wire.EncodePositions([]crdt.Pos{save.of.Pos()}); err != nil {
		return err
	}
	var ops, preface []crdt.Op
	var prefaced []int
	for _, w := range save.writes {
		if w.field == mark.Field {
			mark.Elem = []byte(w.elem) // It was a resave already, and keeps its origin.
			continue
		}
		if ops = append(ops, w.op(save)); len(w.vanished) > 0 {
			preface, prefaced = append(preface, w.op(save, w.vanished...)), append(prefaced, len(ops)-1)
		}
	}
	if len(preface) > 0 {
		mark.Value = []byte{crdt.False}
		if err := all.append(l, save.of, preface, []crdt.Op{mark}); err != nil {
			return err
		}
	}
	for _, i := range prefaced {
		ops[i].Over = ledger.Including(ops[i].Over, l.head())
	}
	mark.Value = []byte{crdt.True}
	return all.append(l, save.of, ops, []crdt.Op{mark})
}

// append adds an entry with some operations and a mark to a log, or several if one would be too large.
func (all *resaveLogs) append(l *resaveLog, of crdt.Write, ops, mark []crdt.Op) error {
	raw, err := all.encode(l, of, slices.Concat(ops, mark))
	switch isLarge := errors.Is(err, crdt.ErrTooLarge) || len(ops)+len(mark) > crdt.MaxOps; {
	case isLarge && len(ops) > 1:
		return errors.Join(all.append(l, of, ops[:len(ops)/2], mark), all.append(l, of, ops[len(ops)/2:], mark))
	case isLarge && mark != nil: // One value fills the entry, and matters more than its origin.
		return all.append(l, of, ops, nil)
	case err != nil:
		return err
	}
	if sizeOf(l.entries)+len(raw) > resaveBytes || len(l.entries) == ledger.SealEntries {
		err = all.ingest(l)
	}
	l.entries, l.hashes = append(l.entries, raw), append(l.hashes, wire.ChainHash(raw))
	return err
}

// encode returns the next entry of a log, with the time and the officer of a write.
func (all *resaveLogs) encode(l *resaveLog, of crdt.Write, ops []crdt.Op) ([]byte, error) {
	cfg := &all.engine.cfg
	entry := &crdt.Entry{
		Log: l.id, Seq: uint64(len(l.hashes)) + 1, Stamp: of.Stamp, Officer: of.Officer, Epoch: of.Epoch,
		Pack: crdt.Pack{ID: cfg.Pack.ID, Version: cfg.Pack.Version}, Ops: ops,
	}
	if entry.Seq > 1 {
		entry.Prev = l.hashes[entry.Seq-2]
	}
	if _, err := io.ReadFull(cfg.Rand, entry.Key[:]); err != nil {
		return nil, fmt.Errorf("draw an entry's key: %w", err)
	}
	err := cfg.Store.View(func(tx *store.Tx) (failed error) {
		entry.Pins = entry.PinsOf(func(log crdt.LogID, seq uint64) (crdt.Hash, bool) {
			for _, other := range all.bySource {
				if other.id == log {
					return other.hashes[seq-1], true
				}
			}
			return ledger.HeldIn(tx, &failed)(log, seq)
		})
		return failed
	})
	if err != nil {
		return nil, err
	}
	return wire.EncodeEntry(entry)
}

// ingest seals and applies the entries of a log that aren't stored yet.
func (all *resaveLogs) ingest(l *resaveLog) (err error) {
	if len(l.entries) == 0 {
		return nil
	}
	head := crdt.Head{Seq: uint64(len(l.hashes)), Hash: l.hashes[len(l.hashes)-1]}
	s := &wire.Segment{Log: l.id, First: head.Seq + 1 - uint64(len(l.entries)), Entries: l.entries}
	if s.Seal, err = wire.Sign(l.id, head, all.engine.cfg.Sign); err != nil {
		return fmt.Errorf("seal a log: %w", err)
	}
	l.entries = nil
	return all.engine.ingest(s, nil)
}
