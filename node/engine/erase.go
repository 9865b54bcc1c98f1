package engine

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// Erasure is an order by law that what was written is taken away: the payloads of
// the operations that it names, wherever they are. What remains of them is that they
// were, who made them and when; the chains hold as before.
type Erasure struct {
	Number string // of the order, for people; no personal data
	AtMS   int64
	Ops    []ErasedOp
}

// ErasedOp names an operation: by its entry's log, seq and chain hash, as another history may
// come to stand under that name.
type ErasedOp struct {
	Device      crdt.Device
	Incarnation crdt.Incarnation
	Scope       crdt.Scope
	Class       crdt.Class
	Seq         uint64
	Index       uint16
	Entry       crdt.Hash // zero: it wasn't held where it was ordered
	Collection  string
	Record      crdt.RecordID
}

func (o ErasedOp) log() crdt.LogID {
	return crdt.LogID{Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class}
}

func (o ErasedOp) pos() crdt.Pos { return crdt.Pos{Log: o.log(), Seq: o.Seq} }

func (o ErasedOp) dot() crdt.Dot { return crdt.Dot{Log: o.log(), Seq: o.Seq, Index: o.Index} }

func (o ErasedOp) record() ledger.RecordName {
	return ledger.RecordName{Collection: o.Collection, ID: o.Record}
}

// localErasure is the kind of the items that keep the orders: their bytes behind a
// byte that says whether they were carried out.
const localErasure = "erasure"

const (
	erasureOrdered byte = 0
	erasureDone    byte = 1
	erasureObeyed  byte = 2 // in records and logs, but not yet by what lies beside them
)

// erasedOps is which operations of which entries are not to be stored, by the place
// under which the entry was written. It is only read and written under Engine.write.
type erasedOps map[crdt.Pos][]ErasedOp

func (ops erasedOps) add(er Erasure) {
	for _, o := range er.Ops {
		if p := o.pos(); !slices.Contains(ops[p], o) {
			ops[p] = append(ops[p], o)
		}
	}
}

func (ops erasedOps) size() (n int) {
	for _, at := range ops {
		n += len(at)
	}
	return n
}

// of is which operations of an entry, in its carried form too, are not to be stored.
func (ops erasedOps) of(entry *crdt.Entry, raw []byte) (indexes []int) {
	if len(ops[entry.Pos()]) == 0 {
		return nil
	}
	hash := wire.ChainHash(raw)
	for _, o := range ops[entry.Pos()] {
		if (o.Entry == hash || o.Entry == crdt.Hash{} && o.may(entry)) && !slices.Contains(indexes, int(o.Index)) {
			indexes = append(indexes, int(o.Index))
		}
	}
	return indexes
}

// may says whether an operation that names no hash is that of an entry: it writes the record
// that was ordered.
func (o ErasedOp) may(entry *crdt.Entry) bool {
	if int(o.Index) >= len(entry.Ops) {
		return false
	}
	op := &entry.Ops[o.Index]
	return op.Collection == o.Collection && op.Record.ID() == o.Record
}

// obey takes out of an entry what was erased, before anything of it is stored.
func (ops erasedOps) obey(entry *crdt.Entry, raw []byte) (*crdt.Entry, []byte, error) {
	indexes := ops.of(entry, raw)
	if len(indexes) == 0 {
		return entry, raw, nil
	}
	erased, err := eraseRaw(raw, indexes)
	if err != nil {
		return nil, nil, err
	}
	without, err := wire.DecodeEntry(erased)
	if err != nil {
		return nil, nil, err
	}
	without.Cites, without.Pins = entry.Cites, entry.Pins
	return without, erased, nil
}

// eraseRaw takes payloads out of an entry in its carried form. Its chain hash stays.
func eraseRaw(raw []byte, indexes []int) ([]byte, error) {
	hash := wire.ChainHash(raw)
	for _, i := range indexes {
		erased, err := wire.EraseOp(raw, i)
		if err != nil {
			return nil, fmt.Errorf("erase operation %d: %w", i, err)
		}
		raw = erased
	}
	if wire.ChainHash(raw) != hash {
		return nil, errors.New("an erased entry has another chain hash")
	}
	return raw, nil
}

