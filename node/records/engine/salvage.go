package engine

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A repair may find a log with entries missing, and records that still show what those entries wrote. It keeps all of
// that, and leaves holes that peers or a backup can fill (fill.go). A record's history names the missing entries too,
// so that nothing rebuilds the record without them.

// Skip moves a log forward to just before an entry, so that this entry can be ingested although earlier ones are lost.
// next.Cites must be the checkpoint that it cites or inherits.
func (e *Engine) Skip(next *crdt.Entry) error {
	e.write.Lock()
	defer e.write.Unlock()
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		l, err := tx.Log(next.Log)
		if err != nil || l.Head.Seq+1 >= next.Seq {
			return err
		}
		if next.Cites.Compare(l.Cite) > 0 {
			l.Cite = next.Cites
		}
		return tx.Skip(&l, crdt.Head{Seq: next.Seq - 1, Hash: next.Prev})
	})
}

// KeepWrites merges into the stored records those writes of salvaged records whose entries aren't stored, and for which
// wanted returns true. It calls kept with each record that has such writes, and their entries' positions. It calls
// tooLarge instead if the record can't hold them, since such values have no entries to stay in.
func (e *Engine) KeepWrites(
	records []*crdt.Record, wanted func(crdt.Write) bool,
	kept func(*crdt.Record, []crdt.Pos), tooLarge func(*crdt.Record),
) error {
	e.write.Lock()
	defer e.write.Unlock()
	return e.keepWrites(records, wanted, kept, tooLarge)
}

func (e *Engine) keepWrites(
	records []*crdt.Record, wanted func(crdt.Write) bool,
	kept func(*crdt.Record, []crdt.Pos), tooLarge func(*crdt.Record),
) error {
	lost := make([][]crdt.Pos, len(records))
	err := e.update(func(b *batch) (err error) {
		for i, r := range records {
			if lost[i], err = b.keepWrites(r, wanted); err != nil {
				return err
			}
		}
		return nil
	})
	if half := len(records) / 2; errors.Is(err, store.ErrTooBig) {
		if half == 0 {
			tooLarge(records[0])
			return nil
		}
		return errors.Join(e.keepWrites(records[:half], wanted, kept, tooLarge),
			e.keepWrites(records[half:], wanted, kept, tooLarge))
	}
	for i, r := range records {
		if err == nil && len(lost[i]) > 0 {
			kept(r, lost[i])
		}
	}
	return err
}

// keepWrites merges the wanted writes of r whose entries aren't stored, and returns those entries' positions.
func (b *batch) keepWrites(r *crdt.Record, wanted func(crdt.Write) bool) (lost []crdt.Pos, err error) {
	isLost := map[crdt.Pos]bool{}
	keeps := func(w crdt.Write) bool {
		if _, known := isLost[w.Pos()]; !known {
			_, held := b.held(w.Dot.Log, w.Dot.Seq)
			isLost[w.Pos()] = !held
		}
		return isLost[w.Pos()] && wanted(w)
	}
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			if keeps(w) && !slices.Contains(lost, w.Pos()) {
				lost = append(lost, w.Pos())
			}
		}
	})
	if len(lost) == 0 || b.failed != nil {
		return nil, b.failed
	}
	t, err := b.record(r.Scope, r.Collection, r.Ref)
	if err != nil {
		return nil, err
	}
	if err := b.obey(r); err != nil {
		return nil, err
	}
	t.record.Adopt(r, keeps)
	t.dirty = true
	for _, w := range waitsOf(t.record) {
		t.record.Arrived(w.For.Log, b.held)
	}
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			b.engine.absorb(w.Stamp)
		}
	})
	for _, at := range lost {
		if err := b.noteLost(ledger.NameOf(r), at); err != nil {
			return nil, err
		}
	}
	return lost, errors.Join(b.failed, attachrefs.NoteRecord(b.tx, t.record))
}

// noteLost adds an entry that isn't stored to a record's history.
func (b *batch) noteLost(name ledger.RecordName, at crdt.Pos) error {
	l, err := b.log(at.Log)
	if err == nil && l.Number() == 0 {
		err = b.tx.Skip(l, l.Head)
	}
	if err != nil {
		return err
	}
	return b.tx.PutHistory(name.ID, *l, at.Seq)
}
