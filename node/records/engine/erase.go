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
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// ErasureOf builds, without applying it, the order that erases every stored value of some fields of a record, or of all
// fields if none is given. It includes the digest of the imported row, from which a short number could be guessed. Of
// compacted entries it covers the values that remain in the record. If anything is unreadable the error is
// node.Unavailable, because the order would be silently incomplete.
func (e *Engine) ErasureOf(_ context.Context, number, collection string, id crdt.RecordID, fields ...string) (Erasure, error) {
	er := Erasure{Number: number, AtMS: e.nowMS()}
	c, known := e.cfg.Pack.Collection(collection)
	if !known {
		return er, notFound()
	}
	ids := map[uint32]bool{fieldSource: true}
	for _, name := range fields {
		f, ok := c.Field(name)
		if !ok {
			return er, unknownField(name)
		}
		ids[f.ID] = true
	}
	asked := func(field uint32) bool {
		return field != crdt.FieldExistence && (len(fields) == 0 || ids[field])
	}
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return erasure.NameAll(tx, &er, ledger.RecordName{Collection: collection, ID: id}, asked)
	})
	if err == nil && len(er.Ops) == 0 {
		err = notFound()
	}
	if err != nil {
		return er, err
	}
	return erasure.Widen(e.cfg.Store, e.authorities(), er)
}

// Erase durably carries out an erasure order and stores it, so that values it names are also stripped when they arrive
// later from a device, USB drive or backup. The caller has checked that the order is authentic. Erase is idempotent.
// Erasing a set operation also erases the stored operations that it replaced.
//
// The order is done once Config.Forget has succeeded too; until then every start and Obey retry it. Damaged data, which
// is shown nowhere, is left for Obey: everything else is erased, and the error is node.Damaged.
func (e *Engine) Erase(er Erasure) error {
	e.write.Lock()
	defer e.write.Unlock()
	er, err := erasure.Widen(e.cfg.Store, e.authorities(), er)
	if err != nil && node.CodeOf(err) != node.Unavailable {
		return err
	}
	damage, err := e.erase(er)
	if err != nil {
		return err
	}
	if damage != nil {
		return errors.Join(unfinished(er, damage), e.forget())
	}
	return e.forget(er)
}

// unfinished returns the error for an order that ran into damaged data.
func unfinished(er Erasure, damage error) error {
	return node.Errorf(node.Damaged,
		"Lệnh xóa %s đã được ghi và sẽ thực hiện tiếp khi chỗ hỏng được sửa (đồng bộ, hoặc `vungxa repair`): %w",
		"the order to erase %s is kept, and will be applied to the damaged data once they are repaired (by syncing, or `vungxa repair`): %w", er.Number, damage)
}

// erase applies an order to records and logs. It skips unreadable data, reports that in damage, and then leaves the
// order pending.
func (e *Engine) erase(er Erasure) (damage, err error) {
	if err := erasure.Note(e.cfg.Store, er, erasure.Ordered); err != nil {
		return nil, err
	}
	e.addErased(er)
	byEntry := map[entryName][]ErasedOp{}
	for _, o := range er.Ops {
		byEntry[entryName{o.Pos(), o.Entry}] = append(byEntry[entryName{o.Pos(), o.Entry}], o)
	}
	for _, at := range slices.SortedFunc(maps.Keys(byEntry), entryName.compare) {
		met, err := e.eraseEntry(byEntry[at])
		if err != nil {
			return nil, fmt.Errorf("erase in entry %d of %v: %w", at.Seq, at.Log, err)
		}
		damage = errors.Join(damage, met)
	}
	if damage != nil {
		return damage, nil
	}
	return nil, erasure.Note(e.cfg.Store, er, erasure.Obeyed)
}

// eraseEntry erases payloads of one entry in one transaction. If that runs into damage, it uses one transaction for
// each location, so that the undamaged ones are erased.
func (e *Engine) eraseEntry(ops []ErasedOp) (damage, err error) {
	var all []func(*batch) error
	for _, o := range ops {
		all = append(all, func(b *batch) error { return b.eraseInRecord(o) })
	}
	// The log comes last, because what the views hold of a record may depend on its superseded values.
	all = append(all, func(b *batch) error { return b.eraseInLog(ops) })
	err = e.update(func(b *batch) error {
		for _, f := range all {
			if err := f(b); err != nil {
				return err
			}
		}
		return nil
	})
	if node.CodeOf(err) != node.Damaged {
		return nil, err
	}
	for _, f := range append(all, func(b *batch) error { return ledger.DropSalt(b.tx, ops[0].Pos()) }) {
		err := e.update(f)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return nil, err
		}
		damage = errors.Join(damage, err)
	}
	return damage, nil
}

