package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file turns rules, which name fields, into the orders of erase.go, which name operations.

// EraseFields erases what a rule covers from records, logs, indexes, drafts and files' texts, and keeps the rule for
// later entries. The caller has checked who gave it. Repeating a rule costs one read.
//
// Attachments and older copies in the store's files stay until [Engine.Obey], which is slow and can finish many rules
// at once. If an entry of the record is damaged, the rest is erased, the error is node.Damaged, and Obey tries again.
func (e *Engine) EraseFields(rule erasure.Rule) error {
	// A short value could be guessed from the digest of an imported row.
	rule.Fields = append(slices.Clone(rule.Fields), fieldSource)
	if rule.Permanent() {
		rule.Fields = append(rule.Fields, FieldPast) // It has encrypted copies of the old values.
	}
	e.write.Lock()
	defer e.write.Unlock()
	if done, err := rule.IsDone(e.cfg.Store); done || err != nil {
		return err
	}
	if err := rule.Note(e.cfg.Store, erasure.Ordered); err != nil {
		return err
	}
	e.rules.Add(rule)
	damage, err := e.applyRule(rule)
	return errors.Join(err, damage)
}

// RuleMadeMS returns the [erasure.Rule.MadeMS] of a rule about a record that this node holds, and otherwise 0.
func (e *Engine) RuleMadeMS(collection string, id crdt.RecordID) (madeMS int64, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		record, err := tx.Record(collection, id)
		if record != nil {
			madeMS = erasure.MadeMS(tx, record.Ref)
		}
		return unlessDamaged(err)
	})
	return madeMS, err
}

// ErasedCount returns how many operations were erased here. It only grows, also across restarts.
func (e *Engine) ErasedCount() int64 { return e.erasedCount.Load() }

// addErased adds an erasure order's operations to the in-memory set of erased ones. The caller holds e.write.
func (e *Engine) addErased(order Erasure) {
	for _, op := range order.Ops {
		if at := op.Pos(); !slices.Contains(e.erased[at], op) {
			e.erased[at] = append(e.erased[at], op)
			e.erasedCount.Add(1)
		}
	}
}

// applyRule erases all that a stored erasure rule covers here. damage reports unreadable data, because of which the
// rule stays unfinished. The caller holds e.write.
func (e *Engine) applyRule(rule erasure.Rule) (damage, err error) {
	err = errors.Join(e.payOwed(), e.dropDrafts(rule), unlessDamaged(filetext.Drop(e.cfg.Store, rule.Record)))
	if err != nil {
		return nil, err
	}
	var order Erasure
	var incomplete bool
	err = e.cfg.Store.View(func(tx *store.Tx) (err error) {
		order, incomplete, err = rule.Order(tx)
		return err
	})
	if node.CodeOf(err) == node.Damaged {
		damage, err = err, nil
	}
	if incomplete {
		damage = errors.Join(damage, errors.New("an entry of the record can't be read"))
	}
	if err == nil && len(order.Ops) > 0 {
		var met error
		met, err = e.erase(order)
		damage = errors.Join(damage, met)
	}
	switch {
	case err != nil:
		return nil, err
	case damage != nil:
		return unfinished(order, damage), nil
	}
	return nil, rule.Note(e.cfg.Store, erasure.Done)
}

// finishRules applies the rules that a crash, a restore or damage has left unfinished. The caller holds e.write.
func (e *Engine) finishRules() (damage, err error) {
	var due []erasure.Rule
	err = erasure.EachRule(e.cfg.Store, func(rule erasure.Rule, state byte) {
		if state != erasure.Done {
			due = append(due, rule)
		}
	})
	for _, rule := range due {
		if err != nil {
			break
		}
		var met error
		met, err = e.applyRule(rule)
		damage = errors.Join(damage, met)
	}
	return damage, err
}

// withoutErased returns an arriving entry without the values that orders and rules cover, so that they are never
// stored. The caller holds e.write.
func (e *Engine) withoutErased(tx *store.Tx, entry *crdt.Entry, raw []byte) (*crdt.Entry, []byte, error) {
	if err := e.orderLate(tx, entry, raw); err != nil {
		return nil, nil, err
	}
	return e.erased.Obey(entry, raw)
}

