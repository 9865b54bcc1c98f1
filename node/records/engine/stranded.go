package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// A repair that accepts a loss ends each log before its first missing entry. What is known of the rest is stranded: the
// entries behind the hole, and the writes that only records still show. This file decides what is saved again of them,
// and what each resave supersedes. resavelogs.go writes the entries, and resaves.go reads them.

// Stranded collects the writes whose entries a repaired store won't have, and saves them again.
type Stranded struct {
	engine *Engine
	names  []ledger.RecordName            // in the order in which they were found
	found  map[ledger.RecordName][][]byte // encoded records that have only stranded writes
}

// NewStranded returns an empty collection, for the engine of a store that a repair is building.
func (e *Engine) NewStranded() *Stranded {
	return &Stranded{engine: e, found: map[ledger.RecordName][][]byte{}}
}

// Add is like [Engine.KeepWrites], but only collects the writes.
func (s *Stranded) Add(
	records []*crdt.Record, wanted func(crdt.Write) bool, kept func(*crdt.Record, []crdt.Pos),
) error {
	return s.engine.cfg.Store.View(func(tx *store.Tx) (failed error) {
		held := ledger.HeldIn(tx, &failed)
		for _, r := range records {
			var lost []crdt.Pos
			part := crdt.NewRecord(r.Scope, r.Collection, r.Ref)
			part.Adopt(r, func(w crdt.Write) bool {
				if _, stored := held(w.Dot.Log, w.Dot.Seq); stored || !wanted(w) {
					return false
				}
				late, err := ledger.IsNotedLate(tx, w.Dot) // The mark goes once the entry is known to be missing.
				lost, failed = append(lost, w.Pos()), errors.Join(failed, err)
				return !late
			})
			if len(lost) == 0 {
				continue
			}
			raw, err := wire.EncodeRecord(part)
			if err != nil {
				return err
			}
			s.note(ledger.NameOf(r), raw)
			kept(r, lost)
		}
		return failed
	})
}

func (s *Stranded) note(name ledger.RecordName, parts ...[]byte) {
	before, known := s.found[name]
	if !known {
		s.names = append(s.names, name)
	}
	s.found[name] = append(before, parts...)
}

// SaveAgain saves the collected writes in new logs of this device, with their records' ids, their times and their
// officers. lost has the logs' missing ends. It returns how many records it has written, and how many have writes that
// only another machine can send again (see mayResave).
func (s *Stranded) SaveAgain(ctx context.Context, lost []store.Want) (saved, left int, err error) {
	e := s.engine
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.payOwed(); err != nil {
		return 0, 0, err
	}
	ends := map[crdt.LogID]uint64{}
	for _, end := range lost {
		if err := e.arrival.ForgetReceipts(end.Log, end.From-1); err != nil {
			return 0, 0, err
		}
		if e.mayResave(end.Log) {
			ends[end.Log] = end.From - 1
			if err := s.addWaiting(end); err != nil {
				return 0, 0, err
			}
		}
	}
	logs := &resaveLogs{engine: e, bySource: map[crdt.LogID]*resaveLog{}}
	for _, name := range s.names {
		r := &strandedRecord{engine: e, name: name, ends: ends, saves: map[crdt.Pos]*resave{}}
		err := e.cfg.Store.View(func(tx *store.Tx) error { return r.plan(tx, s.found[name]) })
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return 0, 0, fmt.Errorf("read what is left of record %v: %w", name.ID, err)
		}
		delete(s.found, name)
		for _, save := range r.saves {
			logs.add(save)
		}
		if len(r.saves) > 0 {
			saved++
		}
		if r.incomplete {
			left++
		}
	}
	if err := logs.writeAll(ctx); err != nil {
		return 0, 0, err
	}
	return saved, left, s.forget(ctx, lost)
}

// forget removes the lost entries' traces from the records. Only a compacted store has any, because its records are
// taken from the damaged one and not made from entries. Later saves would otherwise name entries that no peer has.
func (s *Stranded) forget(ctx context.Context, lost []store.Want) error {
	var compacted bool
	err := s.engine.cfg.Store.View(func(tx *store.Tx) (err error) {
		compacted, err = isCompacted(tx)
		return err
	})
	for i := 0; err == nil && compacted && i < len(s.names); i++ {
		err = s.engine.update(func(b *batch) error {
			t, err := b.at(s.names[i].Place())
			if err != nil || t == nil {
				return err
			}
			withoutLost(t.record, lost)
			t.dirty, t.gone = true, len(t.record.Cells)+len(t.record.Sets) == 0
			return ctx.Err()
		})
	}
	return err
}

