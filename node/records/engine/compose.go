package engine

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// A province saves for a commune in the commune's scope, in a log of its own device. A hub stores only what raft has
// committed, so the entry is built and sealed here, proposed by the caller, and applied by ApplySegments like any
// other.

// Compose builds and seals the entry for a save in s.Scope without storing it, so that a hub can propose it through
// raft. It returns the entry as a segment, or nil if the save changes nothing, and the ids that its records will have.
// Until the segment is applied or abandoned, nothing else may be composed in that scope: it would get the same
// position.
func (e *Engine) Compose(ctx context.Context, s Save) (segment *wire.Segment, ids []crdt.RecordID, err error) {
	if !slices.Contains(e.cfg.Scopes, s.Scope) {
		return nil, nil, node.Errorf(node.Forbidden, "Máy này không được ghi cho phạm vi %q.", "this machine may not write in the scope %q", s.Scope)
	}
	write, side := (*writer).changes, schema.FromProvince
	if s.Keeper == schema.KeeperErasures && s.Scope == e.cfg.Scopes[0] {
		side = schema.FromOffice // A province orders the erasure of its own records as an office does.
	}
	if s.Keeper == KeeperHandout {
		write = (*writer).handOut
	} else if s.Keeper == KeeperDelivery {
		write = (*writer).deliver
	} else if err := e.mayWriteAll(s, side); err != nil {
		return nil, nil, err
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	log := e.ownLog(s.Class)
	log.Scope = s.Scope
	if err := e.ledger.DrawSalt(log); err != nil {
		return nil, nil, err
	}
	var clock crdt.Clock
	err = e.update(func(b *batch) error {
		w, err := b.begin(s.Officer, log)
		if err != nil {
			return err
		}
		if err := w.within(s); err != nil {
			return err
		}
		if ids, err = write(w, s.Changes); err != nil || len(w.entry.Ops) == 0 {
			return err
		}
		clock = e.clock
		if segment, err = w.sealed(); err != nil {
			return err
		}
		return errDry
	})
	if errors.Is(err, errDry) {
		e.clock, err = clock, nil // never reuse its stamp
		if e.composed == nil {
			e.composed = map[crdt.LogID]crdt.Head{}
		}
		e.composed[log] = segment.Seal.Head()
	}
	return segment, ids, err
}

// within refuses a save that changes records outside its scope.
func (w *writer) within(s Save) error {
	for _, c := range s.Changes {
		if c.Record == nil {
			continue
		}
		if r, err := w.tx.Record(c.Collection, *c.Record); err != nil || r == nil || r.Scope != s.Scope {
			return errors.Join(err, notFound())
		}
	}
	return nil
}

// sealed encodes and signs the entry being built, and returns it as a one-entry segment without storing it.
func (w *writer) sealed() (*wire.Segment, error) {
	raw, err := w.encode()
	if err != nil {
		return nil, err
	}
	if err := w.recordsFit(); err != nil {
		return nil, err
	}
	s := &wire.Segment{Log: w.entry.Log, First: w.entry.Seq, Entries: [][]byte{raw}}
	if s.Seal, err = wire.Sign(s.Log, crdt.Head{Seq: s.First, Hash: wire.ChainHash(raw)}, w.engine.cfg.Sign); err != nil {
		return nil, err
	}
	s.Salts, err = ledger.Salts(w.tx, s)
	return s, err
}

// mayWriteAll refuses a save that side (schema.FromOffice or FromProvince) may not make: one that writes what is
// reserved for the other side or another part of the program, or confidential data on an unprotected machine.
func (e *Engine) mayWriteAll(s Save, side string) error {
	for _, change := range s.Changes {
		if err := e.mayWrite(change.Collection, s.Keeper); err != nil {
			return err
		}
		c, ok := e.cfg.Pack.Collection(change.Collection)
		if ok && c.Confidential && e.cfg.RefusesConfidential {
			return ErrUnprotected
		}
		if !ok || side == schema.FromOffice && e.cfg.Role == identity.RoleHub {
			continue // a province's server keeps its own officers as an office does
		}
		if err := c.MayWrite(side, change.Record == nil || change.Delete || change.Restore, change.Values); err != nil {
			return err
		}
	}
	return nil
}

// ErrUnprotected refuses a save to a confidential collection on a machine that isn't protected.
var ErrUnprotected = node.Errorf(node.Forbidden,
	"Dữ liệu hộ dân chỉ ghi được trên máy đã bảo vệ. Hãy nhờ người quản trị mở Cài đặt và chọn Bật bảo vệ.",
	"households can be saved only on a protected machine; ask the administrator to protect this one in the settings")

// Placed is a record's values together with the scope (the commune) that it belongs to.
type Placed struct {
	ID      crdt.RecordID
	Scope   crdt.Scope
	MadeMS  int64 // when it was created, as its device claimed
	Values  map[string]any
	Arrived bool // an office machine's receipt covers all that this device or its province wrote in it
	// Forged is set if an office's machine has written a field that only the province writes. This program refuses to
	// save that, but syncing takes whatever a certified machine has signed.
	Forged bool
	// Stamp is that of its creation. Unlike MadeMS, it keeps the order of one machine's records when a clock is set back.
	Stamp crdt.Stamp
}

// EachPlaced calls f with every record of a collection: a province has those of all its communes.
func (e *Engine) EachPlaced(collection string, f func(Placed) error) error {
	return e.cfg.Store.View(func(tx *store.Tx) error { return tx.Records(collection, e.asPlaced(tx, f)) })
}

// asPlaced returns a function that reads a stored record, and gives it to f if it is shown.
func (e *Engine) asPlaced(tx *store.Tx, f func(Placed) error) func(*crdt.Record) error {
	return func(r *crdt.Record) error {
		read, err := e.read(tx, r)
		if err != nil || !read.Shown() {
			return err
		}
		return f(Placed{
			ID: r.Ref.ID(), Scope: r.Scope, MadeMS: madeMS(r), Values: read.Values,
			Arrived: e.arrival.AtOffice(r), Forged: e.isForged(r), Stamp: creation(r).Stamp,
		})
	}
}

// HeldBy returns the office machines whose receipts cover a record's current state.
func (e *Engine) HeldBy(collection string, id crdt.RecordID) (holders []crdt.Device, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(collection, id)
		if r != nil {
			holders = e.arrival.Holders(r)
		}
		return err
	})
	return holders, err
}

func (e *Engine) isForged(r *crdt.Record) bool {
	c, ok := e.cfg.Pack.Collection(r.Collection)
	if !ok || !c.WrittenBy(schema.FromProvince) {
		return false
	}
	byOffice := func(w crdt.Write) bool {
		role, known := e.cfg.RoleOf(e.authorOf(r, w.Pos()))
		return known && role != identity.RoleHub
	}
	return slices.ContainsFunc(c.Fields, func(f *schema.Field) bool {
		if c.FieldBy(f, schema.FromOffice) {
			return false
		}
		for _, element := range r.Sets[f.ID] {
			if slices.ContainsFunc(element.Writes, byOffice) {
				return true
			}
		}
		return slices.ContainsFunc(r.Cells[f.ID].Writes, byOffice)
	})
}
