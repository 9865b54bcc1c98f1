package engine

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// KeeperHandout is the Save.Keeper with which [Engine.Compose] gives a commune the rows of a list, as new records in a
// register that the province has defined. Each new record needs a key. Only the commune can change its values. The
// province may delete a record that no office has written in, and restore one that only it has deleted. The engine
// passes over other deletions and restorations, since an edit may have arrived after they were decided.
//
// A change may give the record's time of entry, by which the rows of one hand-out are known.
const KeeperHandout = "handout"

// HandoutRestorer is the Save.Officer with which the changes of [Engine.EditedAfterWithdrawal] are saved.
const HandoutRestorer = "vungxa"

var errNoHandout = node.Errorf(node.Forbidden,
	"Tỉnh chỉ gửi được danh sách vào sổ do tỉnh tạo và không hạn chế người xem.",
	"a province can send a list only into a register that it has made, and that isn't restricted")

func takesHandouts(c *schema.Collection) bool {
	return strings.HasPrefix(c.ID, schema.ProvincePrefix) && c.Secret == nil
}

// entryField returns the field that says when a record was entered, or an unnamed one that no record has.
func entryField(c *schema.Collection) *schema.Field {
	for _, f := range c.Fields {
		if f.KeptBy == schema.KeeperEntry && f.Type == schema.Datetime {
			return f
		}
	}
	return &schema.Field{ID: fieldSource + 1}
}

// handOut creates the records that an import of the same rows at the office would create, so that such an import later
// changes nothing. It also withdraws and restores them.
func (w *writer) handOut(rows []Change) (ids []crdt.RecordID, err error) {
	for _, row := range rows {
		var written []crdt.RecordID
		if row.Record != nil && (row.Delete || row.Restore) {
			written, err = []crdt.RecordID{*row.Record}, w.withdrawOrRestore(row)
		} else {
			written, err = w.createMissing([]Change{row}, takesHandouts, errNoHandout, w.createFromRow)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, written...)
	}
	return ids, nil
}

func (w *writer) createFromRow(c *schema.Collection, row Change) error {
	cells := maps.Clone(row.Values)
	delete(cells, entryField(c).Name)
	said, err := digest(cells, false)
	if err != nil {
		return err
	}
	t, _, err := w.target(row)
	if err != nil {
		return err
	}
	outcome, err := w.applyRow(c, Row{}, t, row, said, Outcome{})
	if err != nil {
		return err
	}
	return outcome.Err
}

func (w *writer) withdrawOrRestore(change Change) error {
	c, ok := w.engine.cfg.Pack.Collection(change.Collection)
	if !ok || !takesHandouts(c) {
		return errNoHandout
	}
	r, err := w.tx.Record(c.ID, *change.Record) // Compose has found it in the scope.
	if err != nil {
		return err
	}
	t, err := w.record(r.Scope, c.ID, r.Ref)
	if err != nil {
		return err
	}
	mayDelete := t.before.Shown() && !w.engine.isWrittenByOffice(r)
	mayRestore := !t.before.Shown() && w.engine.isDeletedByProvince(r)
	if change.Delete && !mayDelete || change.Restore && !mayRestore {
		return nil
	}
	if _, err := w.existence(c, change); err != nil {
		return err
	}
	if f := entryField(c); change.Restore && change.Values[f.Name] != nil {
		w.assign(t, f, f.Encode(change.Values[f.Name]), nil)
	}
	return nil
}

func (e *Engine) isProvince(device crdt.Device) bool {
	role, known := e.cfg.RoleOf(device)
	return known && role == identity.RoleHub
}

func (e *Engine) isWrittenByOffice(r *crdt.Record) (written bool) {
	r.EachWrite(func(_ uint32, _ string, w crdt.Write) {
		written = written || !e.isProvince(e.authorOf(r, w.Pos()))
	})
	return written
}

// isDeletedByProvince reports whether the province has deleted a record, and no office has done so too.
func (e *Engine) isDeletedByProvince(r *crdt.Record) bool {
	writes := r.Cells[crdt.FieldExistence].Writes
	byOffice := func(w crdt.Write) bool { return isDeletion(w) && !e.isProvince(e.authorOf(r, w.Pos())) }
	return slices.ContainsFunc(writes, isDeletion) && !slices.ContainsFunc(writes, byOffice)
}