// orderLate stores an order for what the rules cover of an arriving entry. The order isn't done until the next purge,
// because the entry may have been staged on its way here.
func (e *Engine) orderLate(tx *store.Tx, entry *crdt.Entry, raw []byte) error {
	order := e.rules.CoveredIn(tx, entry, raw)
	if len(order.Ops) == 0 {
		return nil
	}
	e.addErased(order)
	return errors.Join(
		erasure.NoteIn(tx, order, erasure.Obeyed), attachrefs.NoteErasedIn(tx, raw, order.Ops),
		ledger.DropSalt(tx, entry.Pos()),
	)
}

// eraseAside applies the rules to the entries that were set aside. The caller holds e.write.
func (e *Engine) eraseAside() error {
	var order Erasure
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		order, err = e.rules.CoveredAside(tx)
		return err
	})
	if err != nil || len(order.Ops) == 0 {
		return err
	}
	damage, err := e.erase(order)
	return errors.Join(err, damage)
}

// dropDrafts removes the unsaved forms of a rule's record. A permanent rule also removes those about its person.
func (e *Engine) dropDrafts(rule erasure.Rule) error {
	marks := draftMarks{{rule.Record.String()}}
	var gone, private []string
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		if rule.MissesIn(tx) {
			return nil
		}
		c, known := e.cfg.Pack.Collection(rule.Collection)
		if known && len(c.People()) > 0 && rule.Permanent() {
			held, _ := e.held(tx, c, rule.Record) // Without the record, only its own forms are found.
			marks = append(marks, marksOfPerson(c, held.Values)...)
		}
		return tx.Locals(localDraft, func(name string, form []byte) error {
			switch _, encrypted := asPrivateDraft(form); {
			case marks.match(name), !encrypted && marks.match(name+" "+string(form)):
				gone = append(gone, name)
			case encrypted && rule.Permanent():
				private = append(private, name)
			}
			return nil
		})
	})
	if err != nil && node.CodeOf(err) != node.Damaged || len(gone)+len(private) == 0 {
		return unlessDamaged(err)
	}
	return e.cfg.Store.Update(func(tx *store.Tx) (err error) {
		for _, name := range gone {
			err = errors.Join(err, replaceDraft(tx, name, nil))
		}
		for _, name := range private {
			stored, readErr := tx.Local(localDraft, name)
			if p, ok := asPrivateDraft(stored); ok {
				err = errors.Join(err, replaceDraft(tx, name, p.withErasure(marks)))
			}
			err = errors.Join(err, readErr)
		}
		return err
	})
}

func unlessDamaged(err error) error {
	if node.CodeOf(err) == node.Damaged {
		return nil
	}
	return err
}

// closedFields returns the fields of a record that were erased for good.
func (e *Engine) closedFields(c *schema.Collection, r *crdt.Record) (names []string) {
	closed := e.rules.Closed(r)
	if len(closed) == 0 {
		return nil
	}
	for _, f := range c.Fields {
		if slices.Contains(closed, f.ID) {
			names = append(names, f.Name)
		}
	}
	return names
}

// leaveErased refuses a save that gives a value to a field that was erased for good. What only empties such a field
// is dropped, and so is what the program notes there by itself, so that the record can still move on.
func (w *writer) leaveErased(c *schema.Collection, t *touched, values map[string]any) error {
	var refused []node.FieldError
	for _, name := range w.engine.closedFields(c, t.record) {
		f, _ := c.Field(name)
		if values[name] != nil && (f.KeptBy == "" || f.Type == schema.Files) {
			refused = append(refused, node.FieldError{Field: name, Message: node.Text{
				VI: "Ô này đã bị xóa vĩnh viễn, không ghi lại được.",
				EN: "this was erased for good, and takes no value",
			}})
		}
		delete(values, name)
	}
	if len(refused) == 0 {
		return nil
	}
	return &node.Error{Code: node.Invalid, Fields: refused, Message: node.Text{
		VI: "Dữ liệu cá nhân của hồ sơ này đã bị xóa vĩnh viễn theo lệnh, nên không ghi lại được.",
		EN: "the personal data of this record were erased for good by an order, so they can't be saved again",
	}}
}

