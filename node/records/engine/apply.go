package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// batch applies entries within one transaction. A record that several of them touch is read once, and finish writes,
// indexes and publishes it once.
type batch struct {
	engine   *Engine
	tx       *store.Tx
	logs     map[crdt.LogID]*store.Log
	lookup   map[ledger.RecordName]*touched // the records loaded so far
	order    []*touched                     // the same, in the order of loading
	moved    bool                           // a log's head or seal has moved
	changes  []views.Change                 // the resulting changes to records
	position uint64                         // the store's position afterwards, if records change
	from     map[crdt.LogID]uint64          // each log's head before the batch
	old, now checkpoints.Authorities        // the checkpoints under which records are read before and after
	lates    []written                      // late operations, which finish records
	again    bool                           // stored entries are being merged again; late ones were noted on arrival
	aside    bool                           // damaged records are skipped
	saving   bool                           // this device is creating an entry
	rereads  bool                           // its changes show only once a checkpoint has taken effect
	doubt    [][]byte                       // keys of records written before it was known which history the writer meant
	floor    []crdt.Pos                     // a snapshot's floor: all records created up to it are loaded
	failed   error                          // of held and authority, whose callers can't return it

	// An id costs a hash, and most operations name the same record as the one before.
	lastRef crdt.Ref
	lastID  crdt.RecordID
}

type touched struct {
	record        *crdt.Record
	before, after reading
	waits         []store.Wait // before
	gone          bool         // no write of it is left
	wasLarge      bool         // before; see store.IsLarge
	dirty         bool
}

func (e *Engine) newBatch(tx *store.Tx, old, now checkpoints.Authorities) *batch {
	return &batch{
		engine: e, tx: tx, old: old, now: now,
		logs: map[crdt.LogID]*store.Log{}, from: map[crdt.LogID]uint64{}, lookup: map[ledger.RecordName]*touched{},
	}
}

// update finishes the urgent jobs, runs one durable transaction and notifies the views. The caller holds e.write.
func (e *Engine) update(f func(*batch) error) error {
	if err := e.payOwed(); err != nil {
		return err
	}
	return e.transact(f)
}

// transact is update without the urgent jobs, for callers that are running them or just have.
func (e *Engine) transact(f func(*batch) error) error {
	now := e.authorities()
	return e.updateUnder(now, now, f)
}

// updateUnder is transact for a transaction that changes the checkpoints in effect from old to now.
func (e *Engine) updateUnder(old, now checkpoints.Authorities, f func(*batch) error) error {
	b := e.newBatch(nil, old, now)
	undo := e.remember()
	err := e.cfg.Store.Update(func(tx *store.Tx) error {
		b.tx = tx
		if err := f(b); err != nil {
			return err
		}
		return b.finish()
	})
	if err != nil {
		undo()
		return err
	}
	e.publish(b)
	return nil
}

// remember returns a function that restores the in-memory clock and incarnation after a failed transaction.
func (e *Engine) remember() (undo func()) {
	clock, incarnation := e.clock, e.ownLog(0).Incarnation
	return func() {
		e.state.Lock()
		defer e.state.Unlock()
		e.clock, e.incarnation = clock, incarnation
	}
}

// authority returns a scope's checkpoints, for the methods that may read the store. The caller checks b.failed.
func (b *batch) authority(scope crdt.Scope) *crdt.Authority { return b.now.In(b.tx, scope, &b.failed) }

func (b *batch) log(id crdt.LogID) (*store.Log, error) {
	if l := b.logs[id]; l != nil {
		return l, nil
	}
	l, err := b.tx.Log(id)
	if err != nil {
		return nil, err
	}
	b.logs[id], b.from[id] = &l, l.Head.Seq
	return &l, nil
}

func (b *batch) idOf(ref crdt.Ref) crdt.RecordID {
	if ref != b.lastRef || b.lastID == (crdt.RecordID{}) {
		b.lastRef, b.lastID = ref, ref.ID()
	}
	return b.lastID
}

// record loads a record into the batch for changing, or creates an empty one named ref if none is stored.
func (b *batch) record(scope crdt.Scope, collection string, ref crdt.Ref) (*touched, error) {
	name := ledger.RecordName{Collection: collection, ID: b.idOf(ref)}
	if t := b.lookup[name]; t != nil {
		return t, nil
	}
	stored, err := b.tx.Record(collection, name.ID)
	if node.CodeOf(err) == node.Damaged {
		stored, err = b.mended(collection, name.ID, err)
	}
	if err != nil {
		return nil, err
	}
	if stored == nil {
		stored = crdt.NewRecord(scope, collection, ref)
	}
	return b.touch(stored)
}