// Erase carries an order out, durably, and keeps it: what comes later of what it
// names (from another device, a stick, a backup) is taken away before it is stored.
// Whoever calls it has checked that the order is one. Carrying one out again changes
// nothing. An order counts as carried out when Config.Forget has done its part, too;
// until then each start, and Obey, tries again. What an operation on a set that is named
// has replaced goes with it, as far as it is here. What is damaged, and so shown
// nowhere, is left for Obey: then the error is node.Damaged, behind all the rest.
func (e *Engine) Erase(er Erasure) error {
	e.write.Lock()
	defer e.write.Unlock()
	er, err := e.widen(er)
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

// unfinished says that an order met what can't be read.
func unfinished(er Erasure, damage error) error {
	return node.Errorf(node.Damaged,
		"Lệnh xoá %s đã được ghi và sẽ thực hiện tiếp khi chỗ hỏng được sửa (đồng bộ, hoặc `vungxa repair`): %w",
		"the order to erase %s is kept, and will be applied to the damaged data once they are repaired (by syncing, or `vungxa repair`): %w", er.Number, damage)
}

// erase has records and logs obey an order. What can't be read is passed over: damage
// says what, and the order stays ordered.
func (e *Engine) erase(er Erasure) (damage, err error) {
	if err := e.noteErasure(er, erasureOrdered); err != nil {
		return nil, err
	}
	e.erased.add(er)
	byEntry := map[entryName][]ErasedOp{}
	for _, o := range er.Ops {
		byEntry[entryName{o.pos(), o.Entry}] = append(byEntry[entryName{o.pos(), o.Entry}], o)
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
	return nil, e.noteErasure(er, erasureObeyed)
}

// eraseEntry takes payloads of one entry away, in one transaction; where that meets
// damage, in one for each place, so that the others obey.
func (e *Engine) eraseEntry(ops []ErasedOp) (damage, err error) {
	all := []func(*batch) error{func(b *batch) error { return b.eraseInLog(ops) }}
	for _, o := range ops {
		all = append(all, func(b *batch) error { return b.eraseInRecord(o) })
	}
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
	for _, f := range append(all, func(b *batch) error { return ledger.DropSalt(b.tx, ops[0].pos()) }) {
		err := e.update(f)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return nil, err
		}
		damage = errors.Join(damage, err)
	}
	return damage, nil
}

// forget has what lies beside the store's items obey orders, too.
func (e *Engine) forget(orders ...Erasure) error {
	noted, orphans, err := e.orphaned()
	if err == nil && e.cfg.Forget != nil {
		err = e.cfg.Forget(orphans)
	}
	if err == nil && len(noted) > 0 {
		err = e.unnoteFiles(noted)
	}
	for _, er := range orders {
		if err == nil {
			err = e.noteErasure(er, erasureDone)
		}
	}
	if err != nil {
		return fmt.Errorf("records and logs obey an order to erase, and something beside them doesn't yet: %w", err)
	}
	return nil
}

// entryName is an entry as it was written.
type entryName struct {
	crdt.Pos
	hash crdt.Hash
}

func (a entryName) compare(b entryName) int {
	return cmp.Or(a.Log.Compare(b.Log), cmp.Compare(a.Seq, b.Seq), slices.Compare(a.hash[:], b.hash[:]))
}

// eraseInRecord takes a payload out of a record.
func (b *batch) eraseInRecord(o ErasedOp) error {
	held, err := b.engine.holdsOp(b.tx, o)
	if err != nil || !held {
		return err
	}
	t, err := b.at(store.Place(o.Collection, o.Record))
	if err != nil || t == nil {
		return err
	}
	payload, was := eraseWrite(t.record, o.dot())
	t.dirty = t.dirty || was
	return b.pointedTo(payload)
}

// eraseInLog takes payloads of one entry out of its log, and what its keys could be
// derived from.
func (b *batch) eraseInLog(ops []ErasedOp) error {
	o := ops[0]
	if err := b.eraseAside(o); err != nil {
		return err
	}
	l, err := b.log(o.log())
	if err != nil {
		return err
	}
	held, err := b.engine.holdsOp(b.tx, o)
	if err != nil {
		return err
	}
	if !held || o.Seq <= l.Dropped.Seq { // still to come, or compacted
		return ledger.DropSalt(b.tx, o.pos())
	}
	s, err := b.tx.Stored(*l, o.Seq)
	if err != nil {
		return err
	}
	entry, err := wire.DecodeEntry(s.Raw)
	if err != nil {
		return err
	}
	if err := b.pointedToIn(s.Raw, ops); err != nil {
		return err
	}
	if s.Raw, err = eraseRaw(s.Raw, b.engine.erased.of(entry, s.Raw)); err != nil {
		return err
	}
	if err := b.tx.PutEntry(*l, o.Seq, s); err != nil {
		return err
	}
	return ledger.DropSalt(b.tx, o.pos())
}

// eraseAside takes payloads out of what is kept aside of an entry's place.
func (b *batch) eraseAside(o ErasedOp) error {
	var all []*ledger.Aside
	err := ledger.EachAside(b.tx, func(a *ledger.Aside) error {
		if a.LogID() == o.log() && a.Seq == o.Seq && len(a.Entry) > 0 {
			all = append(all, a)
		}
		return nil
	})
	for _, a := range all {
		var entry *crdt.Entry
		if err == nil {
			entry, err = wire.DecodeEntry(a.Entry)
		}
		if err == nil {
			_, a.Entry, err = b.engine.erased.obey(entry, a.Entry)
		}
		if err == nil {
			err = a.Put(b.tx)
		}
	}
	return err
}

// obey takes out of a record that comes whole what was erased: whoever made it may not
// have heard of the orders.
func (b *batch) obey(r *crdt.Record) (err error) {
	var dots []crdt.Dot
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			erased, wErr := b.isErased(w.Dot)
			if err = errors.Join(err, wErr); erased {
				dots = append(dots, w.Dot)
			}
		}
	})
	for _, dot := range dots {
		payload, _ := eraseWrite(r, dot)
		err = errors.Join(err, b.pointedTo(payload))
	}
	return err
}

