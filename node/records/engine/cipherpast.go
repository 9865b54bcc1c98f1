package engine

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file makes encrypted copies of what a restricted record holds readable: because it was restricted later, was
// stored before a machine was marked, or was edited by a machine that hadn't heard of either.

// FieldPast is a reserved field that holds a restricted record's history in encrypted form. Each of its values is an
// encrypted list of operations that were once readable. The values are kept side by side, and never edited.
const FieldPast = crdt.FieldReserved + 2

// CopyAuthor is the officer's name in the saves that make encrypted copies.
const CopyAuthor = "vungxa"

// pastBytes limits how much encrypted history goes into one save, which holds at most crdt.MaxEntry.
const pastBytes = 40 << 10

// pastOp is an earlier operation's payload, as it is kept in a restricted record's encrypted history (FieldPast).
type pastOp struct {
	_      struct{} `cbor:",toarray"`
	Origin []byte   // identifies the operation; see originOfDot
	Elem   []byte   // the element, for an operation on a set
	Value  []byte
}

// originOfDot returns a 16-byte hash that identifies a write, to link its encrypted copy to it.
func originOfDot(d crdt.Dot) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%x %x %s %d %d %d",
		d.Log.Device[:], d.Log.Incarnation[:], string(d.Log.Scope), uint8(d.Log.Class), d.Seq, d.Index))
	return sum[:16]
}

// pastOf decrypts the readable operations in a record's encrypted history (FieldPast), keyed by pastOp.Origin.
func (e *Engine) pastOf(r *crdt.Record) map[string]pastOp {
	past := map[string]pastOp{}
	for _, w := range r.Cells[FieldPast].Writes {
		var ops []pastOp
		plain, ok := e.decrypt(r, FieldPast, w.Value)
		if !ok || !schema.IsEncrypted(w.Value) || wire.Unmarshal(plain, len(plain), &ops) != nil {
			continue
		}
		for _, op := range ops {
			past[string(op.Origin)] = op
		}
	}
	return past
}

// isExposed reports whether an operation's payload is readable although a restricted record would encrypt it.
func isExposed(c *schema.Collection, field uint32, elem, value []byte) bool {
	f, known := c.FieldByID(field)
	return known && (c.Encrypts(f) || f.Type == schema.Files) && schema.IsReadable(elem, value)
}

// exposed returns a restricted record's operations, current or superseded, whose payloads are still unencrypted.
func (x *reader) exposed(c *schema.Collection) (all []written) {
	for _, entry := range x.entries() {
		for i, op := range entry.Ops {
			if op.Record == x.record.Ref && isExposed(c, op.Field, op.Elem, op.Value) {
				all = append(all, written{entry, i})
			}
		}
	}
	return all
}

// Exposed is a restricted record of which this machine holds readable text or files, now or in its history, or that
// still has the copy of a file which an officer has taken off.
type Exposed struct {
	ID     crdt.RecordID
	Locked bool     // it also has encrypted text that this machine can't read
	Files  []string // all the attachments that it has now, as items of its field of files
}

// exposureCache has what the last look at each register has found.
type exposureCache struct {
	sync.Mutex
	last map[string]exposure
}

type exposure struct {
	revision uint64
	ids      []crdt.RecordID
}

// ExposedIn lists the exposed records of a register, deleted ones included. The first call reads its restricted and
// deleted records. Later ones read those that have changed, and those that were exposed, whose logs may have been
// erased since.
func (e *Engine) ExposedIn(c *schema.Collection) (all []Exposed, err error) {
	e.exposures.Lock()
	defer e.exposures.Unlock()
	last, looked := e.exposures.last[c.ID]
	changed, revision, known := e.ChangedSince(c.ID, last.revision)
	next := exposure{revision: revision}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		look := func(r *crdt.Record) error {
			x := e.reader(tx, r, e.authorities())
			v := View{Values: map[string]any{}}
			if x.readDeleted(&v, c); c.IsSecret(v.Values) && len(x.exposed(c))+len(x.returnedFiles(c)) > 0 {
				found := Exposed{ID: r.Ref.ID(), Locked: x.reveal(c, v.Values)}
				if f, ok := c.Kept(schema.KeeperFiles); ok {
					found.Files, _ = v.Values[f.Name].([]string)
				}
				all, next.ids = append(all, found), append(next.ids, found.ID)
			}
			return x.err
		}
		if !looked || !known {
			return e.eachStored(tx, c, []subset.Subset{subset.Restricted{}}, look)
		}
		ids := slices.Concat(last.ids, changed)
		slices.SortFunc(ids, func(a, b crdt.RecordID) int { return slices.Compare(a[:], b[:]) })
		return eachOf(tx, c, slices.Compact(ids), look)
	})
	if e.exposures.last == nil {
		e.exposures.last = map[string]exposure{}
	}
	if err == nil {
		e.exposures.last[c.ID] = next
	}
	return all, err
}