// withoutLost removes from a record the writes and claims of logs' lost ends, and cuts what it supersedes there.
func withoutLost(r *crdt.Record, lost []store.Want) {
	kept := func(log crdt.LogID, seq uint64) uint64 {
		if i := slices.IndexFunc(lost, func(end store.Want) bool { return end.Log == log }); i >= 0 {
			return min(seq, lost[i].From-1)
		}
		return seq
	}
	isLost := func(d crdt.Dot) bool { return kept(d.Log, d.Seq) < d.Seq }
	cut := func(over []crdt.Pos) (rest []crdt.Pos) {
		for _, p := range over {
			if p.Seq = kept(p.Log, p.Seq); p.Seq > 0 {
				rest = append(rest, p)
			}
		}
		return rest
	}
	eachCell(r.Clone(), func(field uint32, elem string, c crdt.Cell) {
		c.Over = cut(c.Over)
		c.Pending = slices.DeleteFunc(c.Pending, func(claim crdt.Claim) bool { return isLost(claim.By) })
		c.Writes = slices.DeleteFunc(c.Writes, func(w crdt.Write) bool { return isLost(w.Dot) })
		for i, w := range c.Writes {
			c.Writes[i].Over = cut(w.Over)
		}
		if elem == "" {
			r.Cells[field] = c
		} else {
			r.Sets[field][elem] = c
		}
	})
	maps.DeleteFunc(r.Cells, func(_ uint32, c crdt.Cell) bool { return isEmpty(c) })
	maps.DeleteFunc(r.Sets, func(_ uint32, set map[string]crdt.Cell) bool {
		maps.DeleteFunc(set, func(_ string, c crdt.Cell) bool { return len(c.Writes) == 0 }) // The item is the payload.
		return len(set) == 0
	})
}

func isEmpty(c crdt.Cell) bool { return len(c.Writes)+len(c.Over)+len(c.Pending) == 0 }

// addWaiting adds the stored records whose writes claim to supersede lost entries.
func (s *Stranded) addWaiting(end store.Want) error {
	return s.engine.cfg.Store.View(func(tx *store.Tx) error {
		places, err := tx.Waiting(end.Log, end.From-1, 1<<64-1)
		if err != nil {
			return err
		}
		for _, place := range places {
			id, err := store.IDOf(place)
			if err != nil {
				return err
			}
			s.note(ledger.RecordName{Collection: store.CollectionOf(place), ID: id})
		}
		return nil
	})
}

// mayResave reports whether this device can stand in for a log's writer. Peers believe what a province wrote only from
// the province, and what the centre wrote only from the centre.
func (e *Engine) mayResave(log crdt.LogID) bool {
	if e.cfg.Role == identity.RoleHub {
		return log.Scope == e.cfg.Scopes[0] || log.Scope != "n"
	}
	return log.Scope == e.cfg.Scopes[0] && !e.isProvince(log.Device)
}

// strandedRecord holds the state while the resaves of one record are planned.
type strandedRecord struct {
	engine *Engine
	name   ledger.RecordName
	ends   map[crdt.LogID]uint64 // the last entry of each log whose rest is given up

	tx      *store.Tx
	held    crdt.Held
	stored  *crdt.Record
	history []crdt.Pos     // the stored entries that wrote it
	earlier ledger.Resaves // those of them that are resaves

	saves      map[crdt.Pos]*resave // by their former positions
	incomplete bool                 // it has writes that this device may not save again
}