// HandoutRecord is a record of a province's register, deleted or not, with what has become of its hand-out.
type HandoutRecord struct {
	Held
	SentMS  int64  // the time of entry that its hand-out gave it; 0 if an office has made it
	Officer string // who handed it out
	// Touched is set if an office has written in it, which includes deleting and restoring it.
	Touched bool
	// Withdrawn is set if it is deleted only because the province has taken it back.
	Withdrawn bool
	// Returned is set if it was taken back, and exists only because [HandoutRestorer] has restored it.
	Returned bool
	// SentStamp keeps the order of hand-outs when the province's clock is set back, which SentMS doesn't.
	SentStamp crdt.Stamp
}

// EachHandoutRecord calls f with every record of a province's register.
func (e *Engine) EachHandoutRecord(c *schema.Collection, f func(HandoutRecord)) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Records(c.ID, func(r *crdt.Record) error {
			record, err := e.readHandout(tx, c, r)
			if err == nil {
				f(record)
			}
			return err
		})
	})
}

// GetHandoutRecord returns one record of a province's register, or the zero value if this machine lacks it.
func (e *Engine) GetHandoutRecord(c *schema.Collection, id crdt.RecordID) (record HandoutRecord, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(c.ID, id)
		if err == nil && r != nil {
			record, err = e.readHandout(tx, c, r)
		}
		return err
	})
	return record, err
}

func (e *Engine) readHandout(tx *store.Tx, c *schema.Collection, r *crdt.Record) (HandoutRecord, error) {
	held, err := e.readHeld(tx, c, r)
	if err != nil {
		return HandoutRecord{}, err
	}
	record := HandoutRecord{Held: held, Touched: e.isWrittenByOffice(r)}
	if held.Deleted && e.isDeletedByProvince(r) {
		edits, err := e.editsAfterDeletion(tx, r)
		if err != nil {
			return HandoutRecord{}, err
		}
		record.Withdrawn, record.Deleted = len(edits) == 0, len(edits) == 0 // An edited one is about to return.
	}
	entered := entryField(c)
	for _, w := range r.Cells[entered.ID].Writes {
		if value, err := entered.Decode(w.Value); err == nil && e.isProvince(e.authorOf(r, w.Pos())) {
			record.SentMS, _ = value.(int64)
			record.Officer, record.SentStamp = w.Officer, w.Stamp
		}
	}
	byPerson := func(w crdt.Write) bool { return !isDeletion(w) && w.Officer != HandoutRestorer }
	record.Returned = !held.Deleted && !slices.ContainsFunc(r.Cells[crdt.FieldExistence].Writes, byPerson)
	return record, nil
}

// HandedOutValues returns the values that the province gave a record, whatever an office has made of them.
func (e *Engine) HandedOutValues(c *schema.Collection, id crdt.RecordID) (values map[string]any, err error) {
	values = map[string]any{}
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(c.ID, id)
		if err != nil || r == nil {
			return err
		}
		x := e.reader(tx, r, e.authorities())
		for _, entry := range x.entries() {
			for _, op := range entry.Ops {
				f, known := c.FieldByID(op.Field)
				if !known || op.Record != r.Ref || !e.isProvince(e.authorOf(r, entry.Pos())) {
					continue
				}
				if value, err := f.Decode(op.Value); err == nil && value != nil { // An erased one can't be decoded.
					values[f.Name] = value
				}
			}
		}
		return x.err
	})
	return values, err
}

// EditedAfterWithdrawal returns, by their scopes, the changes that restore the records which the province has taken
// back without knowing that an office had edited them.
func (e *Engine) EditedAfterWithdrawal(ctx context.Context) (map[crdt.Scope][]Change, error) {
	changes := map[crdt.Scope][]Change{}
	for cursor, more := "", true; more; more = cursor != "" {
		items, next, err := e.Inbox(ctx, InboxEdited, cursor, MaxPage)
		if err != nil {
			return nil, err
		}
		err = e.cfg.Store.View(func(tx *store.Tx) error {
			for _, item := range items {
				c, _ := e.cfg.Pack.Collection(item.Collection)
				r, err := tx.Record(item.Collection, item.Record)
				if err != nil {
					return err
				}
				if c != nil && r != nil && takesHandouts(c) && e.isDeletedByProvince(r) {
					changes[r.Scope] = append(changes[r.Scope],
						Change{Collection: c.ID, Record: &item.Record, Restore: true})
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		cursor = next
	}
	return changes, nil
}