// forget purges the copies outside records and logs (attachments, index rows, files) and marks the orders as done.
func (e *Engine) forget(orders ...Erasure) error {
	if e.cfg.PurgesLater != nil && e.cfg.PurgesLater() {
		return store.ErrPurgeLater
	}
	noted, orphans, err := e.files.Orphaned()
	if err == nil {
		err = e.stepWhile(context.Background(), nil, e.search.HasStaleRows)
	}
	if err == nil {
		err = derived.Forget(e.cfg.Store)
	}
	if err == nil && e.cfg.Forget != nil {
		err = e.cfg.Forget(orphans)
	}
	if err == nil && len(noted) > 0 {
		err = e.files.Forget(noted)
	}
	for _, er := range orders {
		if err == nil {
			err = erasure.Note(e.cfg.Store, er, erasure.Done)
		}
	}
	if err != nil {
		return fmt.Errorf("records and logs obey an order to erase, and something beside them doesn't yet: %w", err)
	}
	return nil
}

// entryName identifies an entry by its position and original hash.
type entryName struct {
	crdt.Pos
	hash crdt.Hash
}

func (a entryName) compare(b entryName) int {
	return cmp.Or(a.Log.Compare(b.Log), cmp.Compare(a.Seq, b.Seq), slices.Compare(a.hash[:], b.hash[:]))
}

// eraseInRecord removes the value that an erased operation wrote from its stored record, even if its entry is lost.
func (b *batch) eraseInRecord(o ErasedOp) error {
	named, err := b.engine.erased.Names(b.tx, o.Dot())
	if err != nil || !named {
		return err
	}
	t, err := b.at(store.Place(o.Collection, o.Record))
	if err != nil || t == nil {
		return err
	}
	payload, was := erasure.FromRecord(t.record, o.Dot())
	was = was || b.engine.dependsOnPast(t.record)
	t.dirty, b.moved = t.dirty || was, b.moved || was // so that watchers of the collection are notified
	return attachrefs.NoteErased(b.tx, payload)
}

// eraseInLog removes the erased payloads from one stored entry, and the salt from which its keys could be derived.
func (b *batch) eraseInLog(ops []ErasedOp) error {
	o := ops[0]
	if err := b.engine.erased.ObeyAside(b.tx, o); err != nil {
		return err
	}
	l, err := b.log(o.Log())
	if err != nil {
		return err
	}
	lost, err := ledger.IsLost(b.tx, *l, o.Seq)
	held := false
	if err == nil && !lost {
		held, err = erasure.Holds(b.tx, o)
	}
	if err != nil {
		return err
	}
	if !held || o.Seq <= l.Dropped.Seq { // still to come, lost or compacted
		return ledger.DropSalt(b.tx, o.Pos())
	}
	s, err := b.tx.Stored(*l, o.Seq)
	if err != nil {
		return err
	}
	entry, err := wire.DecodeEntry(s.Raw)
	if err != nil {
		return err
	}
	if err := attachrefs.NoteErasedIn(b.tx, s.Raw, ops); err != nil {
		return err
	}
	if s.Raw, err = erasure.FromEntry(s.Raw, b.engine.erased.Of(entry, s.Raw)); err != nil {
		return err
	}
	if err := b.tx.PutEntry(*l, o.Seq, s); err != nil {
		return err
	}
	return ledger.DropSalt(b.tx, o.Pos())
}

// obey strips erased values from a snapshot's record, whose producer may not have known the orders.
func (b *batch) obey(r *crdt.Record) (err error) {
	var dots []crdt.Dot
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			erased, wErr := b.engine.erased.Names(b.tx, w.Dot)
			if err = errors.Join(err, wErr); erased {
				dots = append(dots, w.Dot)
			}
		}
	})
	for _, dot := range dots {
		payload, _ := erasure.FromRecord(r, dot)
		err = errors.Join(err, attachrefs.NoteErased(b.tx, payload))
	}
	return err
}