// isErased says whether an order names a write. Of an entry that isn't held that is taken to be
// of the history that its log has.
func (b *batch) isErased(dot crdt.Dot) (bool, error) {
	for _, o := range b.engine.erased[crdt.Pos{Log: dot.Log, Seq: dot.Seq}] {
		if o.Index != dot.Index {
			continue
		}
		l, err := b.tx.Log(dot.Log)
		if err != nil || l.Head.Seq < dot.Seq {
			return err == nil, err
		}
		if is, err := b.engine.holdsOp(b.tx, o); is || err != nil {
			return is, err
		}
	}
	return false, nil
}

// obey carries orders out again that were given while a snapshot was loaded: they
// reached what was read until then.
func (s *snapshot) obey() error {
	e := s.engine
	e.write.Lock()
	defer e.write.Unlock()
	if e.erased.size() == s.erased {
		return nil
	}
	var all []Erasure
	err := e.eachErasure(func(er Erasure, _ byte) { all = append(all, er) })
	for _, er := range all {
		if err == nil {
			_, err = e.erase(er) // what is damaged stays ordered
		}
	}
	return err
}

// eraseWrite takes the payload of one write out of a record, and gives it; was says
// whether the write was there.
func eraseWrite(r *crdt.Record, dot crdt.Dot) (payload []byte, was bool) {
	is := func(w crdt.Write) bool { return w.Dot == dot }
	for field, c := range r.Cells {
		if i := slices.IndexFunc(c.Writes, is); i >= 0 {
			payload, c.Writes = c.Writes[i].Value, slices.Clone(c.Writes)
			c.Writes[i].Value = nil
			r.Cells[field] = c
			return payload, true
		}
	}
	for _, set := range r.Sets {
		for elem, c := range set {
			if slices.ContainsFunc(c.Writes, is) {
				c.Writes = slices.DeleteFunc(slices.Clone(c.Writes), is)
				set[elem] = c
				if len(c.Writes) == 0 {
					delete(set, elem) // the element itself is the payload
				}
				return []byte(elem), true
			}
		}
	}
	return nil, false
}

// Erasures are the orders that were given here, for whoever keeps them beside
// a backup.
func (e *Engine) Erasures() (all []Erasure, err error) {
	err = e.eachErasure(func(er Erasure, _ byte) { all = append(all, er) })
	return all, err
}

func (e *Engine) eachErasure(f func(er Erasure, state byte)) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(localErasure, func(name string, b []byte) error {
			er, err := decodeErasure(b[min(1, len(b)):])
			if err != nil {
				return node.Errorf(node.Damaged, "Lệnh xoá dữ liệu %s đã lưu bị hỏng: %w", "the stored order to erase %s is damaged: %w", name, err)
			}
			f(er, b[0])
			return nil
		})
	})
}

// loadErased reads what is not to be stored.
func (e *Engine) loadErased() error {
	e.erased = erasedOps{}
	return e.eachErasure(func(er Erasure, _ byte) { e.erased.add(er) })
}

// obeyAll carries out, before anything is shown, the orders that a crash cut off and
// those that the configuration brings: a store that was restored has forgotten them.
// What only lies beside what is shown is told of by Unobeyed, and keeps nobody from
// working.
func (e *Engine) obeyAll() error {
	_, err := e.obey(e.cfg.Erasures)
	return err
}

// Obey tries again what was left of orders to erase. What still can't be is an error.
func (e *Engine) Obey() error {
	left, err := e.obey(nil)
	return errors.Join(err, left)
}

// obey carries out what is to be; left is why something beside records and logs
// doesn't obey yet.
func (e *Engine) obey(due []Erasure) (left, err error) {
	e.write.Lock()
	defer e.write.Unlock()
	return e.obeyHeld(due)
}

func (e *Engine) obeyHeld(due []Erasure) (left, err error) {
	due, obeyed := slices.Clone(due), []Erasure(nil)
	err = e.eachErasure(func(er Erasure, state byte) {
		switch state {
		case erasureOrdered:
			due = append(due, er)
		case erasureObeyed:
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
	e.owed.orders = err != nil
	e.owed.note()
	if err == nil && len(obeyed) > 0 {
		left = errors.Join(left, e.forget(obeyed...))
	}
	return left, err
}

// Unobeyed are the orders that were given here and not wholly carried out.
func (e *Engine) Unobeyed() (due []Erasure, err error) {
	err = e.eachErasure(func(er Erasure, state byte) {
		if state != erasureDone {
			due = append(due, er)
		}
	})
	return due, err
}