// copier makes the encrypted copies of one record. Each copy is a save of its own, so that none is too large. After a
// crash, the next attempt makes those that are missing.
type copier struct {
	engine     *Engine
	cipher     Cipher
	collection *schema.Collection
	id         crdt.RecordID
}

// EncryptExposed saves encrypted copies of a restricted record's readable values and of its history. files maps
// readable attachments to their encrypted copies, which take their place.
//
// It returns the fields whose readable values can now be erased without loss, and the version through which: the copy
// of each is durable and has been read back. It does nothing to a record that isn't restricted, or that is locked.
func (e *Engine) EncryptExposed(
	ctx context.Context, c *schema.Collection, id crdt.RecordID, files map[string]string,
) (fields []string, through string, err error) {
	if err := e.prepareCipher(ctx, Change{Collection: c.ID}); err != nil {
		return nil, "", err
	}
	e.write.Lock()
	defer e.write.Unlock()
	k := copier{engine: e, cipher: e.activeCipher(), collection: c, id: id}
	var values [][]crdt.Write // by field
	copies := false
	err = k.read(func(x *reader) {
		v := View{Values: map[string]any{}}
		x.readDeleted(&v, c)
		copies = k.cipher != nil && c.IsSecret(v.Values) && !x.reveal(c, v.Values)
		for _, f := range c.Fields {
			values = append(values, x.toCopy(c, f))
		}
	})
	if err != nil || !copies {
		return nil, "", err
	}
	err = k.stayingDeleted(func() error {
		return firstError(
			k.flag, func() error { return k.copyValues(values) }, func() error { return k.replaceFiles(files) },
			k.takeOffRemoved, k.copyPast, k.spareUncopied,
		)
	})
	if err != nil {
		return nil, "", err
	}
	var covered []crdt.Pos
	if err = k.read(func(x *reader) { fields, covered = x.erasable(c) }); err != nil || len(fields) == 0 {
		return nil, "", err
	}
	positions, err := wire.EncodePositions(covered)
	return fields, base64.RawURLEncoding.EncodeToString(positions), err
}

// EncryptReason saves a leader's reason for unlocking a restricted record into the record's encrypted history, and
// reports whether it can be read back from there. [Engine.EncryptedReason] does that.
func (e *Engine) EncryptReason(ctx context.Context, c *schema.Collection, event closedbooks.Event) (bool, error) {
	if err := e.prepareCipher(ctx, Change{Collection: c.ID}); err != nil {
		return false, err
	}
	e.write.Lock()
	defer e.write.Unlock()
	k, lacks := copier{engine: e, cipher: e.activeCipher(), collection: c, id: event.Entry}, false
	err := k.read(func(x *reader) {
		_, copied := e.pastOf(x.record)[string(event.ID[:])]
		lacks = !copied && k.cipher != nil && x.keepsPast()
	})
	if err == nil && lacks {
		reason := []pastOp{{Origin: event.ID[:], Elem: []byte{}, Value: []byte(event.Reason)}}
		err = k.stayingDeleted(func() error { return k.savePast(reason) })
	}
	if err != nil {
		return false, err
	}
	copied, err := e.EncryptedReason(c, event)
	return copied == event.Reason, err
}

// EncryptedReason returns the reason that [Engine.EncryptReason] has saved for an event, or "" if this machine can't
// read one. It checks nobody's rights.
func (e *Engine) EncryptedReason(c *schema.Collection, event closedbooks.Event) (reason string, err error) {
	err = copier{engine: e, collection: c, id: event.Entry}.read(func(x *reader) {
		reason = string(e.pastOf(x.record)[string(event.ID[:])].Value)
	})
	return reason, err
}

func (k copier) read(f func(*reader)) error {
	return k.engine.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(k.collection.ID, k.id)
		if err != nil {
			return err
		}
		if r == nil {
			return notFound()
		}
		x := k.engine.reader(tx, r, k.engine.authorities())
		f(x)
		return x.err
	})
}

func (k copier) save(officer string, build func(w *writer, t *touched) error) error {
	return k.engine.compose(officer, crdt.ClassRecords, func(w *writer) error {
		t, err := w.at(store.Place(k.collection.ID, k.id))
		if err != nil {
			return err
		}
		if t == nil {
			return notFound()
		}
		return build(w, t)
	})
}