// at returns the record with a store key, or nil if there is none.
func (b *batch) at(place []byte) (*touched, error) {
	r, err := b.tx.RecordAt(place)
	if err != nil || r == nil {
		return nil, err
	}
	if t := b.lookup[ledger.NameOf(r)]; t != nil {
		return t, nil
	}
	return b.touch(r)
}

func (b *batch) touch(r *crdt.Record) (*touched, error) {
	before, err := b.engine.readUnder(b.tx, r, b.old)
	if err != nil {
		return nil, err
	}
	t := &touched{record: r, before: before, waits: waitsOf(r), wasLarge: store.IsLarge(r)}
	b.lookup[ledger.NameOf(r)] = t
	b.order = append(b.order, t)
	return t, nil
}

// apply appends an entry to its log and merges its operations.
// Its place in the chain has been checked; what it says is not judged.
func (b *batch) apply(entry *crdt.Entry, raw []byte) error {
	hash, err := wire.Hash(entry)
	if err != nil {
		return err
	}
	entry, raw, err = b.engine.withoutErased(b.tx, entry, raw)
	if err != nil {
		return err
	}
	if err := b.append(entry, raw, hash); err != nil {
		return err
	}
	return b.take(entry, nil)
}

func (b *batch) append(entry *crdt.Entry, raw []byte, hash crdt.Hash) error {
	l, err := b.log(entry.Log)
	if err != nil {
		return err
	}
	if entry.Citing(l.Cite) != nil {
		entry.Cites = l.Cite // the citation goes backwards, as no honest device's does: keep the earlier one
	}
	l.Cite = entry.Cites
	b.moved = true
	note := attachrefs.NoteEntry
	if b.engine.cfg.Role != identity.RoleHub { // A member counts only another member's word as a second copy.
		if role, _ := b.engine.cfg.RoleOf(entry.Log.Device); role == identity.RoleHub {
			note = attachrefs.NoteProvinceEntry
		} else if entry.Log.Device == b.engine.cfg.Device {
			note = attachrefs.NoteOwnEntry
		}
	}
	if err := note(b.tx, entry); err != nil {
		return err
	}
	return b.tx.AppendHashed(l, raw, hash)
}

// take merges an entry's operations, or only those on one record, and adds the history rows. A damaged record is left
// as it is, but its history lists the entry, so that a later rebuild or snapshot includes it. History rows are written
// with the record and not with the entry, because a record's earlier state is read from its history.
func (b *batch) take(entry *crdt.Entry, only *ledger.RecordName) error {
	l, err := b.log(entry.Log)
	if err != nil {
		return err
	}
	b.authority(entry.Log.Scope).Complete(entry)
	b.aside = true
	if err := b.merge(entry, only); err != nil {
		return err
	}
	if err := b.awaitPins(entry); err != nil {
		return err
	}
	if err := b.noteAmbiguous(entry, only); err != nil {
		return err
	}
	for _, name := range ledger.RecordsOf(entry) {
		if only != nil && *only != name {
			continue
		}
		if err := b.tx.PutHistory(name.ID, *l, entry.Seq); err != nil {
			return err
		}
		if err := b.now.NoteCite(b.tx, entry, name); err != nil {
			return err
		}
	}
	return nil
}

// merge merges an entry's operations into the batch's records, or, unless only is nil, just those on that record.
func (b *batch) merge(entry *crdt.Entry, only *ledger.RecordName) error {
	for i := range entry.Ops {
		op := &entry.Ops[i]
		if only != nil && (only.Collection != op.Collection || only.ID != b.idOf(op.Record)) {
			continue
		}
		t, err := b.record(entry.Log.Scope, op.Collection, op.Record)
		if b.aside && node.CodeOf(err) == node.Damaged {
			continue
		}
		if err != nil {
			return err
		}
		if op.Field == crdt.FieldExistence && len(t.record.Cells) > 0 && entry.Seq > b.from[entry.Log] && !b.again && !b.saving && !op.Record.ByKey() && entry.Makes(i) {
			b.doubt = append(b.doubt, store.Place(op.Collection, op.Record.ID()))
		}
		if late, err := b.late(t.record, entry, i); late || err != nil {
			if err != nil {
				return err
			}
			continue
		}
		t.record.Apply(entry, i, b.now[entry.Log.Scope].Past(entry.Pos(), b.held))
		t.dirty = true
	}
	return b.failed
}
