package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// reader interprets one record according to the pack and the stored checkpoints. It reads superseded writes from the
// log only when the current ones aren't enough.
type reader struct {
	crdt.Reader
	engine *Engine
	tx     *store.Tx
	record *crdt.Record
	under  checkpoints.Authorities // the checkpoints that apply

	past []*crdt.Entry // every entry held that wrote the record, once it was asked for
	read bool          // past has been loaded
	err  error

	repeats  map[crdt.Dot]bool // the writes that dropRepeats has left out of record
	resaves  ledger.Resaves    // of the stored record
	credible ledger.Resaves    // once credibleResaves has worked them out

	collection                *schema.Collection      // nil if the pack doesn't know it
	currentWrites, pastWrites map[uint32][]crdt.Write // by field, once package conflicts has asked for them
	sweptPast                 map[string]pastOp       // the decrypted FieldPast, likewise
	events                    conflicts.Cache

	decrypts bool // reveal has found that this machine can read the record
}

func (e *Engine) reader(tx *store.Tx, r *crdt.Record, under checkpoints.Authorities) *reader {
	return e.readerOf(tx, r, under, nil)
}

// readerOf returns a reader that takes past for the record's whole history, unless it is nil.
func (e *Engine) readerOf(tx *store.Tx, r *crdt.Record, under checkpoints.Authorities, past []*crdt.Entry) *reader {
	x := &reader{
		Reader: crdt.Reader{Authority: under[r.Scope], Same: sameValue},
		engine: e, tx: tx, record: r, under: under, past: past, read: past != nil,
	}
	x.collection, _ = e.cfg.Pack.Collection(r.Collection)
	x.mergeResaves()
	x.dropRepeats()
	x.dropPresumablyRemoved()
	if r.Ref.ByKey() { // a record that is created again doesn't get its deleted values back
		x.Reader = x.In(x.record, func() []crdt.Write { return x.prior(crdt.FieldExistence, "") })
	}
	return x
}

// prior returns the writes to a field or set element, including superseded ones, from the entries still stored.
func (x *reader) prior(field uint32, elem string) []crdt.Write {
	a := x.under.In(x.tx, x.record.Scope, &x.err)
	writes := a.History(x.entries(), ledger.HeldIn(x.tx, &x.err), x.record.Ref.ID(), field, elem)
	cell := x.record.Cells[field]
	if elem != "" {
		cell = x.record.Sets[field][elem]
	}
	// A transaction reads a record's former state after the logs have grown. A claim counts only once the record says so,
	// or the views would be told of a state that they never held.
	for _, claim := range cell.Pending {
		if i := slices.IndexFunc(writes, func(w crdt.Write) bool { return w.Dot == claim.By }); i >= 0 {
			writes[i].Over = slices.DeleteFunc(writes[i].Over, func(p crdt.Pos) bool { return p == claim.Over })
		}
	}
	return withoutRepeats(x.mergeResavedPast(writes, cell), x.repeats)
}

func (x *reader) entries() []*crdt.Entry {
	if x.read {
		return x.past
	}
	x.read = true
	err := x.tx.History(x.record.Ref.ID(), func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(x.tx, l, seq)
		if node.CodeOf(err) == node.Damaged {
			return true, nil // the store has noted it
		}
		if err != nil {
			return false, err
		}
		x.past = append(x.past, entry)
		return true, x.leaveOut(entry)
	})
	if err == nil {
		err = x.addTakenOff()
	}
	if err != nil {
		x.err, x.past = err, nil
	}
	return x.past
}

// leaveOut blanks the operations of an entry that name the record's id and are no part of it:
// those of another collection, and those that were kept out as late.
func (x *reader) leaveOut(entry *crdt.Entry) (err error) {
	for i := range entry.Ops {
		op := &entry.Ops[i]
		out := op.Collection != x.record.Collection
		if !out && op.Record == x.record.Ref {
			if out, err = ledger.IsLate(x.tx, entry, i); err != nil {
				return err
			}
		}
		if out {
			op.Record = crdt.Ref{}
		}
	}
	return nil
}

// existence reads whether the record exists, and the writes made after its deletion.
func (x *reader) existence() (crdt.Existence, []crdt.Write) {
	is, after := x.Existence(x.record, x.prior)
	after = slices.DeleteFunc(after, x.followsMeaning)
	if after = slices.DeleteFunc(after, x.keepsCount); is == crdt.EditedAfter && len(after) == 0 {
		return crdt.Deleted, nil
	}
	return is, after
}

// cell reads a single-valued field as it is shown: by its policy, unless the safe reading says otherwise.
func (x *reader) cell(f *schema.Field) (read crdt.Reading) {
	if read = x.byPolicy(f); x.collection != nil && (read.Conflict || x.collection.Frozen != nil) {
		return x.preferTypedProcedure(f, x.unlessEditIsUndone(f, read, x.merged().Read(f, read)))
	}
	return read
}

// byPolicy resolves the concurrent writes of a single-valued field by the field's policy.
func (x *reader) byPolicy(f *schema.Field) crdt.Reading {
	rd := x.Reader
	rd.Compare = f.Compare
	rd.Prior = func() []crdt.Write { return x.prior(f.ID, "") }
	return x.preferPresumed(f, rd.Cell(x.record.Cells[f.ID], f.Reading()))
}

// set returns the current items of a set-valued field, or nil if it is empty.
func (x *reader) set(f *schema.Field) []string {
	var items []string
	elems := x.Set(x.record.Sets[f.ID], func(elem string) []crdt.Write { return x.prior(f.ID, elem) })
	for _, elem := range elems {
		if item, err := f.DecodeElem([]byte(elem)); err == nil {
			items = append(items, item)
		}
	}
	return items
}

// authorities returns the checkpoints under which records are currently read.
func (e *Engine) authorities() checkpoints.Authorities { return e.decided.Current() }