func (k copier) flag() error {
	f, _ := k.collection.Field(k.collection.Secret.Flag)
	return k.save(CopyAuthor, func(w *writer, t *touched) error {
		w.assign(t, f, f.Encode(true), nil)
		return nil
	})
}

// toCopy returns all values that stand in a field if one of them is exposed. The one that is shown comes last, so that
// its copy is the newest and is shown in turn. Earlier copies come first: they are newer than what they repeat, and
// would otherwise win over an edit that was made before the copying and has arrived since.
func (x *reader) toCopy(c *schema.Collection, f *schema.Field) (writes []crdt.Write) {
	if !c.Encrypts(f) {
		return nil
	}
	var originals []crdt.Write
	for _, s := range slices.Backward(x.byPolicy(f).Siblings) {
		switch v, _ := envelopeOf(s.Value); {
		case len(v.Origin) > 0:
			writes = append(writes, s.Write)
		case !s.Erased():
			originals = append(originals, s.Write)
		}
	}
	writes = append(writes, originals...)
	if !slices.ContainsFunc(writes, func(w crdt.Write) bool { return isExposed(c, f.ID, nil, w.Value) }) {
		return nil
	}
	return x.withoutOutdatedCopies(c, f, writes)
}

// withoutOutdatedCopies leaves out the copies of values that an officer has replaced on a machine that didn't have the
// copy yet, since they would conflict with her edit. The copy of the last remaining write will supersede them.
func (x *reader) withoutOutdatedCopies(c *schema.Collection, f *schema.Field, writes []crdt.Write) []crdt.Write {
	replaced := map[string]bool{}
	for _, entry := range x.entries() {
		replaces := func(w crdt.Write) bool {
			return isExposed(c, f.ID, nil, w.Value) && crdt.Covers(w.Over, entry.Pos())
		}
		for i, op := range entry.Ops {
			if op.Record == x.record.Ref && op.Field == f.ID && slices.ContainsFunc(writes, replaces) {
				replaced[string(originOfDot(entry.Dot(i)))] = true
			}
		}
	}
	isOutdated := func(w crdt.Write) bool { v, _ := envelopeOf(w.Value); return replaced[string(v.Origin)] }
	writes = slices.DeleteFunc(writes, isOutdated)
	last := &writes[len(writes)-1]
	for _, w := range x.record.Cells[f.ID].Writes {
		if isOutdated(w) {
			last.Over = crdt.Cell{Writes: []crdt.Write{w}, Over: last.Over}.Known()
		}
	}
	return writes
}

