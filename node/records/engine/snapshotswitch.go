package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// KindFloor is the kind of the local item that stores the floor of installed snapshots. A record created below it that
// doesn't exist was deleted, whatever floor the stored checkpoints give.
const KindFloor = "floor"

const floorName = "snapshots"

// noteFloor stores how far installed snapshots cover each log: the later of this snapshot's floor and the stored one.
func (s *snapshot) noteFloor(tx *store.Tx) error {
	if len(s.floor) == 0 {
		return nil
	}
	all, err := snapshotFloor(tx)
	if err != nil {
		return err
	}
	furthest := map[crdt.LogID]uint64{}
	for _, p := range all {
		furthest[p.Log] = p.Seq
	}
	for id, base := range s.floor {
		furthest[id] = max(furthest[id], base.Head.Seq)
	}
	all = all[:0]
	for _, id := range slices.SortedFunc(maps.Keys(furthest), crdt.LogID.Compare) {
		if furthest[id] > 0 {
			all = append(all, crdt.Pos{Log: id, Seq: furthest[id]})
		}
	}
	b, err := wire.EncodePositions(all)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindFloor, floorName, b)
}

// snapshotFloor returns the positions that installed snapshots cover, sorted by log.
func snapshotFloor(tx *store.Tx) ([]crdt.Pos, error) {
	b, err := tx.Local(KindFloor, floorName)
	if err != nil || b == nil {
		return nil, err
	}
	all, err := wire.DecodePositions(b)
	if err != nil {
		return nil, fmt.Errorf("the stored floor of snapshots: %w", err)
	}
	return all, nil
}

// finish merges the last entries and makes the snapshot's records the current ones. Saves are blocked meanwhile.
func (s *snapshot) finish(ctx context.Context) error {
	e := s.engine
	if err := e.step(ctx, "finish"); err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.payOwed(); err != nil { // or it would be below the floor when its turn comes
		return err
	}
	pieces, _, err := s.left()
	if err != nil {
		return err
	}
	if err := s.mergeAll(pieces, e.cfg.Store.Update); err != nil {
		return err
	}
	if err := s.arrivals(); err != nil {
		return err
	}
	if err := e.step(ctx, "switch"); err != nil {
		return err
	}
	undo := e.remember()
	if err := e.cfg.Store.Update(s.commit); err != nil {
		undo()
		return err
	}
	s.number = 0
	if err := e.cfg.Store.View(func(tx *store.Tx) error { return tx.Logs(e.arrival.KeepDropped) }); err != nil {
		return err
	}
	e.renew()
	e.reviseAll()
	e.announce()
	return nil
}

// arrivals rechecks the snapshot's records that waited for entries, and stores which entries they still lack.
func (s *snapshot) arrivals() error {
	slices.SortFunc(s.waiting, func(a, b ledger.RecordName) int { return slices.Compare(a.ID[:], b.ID[:]) })
	s.waiting = slices.Compact(s.waiting)
	for block := range slices.Chunk(s.waiting, maxBlock) {
		err := s.engine.cfg.Store.Update(func(tx *store.Tx) error {
			b, err := s.batch(tx)
			if err != nil {
				return err
			}
			for _, name := range block {
				if err := s.arrived(b, name); err != nil {
					return err
				}
			}
			if err := s.write(b); err != nil {
				return err
			}
			return b.failed
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *snapshot) arrived(b *batch, name ledger.RecordName) error {
	r, err := b.tx.Record(name.Collection, name.ID)
	if err != nil || r == nil {
		return err
	}
	t, err := b.touch(r)
	if err != nil {
		return err
	}
	for _, w := range t.waits {
		t.dirty = r.Arrived(w.For.Log, b.held) || t.dirty
	}
	return b.putWaits(nil, waitsOf(r))
}

// commit switches reads to the new generation, and advances the logs to the floor.
func (s *snapshot) commit(tx *store.Tx) error {
	e := s.engine
	g, err := tx.Generations()
	if err != nil {
		return err
	}
	if g.Build.Number != s.number {
		return fmt.Errorf("generation %d was given up", s.number)
	}
	for _, id := range slices.SortedFunc(maps.Keys(s.floor), crdt.LogID.Compare) {
		l, err := tx.Log(id)
		if err != nil {
			return err
		}
		base := s.floor[id]
		if base.Head.Seq <= l.Head.Seq {
			continue
		}
		if e.writes(id) { // ahead of this device: its store was rolled back
			if err := e.newIncarnation(tx); err != nil {
				return err
			}
		}
		if err := tx.GoOn(&l, base.Head, base.Cite); err != nil {
			return err
		}
	}
	if err := s.noteLates(tx); err != nil {
		return err
	}
	if err := s.noteFloor(tx); err != nil {
		return err
	}
	e.absorb(s.newest)
	if err := e.saveClock(tx); err != nil {
		return err
	}
	if _, err := views.Advance(tx); err != nil {
		return err
	}
	return tx.PutGenerations(g.Switched())
}

// abandon discards a generation that never became current.
func (s *snapshot) abandon() error {
	if s.number == 0 {
		return nil
	}
	e := s.engine
	e.write.Lock()
	err := e.cfg.Store.Update(func(tx *store.Tx) error {
		g, err := tx.Generations()
		if err != nil || g.Build.Number != s.number {
			return err
		}
		g.Drop = append(g.Drop, g.Build.Number)
		g.Build = store.Build{}
		return tx.PutGenerations(g)
	})
	e.write.Unlock()
	if err != nil {
		return err
	}
	if err := e.planIndex(); err != nil {
		return err
	}
	e.rebuild.start(e)
	return nil
}