// plan fills in r.saves, given the record's encoded stranded parts.
func (r *strandedRecord) plan(tx *store.Tx, parts [][]byte) (failed error) {
	r.tx, r.held = tx, ledger.HeldIn(tx, &failed)
	found, err := r.load(parts)
	if err != nil {
		return err
	}
	for _, part := range found {
		if err := r.addStranded(part); err != nil {
			return err
		}
	}
	r.addClaimants()
	for _, save := range r.saves {
		for i, w := range save.writes {
			save.writes[i].over, save.writes[i].after = r.today(w.over, save)
			dropped, err := r.dropped(w.over)
			failed = errors.Join(failed, err)
			save.writes[i].over = ledger.Including(save.writes[i].over, dropped...)
			save.writes[i].vanished = r.vanished(w)
		}
	}
	return failed
}

// load reads what the store has of the record, and decodes its stranded parts.
func (r *strandedRecord) load(parts [][]byte) (found []*crdt.Record, err error) {
	for _, raw := range parts {
		part, err := wire.DecodeRecord(raw)
		if err != nil {
			return nil, err
		}
		found = append(found, part)
	}
	if r.stored, err = r.tx.Record(r.name.Collection, r.name.ID); err != nil {
		return nil, err
	}
	if r.stored == nil { // Only a record with stranded parts can be absent.
		r.stored = crdt.NewRecord(found[0].Scope, found[0].Collection, found[0].Ref)
	}
	r.earlier = ledger.ResavesOf(r.stored)
	maps.DeleteFunc(r.earlier, func(at crdt.Pos, _ ledger.Origin) bool {
		return r.isHidden(crdt.Write{Dot: crdt.Dot{Log: at.Log, Seq: at.Seq}})
	})
	return found, r.tx.History(r.name.ID, func(l store.Log, seq uint64) (bool, error) {
		r.history = append(r.history, crdt.Pos{Log: l.ID, Seq: seq})
		return true, nil
	})
}

func (r *strandedRecord) isHidden(w crdt.Write) bool {
	return r.engine.authorities()[r.stored.Scope].Hides(w) != crdt.Visible
}

// isResaved reports whether the store has a resave of the entry at a position.
func (r *strandedRecord) isResaved(at crdt.Pos) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(r.earlier)), func(o ledger.Origin) bool { return o.At == at })
}

// addStranded adds the writes of a part that still count, and that no stored entry holds.
func (r *strandedRecord) addStranded(part *crdt.Record) (failed error) {
	eachCell(part, func(field uint32, elem string, cell crdt.Cell) {
		for _, w := range cell.Writes {
			if _, stored := r.held(w.Dot.Log, w.Dot.Seq); stored || r.isResaved(w.Pos()) {
				continue
			}
			void, err := r.isVoid(field, elem, w)
			switch failed = errors.Join(failed, err); {
			case void:
			case r.engine.mayResave(w.Dot.Log):
				r.add(field, elem, w, cell.Pending)
			default:
				r.incomplete = true
			}
		}
	})
	return failed
}

// isVoid reports whether a write is erased, or hidden by a revocation. A resave would make it count again.
func (r *strandedRecord) isVoid(field uint32, elem string, w crdt.Write) (bool, error) {
	op := crdt.Op{
		Collection: r.stored.Collection, Record: r.stored.Ref, Field: field, Elem: []byte(elem), Value: w.Value,
	}
	entry := &crdt.Entry{Log: w.Dot.Log, Seq: w.Dot.Seq, Stamp: w.Stamp, Ops: []crdt.Op{op}}
	if len(w.Value) == 0 || r.isHidden(w) || len(r.engine.rules.CoveredIn(r.tx, entry, nil).Ops) > 0 {
		return true, nil
	}
	return r.engine.erased.Names(r.tx, w.Dot)
}

// addClaimants adds the stored saves that stand in the record and have replaced a lost entry. Nobody can check that
// claim any more, so their resaves make it again. A deletion has to follow them, or they would count as edits after it.
func (r *strandedRecord) addClaimants() {
	claimants, deletions := map[crdt.Pos]bool{}, map[crdt.Pos]bool{}
	eachCell(r.stored, func(field uint32, _ string, cell crdt.Cell) {
		for _, w := range cell.Writes {
			if slices.ContainsFunc(cell.Pending, func(c crdt.Claim) bool { return r.needsAgain(w, c) }) {
				claimants[w.Pos()] = true
			} else if field == crdt.FieldExistence && isDeletion(w) {
				deletions[w.Pos()] = true
			}
		}
	})
	if len(claimants) > 0 {
		maps.Copy(claimants, deletions)
	}
	eachCell(r.stored, func(field uint32, elem string, cell crdt.Cell) {
		for _, w := range cell.Writes {
			if claimants[w.Pos()] && len(w.Value) > 0 && !r.isHidden(w) && r.engine.mayResave(w.Dot.Log) {
				w.Over = ledger.Including(w.Over, w.Pos())
				r.add(field, elem, w, cell.Pending)
			}
		}
	})
}