// copyValues saves an encrypted copy of each write in byField, which is indexed like the collection's fields. A copy
// supersedes only its original and what that has replaced, so that differing concurrent values all survive.
func (k copier) copyValues(byField [][]crdt.Write) error {
	for i, f := range k.collection.Fields {
		for _, old := range byField[i] {
			err := k.save(CopyAuthor, func(w *writer, t *touched) (err error) {
				value := old.Value
				if isExposed(k.collection, f.ID, nil, value) {
					value, err = encrypt(k.cipher, k.collection.ID, f.ID, originOfDot(old.Dot), value)
				}
				seen := crdt.Cell{Writes: []crdt.Write{old}, Over: old.Over}.Known()
				w.add(t.record.Assign(f.ID, value, seen))
				return err
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// keepsPast reports whether the record's encrypted history (FieldPast) can be written, as it can until it is erased for
// good.
func (x *reader) keepsPast() bool {
	return !slices.Contains(x.engine.rules.Closed(x.record), FieldPast)
}

// copyPast saves the record's unencrypted operations into its encrypted history (FieldPast), unless they are there.
func (k copier) copyPast() error {
	var batches [][]pastOp
	err := k.read(func(x *reader) {
		if !x.keepsPast() {
			return
		}
		past, size := k.engine.pastOf(x.record), 0
		for _, w := range x.exposed(k.collection) {
			op := pastOp{Origin: originOfDot(w.entry.Dot(w.index)), Elem: append([]byte{}, w.op().Elem...)}
			if _, copied := past[string(op.Origin)]; copied {
				continue
			}
			op.Value = w.op().Value
			length := len(op.Origin) + len(op.Elem) + len(op.Value)
			if size += length; len(batches) == 0 || size > pastBytes {
				batches, size = append(batches, nil), length
			}
			batches[len(batches)-1] = append(batches[len(batches)-1], op)
		}
	})
	for i := 0; err == nil && i < len(batches); i++ {
		err = k.savePast(batches[i])
	}
	return err
}

func (k copier) savePast(ops []pastOp) error {
	return k.save(CopyAuthor, func(w *writer, t *touched) error {
		plain, err := wire.Marshal(ops)
		if err != nil {
			return err
		}
		value, err := encrypt(k.cipher, k.collection.ID, FieldPast, nil, plain)
		w.add(t.record.Assign(FieldPast, value, []crdt.Pos{}))
		return err
	})
}

// stayingDeleted calls write, and then deletes a deleted record again, since the saves would count as edits after its
// deletion.
func (k copier) stayingDeleted(write func() error) error {
	var deletion *Deletion
	err := k.read(func(x *reader) {
		if is, _ := x.existence(); is == crdt.Deleted {
			deletion = new(viewmodel.DeletionOf(x.record))
		}
	})
	if err != nil {
		return err
	}
	if deletion == nil {
		return write()
	}
	failed := write()
	return errors.Join(failed, k.save(deletion.Officer, func(w *writer, t *touched) error {
		if t.before.Existence == crdt.EditedAfter {
			w.add(t.record.Delete(nil))
		}
		return nil
	}))
}

// erasable returns the fields whose exposed operations are in FieldPast and no longer shown, and the positions that
// cover those operations. A readable file doesn't keep its field from that, as long as it lies beyond them.
func (x *reader) erasable(c *schema.Collection) (fields []string, covered []crdt.Pos) {
	byField, covered := x.dispensable(c)
	for _, f := range c.Fields {
		if byField[f.ID] && (f.Type != schema.Files || len(x.readableWithin(f, covered)) == 0) {
			fields = append(fields, f.Name)
		}
	}
	return fields, covered
}

// dispensable returns the fields that have exposed operations to erase, and no others except those that attach a
// present file.
func (x *reader) dispensable(c *schema.Collection) (byField map[uint32]bool, covered []crdt.Pos) {
	past, exposed := x.engine.pastOf(x.record), x.exposed(c)
	needed := func(w written) bool {
		_, copied := past[string(originOfDot(w.entry.Dot(w.index)))]
		return !copied && x.keepsPast() || x.shows(c, w)
	}
	var all crdt.Cell
	byField = map[uint32]bool{}
	for _, f := range c.Fields {
		ops := slices.DeleteFunc(slices.Clone(exposed), func(w written) bool {
			return w.op().Field != f.ID || f.Type == schema.Files && x.shows(c, w)
		})
		if byField[f.ID] = len(ops) > 0 && !slices.ContainsFunc(ops, needed); !byField[f.ID] {
			continue
		}
		for _, w := range ops {
			all.Writes = append(all.Writes, crdt.Write{Dot: w.entry.Dot(w.index)})
		}
	}
	return byField, all.Known()
}

// shows reports whether the record still shows an operation's value, or has an attachment by that operation.
func (x *reader) shows(c *schema.Collection, w written) bool {
	f, _ := c.FieldByID(w.op().Field)
	dot := w.entry.Dot(w.index)
	if f.IsSet() {
		item, _ := f.DecodeElem(w.op().Elem)
		stands := func(standing crdt.Write) bool { return standing.Dot == dot }
		return slices.Contains(x.set(f), item) && slices.ContainsFunc(x.record.Sets[f.ID][string(w.op().Elem)].Writes, stands)
	}
	return slices.ContainsFunc(x.byPolicy(f).Siblings, func(s crdt.Sibling) bool { return s.Dot == dot })
}

// unlock lets the history show decrypted values, if this machine can read the record.
func (h *history) unlock() {
	h.reader = h.engine.reader(h.tx, h.record, h.under)
	if !h.reader.reveal(h.collection, map[string]any{}) {
		h.past = h.engine.pastOf(h.record)
	}
}

// said reads an operation for the history: decrypted, and from FieldPast if it was erased after it had been copied.
func (h *history) said(w written) Said {
	op := *w.op()
	if op.Erased != (crdt.Hash{}) {
		if copied, ok := h.past[string(originOfDot(w.entry.Dot(w.index)))]; ok {
			op.Erased, op.Elem, op.Value = crdt.Hash{}, copied.Elem, copied.Value
		}
	}
	op.Value = h.reader.plain(op.Field, op.Value)
	return viewmodel.SaidBy(h.collection, &op)
}

// isCopy reports whether an operation only repeats, encrypted, what an earlier one says.
func isCopy(op *crdt.Op) bool {
	v, _ := envelopeOf(op.Value)
	return op.Field == FieldPast || len(v.Origin) > 0
}