// obey repeats the erasure orders if one was given while the snapshot was loading, since it reached only the old
// generation.
func (s *snapshot) obey() error {
	e := s.engine
	e.write.Lock()
	defer e.write.Unlock()
	if e.erased.Size() == s.erased {
		return nil
	}
	var all []Erasure
	err := erasure.Each(e.cfg.Store, func(er Erasure, _ byte) { all = append(all, er) })
	for _, er := range all {
		if err == nil {
			_, err = e.erase(er) // what is damaged stays ordered
		}
	}
	return err
}

// Erasures returns all erasure orders on this node, so that they can be stored beside a backup.
func (e *Engine) Erasures() (all []Erasure, err error) {
	err = erasure.Each(e.cfg.Store, func(er Erasure, _ byte) { all = append(all, er) })
	return all, err
}

// loadErased loads the erasure orders and rules into memory.
func (e *Engine) loadErased() error {
	e.erased = erasure.Ops{}
	return errors.Join(
		erasure.Each(e.cfg.Store, func(er Erasure, _ byte) { e.addErased(er) }),
		erasure.EachRule(e.cfg.Store, func(rule erasure.Rule, _ byte) { e.rules.Add(rule) }),
	)
}

// Obey retries the unfinished erasure orders. It returns an error if one still can't be completed.
func (e *Engine) Obey() error {
	left, err := e.obey(nil)
	return errors.Join(err, left)
}

// finishErasures resumes interrupted orders. A failure to purge copies outside the records doesn't block work: Unobeyed
// reports it, and it is retried after each scrub.
func (e *Engine) finishErasures() error {
	_, err := e.obey(nil)
	return err
}

// obeyConfigured carries out the orders that a restored store has forgotten. Nothing may be
// shown before, so even a full disk is an error.
func (e *Engine) obeyConfigured() error {
	if len(e.cfg.Erasures) == 0 {
		return nil
	}
	_, err := e.obey(e.cfg.Erasures)
	return err
}

// obey carries out the erasure orders in due and all unfinished ones. left explains why some remain unfinished.
func (e *Engine) obey(due []Erasure) (left, err error) {
	e.write.Lock()
	defer e.write.Unlock()
	obeyed, left, err := e.eraseDue(due)
	if err == nil && len(obeyed) > 0 {
		left = errors.Join(left, e.forget(obeyed...))
	}
	return left, err
}

// ObeyInBackground is Obey for a large store, which goes on saving meanwhile. Instead of Config.Forget it calls remove
// with a few erased attachments at a time, while saves wait, and then purge, while they don't.
func (e *Engine) ObeyInBackground(
	ctx context.Context, remove func([]attach.Hash) error, purge func(context.Context) error,
) error {
	e.write.Lock()
	obeyed, left, err := e.eraseDue(nil)
	e.write.Unlock()
	if err != nil || len(obeyed) == 0 {
		return errors.Join(err, left)
	}
	if err = e.files.RemoveOrphans(ctx, remove); err == nil {
		err = e.stepWhile(ctx, &e.write, e.search.HasStaleRows)
	}
	if err == nil {
		err = derived.Forget(e.cfg.Store)
	}
	if err == nil {
		err = purge(ctx)
	}
	for _, order := range obeyed {
		if err == nil {
			err = erasure.Note(e.cfg.Store, order, erasure.Done)
		}
	}
	return errors.Join(err, left)
}

// eraseDue applies the erasure orders in due and the unfinished ones to records and logs. It returns those that now
// wait only for a purge, and in left why others remain unfinished. The caller holds e.write.
func (e *Engine) eraseDue(due []Erasure) (obeyed []Erasure, left, err error) {
	if left, err = e.finishRules(); err != nil {
		e.owe(jobErasures)
		return nil, left, err
	}
	due = slices.Clone(due)
	err = erasure.Each(e.cfg.Store, func(er Erasure, state byte) {
		switch state {
		case erasure.Ordered:
			due = append(due, er)
		case erasure.Obeyed:
			obeyed = append(obeyed, er)
		}
	})
	for _, er := range due {
		var damage error
		if err == nil {
			damage, err = e.erase(er)
		}
		if damage != nil {
			left = errors.Join(left, unfinished(er, damage))
			continue
		}
		obeyed = append(obeyed, er)
	}
	if err != nil {
		e.owe(jobErasures)
	}
	return obeyed, left, err
}

// Unobeyed returns the erasure orders that haven't been carried out completely.
func (e *Engine) Unobeyed() (due []Erasure, err error) {
	err = erasure.Each(e.cfg.Store, func(er Erasure, state byte) {
		if state != erasure.Done {
			due = append(due, er)
		}
	})
	return due, err
}