// needsAgain reports whether a write rests on a claim that waits for an entry which is given up. It doesn't if a resave
// has dealt with that before: it keeps or repeats the claim, or the write supersedes it in place of that entry.
func (r *strandedRecord) needsAgain(w crdt.Write, claim crdt.Claim) bool {
	by := crdt.Pos{Log: claim.By.Log, Seq: claim.By.Seq}
	for at, origin := range r.earlier {
		if at == by && claim.Pin.Seq == 0 || origin.At == by || origin.At == claim.Over && crdt.Covers(w.Over, at) {
			return false
		}
	}
	end, lost := r.ends[claim.Over.Log]
	return lost && max(claim.Over.Seq, claim.Pin.Seq) > end && knowsClaim(w, claim)
}

// add adds a write to its save. Its pending claims count, unless a stored entry refutes their pin.
func (r *strandedRecord) add(field uint32, elem string, w crdt.Write, pending []crdt.Claim) {
	added := resavedWrite{field: field, elem: elem, value: w.Value, over: w.Over}
	for _, claim := range pending {
		hash, held := r.held(claim.Over.Log, claim.Pin.Seq)
		if refuted := held && hash != claim.Pin.Hash && hash != (crdt.Hash{}); knowsClaim(w, claim) && !refuted {
			added.over = ledger.Including(added.over, claim.Over)
		}
	}
	if r.saves[w.Pos()] == nil {
		r.saves[w.Pos()] = &resave{collection: r.stored.Collection, record: r.stored.Ref, of: w}
	}
	save := r.saves[w.Pos()]
	if i, known := slices.BinarySearchFunc(save.writes, added, compareCells); !known {
		save.writes = slices.Insert(save.writes, i, added)
	}
}

func compareCells(a, b resavedWrite) int {
	return cmp.Or(cmp.Compare(a.field, b.field), cmp.Compare(a.elem, b.elem))
}

// today translates what a write of a save had seen into the entries that hold those saves: stored and planned ones.
func (r *strandedRecord) today(seen []crdt.Pos, of *resave) (over []crdt.Pos, planned []*resave) {
	for _, at := range r.history {
		origin, resaved := r.earlier[at]
		if crdt.Covers(seen, at) || resaved && crdt.Covers(seen, origin.At) {
			over = ledger.Including(over, at)
		}
	}
	for at, save := range r.saves {
		if save == of || !crdt.Covers(seen, at) {
			continue
		}
		i := slices.IndexFunc(planned, func(other *resave) bool { return other.of.Dot.Log == at.Log })
		if i < 0 {
			planned = append(planned, save)
		} else if planned[i].of.Dot.Seq < at.Seq {
			planned[i] = save
		}
	}
	return over, planned
}

// dropped returns the compacted part of what a write had seen, which the record's history no longer lists. A claim on
// it needs no pin, since it lies below the floor.
func (r *strandedRecord) dropped(seen []crdt.Pos) (dropped []crdt.Pos, err error) {
	for _, p := range seen {
		l, err := r.tx.Log(p.Log)
		if err != nil {
			return nil, err
		}
		if p.Seq = min(p.Seq, l.Dropped.Seq); p.Seq > 0 {
			dropped = append(dropped, p)
		}
	}
	return dropped, nil
}

// vanished returns what a write had seen, and no entry will hold. A peer may still turn up with it.
func (r *strandedRecord) vanished(w resavedWrite) []crdt.Pos {
	return slices.DeleteFunc(slices.Clone(w.over), func(p crdt.Pos) bool {
		if save := r.saves[p]; save != nil {
			if _, writesCell := slices.BinarySearchFunc(save.writes, w, compareCells); writesCell {
				return true
			}
		}
		_, stored := r.held(p.Log, p.Seq)
		return stored
	})
}