// Held is a record that this node holds, whether it is deleted or not.
type Held struct {
	ID      crdt.RecordID
	Scope   crdt.Scope
	MadeMS  int64  // when it was created, as its device claimed
	Version string // see ParseVersion
	Values  map[string]any
	Deleted bool
	Erased  []string // the fields that were erased for good
	// Encrypted are the fields with an encrypted value, which Values leaves out.
	Encrypted []*schema.Field
	// ByHand are the fields that were last written, or emptied, by anything but a bulk save such as an import.
	ByHand []string

	// These are as in a View.
	Conflicts []string
	Paid      feebook.Money
}

// EachHeld calls f with every record of a collection in a scope, or in all scopes if that is empty. It includes the
// deleted ones, whose values are still stored.
func (e *Engine) EachHeld(c *schema.Collection, scope crdt.Scope, f func(Held)) error {
	return e.EachHeldContext(context.Background(), c, scope, f)
}

// EachHeldContext is like [Engine.EachHeld], but stops with the context's error when that ends.
func (e *Engine) EachHeldContext(ctx context.Context, c *schema.Collection, scope crdt.Scope, f func(Held)) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Records(c.ID, func(r *crdt.Record) error {
			if err := ctx.Err(); err != nil || scope != "" && r.Scope != scope {
				return err
			}
			held, err := e.readHeld(tx, c, r)
			if err == nil {
				f(held)
			}
			return err
		})
	})
}

// GetHeld returns one record, whether it is deleted or not.
func (e *Engine) GetHeld(c *schema.Collection, id crdt.RecordID) (held Held, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		held, err = e.held(tx, c, id)
		return err
	})
	return held, err
}

func (e *Engine) held(tx *store.Tx, c *schema.Collection, id crdt.RecordID) (Held, error) {
	r, err := tx.Record(c.ID, id)
	if err != nil {
		return Held{}, err
	}
	if r == nil {
		return Held{}, notFound()
	}
	return e.readHeld(tx, c, r)
}

func (e *Engine) readHeld(tx *store.Tx, c *schema.Collection, r *crdt.Record) (Held, error) {
	x := e.reader(tx, r, e.authorities())
	x.collection = c // A province's pack doesn't list its safe copies.
	read := x.reading(c)
	if !read.Shown() {
		x.readDeleted(&View{Values: read.Values}, c)
	}
	x.readSafely(c, read.Values)
	seen, err := e.version(r)
	return Held{
		ID: r.Ref.ID(), Scope: r.Scope, MadeMS: madeMS(r), Version: seen, Values: read.Values, Deleted: !read.Shown(),
		Erased: e.closedFields(c, r), Encrypted: encryptedFields(c, r), ByHand: fieldsByHand(c, r), Paid: read.Paid,
		Conflicts: read.Conflicts,
	}, errors.Join(err, x.err)
}

func fieldsByHand(c *schema.Collection, r *crdt.Record) (names []string) {
	for _, f := range c.Fields {
		if slices.ContainsFunc(r.Cells[f.ID].Writes, func(w crdt.Write) bool { return w.Dot.Log.Class != crdt.ClassBulk }) {
			names = append(names, f.Name)
		}
	}
	return names
}

// EverWritten returns the distinct values that a record's history holds of each field, as they are encoded. For a set
// these are its items, including those that were removed. It leaves out entries that are compacted or lost.
func (e *Engine) EverWritten(collection string, id crdt.RecordID) (values map[uint32][]string, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		values, err = everWritten(tx, collection, id)
		return err
	})
	return values, err
}

func everWritten(tx *store.Tx, collection string, id crdt.RecordID) (map[uint32][]string, error) {
	values := map[uint32][]string{}
	err := tx.History(id, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(tx, l, seq)
		if errors.Is(err, store.ErrDropped) {
			return true, nil
		}
		if err != nil {
			if lost, failed := ledger.IsLost(tx, l, seq); lost || failed != nil {
				return lost, failed
			}
			return false, fmt.Errorf("read the history of record %v: %w", id, err)
		}
		for _, op := range entry.Ops {
			value := string(op.Value)
			if op.Kind == crdt.Set {
				value = string(op.Elem)
			}
			ours := op.Collection == collection && op.Record.ID() == id
			if ours && value != "" && value != cborNull && !slices.Contains(values[op.Field], value) {
				values[op.Field] = append(values[op.Field], value)
			}
		}
		return true, nil
	})
	return values, err
}

const cborNull = "\xf6"

// ParseVersion returns the positions that a record's version stands for.
func ParseVersion(version string) ([]crdt.Pos, error) { return parseVersion(version) }
