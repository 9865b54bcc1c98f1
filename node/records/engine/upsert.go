package engine

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// fieldSource is a field that no pack can name: the digest of what the source
// last said of the record. A row that says the same again changes nothing, even
// where officers have edited the record since. The digest of the last edited row
// of an export may follow, so that such an edit doesn't make the source's row new.
const fieldSource uint32 = 1 << 31

var sourceField = &schema.Field{ID: fieldSource}

// Row is one imported row: the values that an external source gives for the record with its key.
type Row struct {
	Key    string
	Values map[string]any // as schema.Field.Parse gives them

	// FormerKeys are other keys that earlier imports may have given the same row.
	FormerKeys []string

	Defaults map[string]any                           // fill what Values lack, in a new record only
	Allow    func(stored, after map[string]any) error // may refuse the change of an existing record

	// Mark is the hidden cell of an exported row. With it only the cells that were changed since are applied, and the
	// row is held back if the record has changed in one of them too.
	Mark      string
	Cautious  bool // hold the row back for any concern
	Overwrite bool // hold it back for none
	Corrects  bool // a person has seen the values that it replaces, and has chosen it

	// CorrectsDeadline means that a later deadline in the row replaces the stored one, and is no extension.
	CorrectsDeadline bool
	// Reinterprets means that the row says what an imported value meant, and is no news from the source. So it is
	// never taken for the source's last row again, and another procedure leaves the citizen's answers as they are.
	Reinterprets bool
}

// Outcome is the result of importing one row, or the predicted result in a dry run.
type Outcome struct {
	Record  crdt.RecordID
	Created bool
	Changed bool
	Flags   []schema.Flag // the record's warnings
	Err     error         // why the row was refused; the others go in

	Concerns []Concern // how the row might undo newer work, whether it was applied or not
	Held     bool      // nothing was written, because of Concerns
	Deleted  bool      // the row is as it was exported, and its record has been deleted since
}

// errDry rolls back the transaction of an import's dry run.
var errDry = errors.New("dry run")

// Upsert imports rows as one bulk save, creating or updating a record for each. With dry it only reports what it would
// do. If the collection's sort index is being rebuilt, it finishes that first.
func (e *Engine) Upsert(ctx context.Context, officer, collection string, rows []Row, dry bool) ([]Outcome, error) {
	if err := e.writable(); err != nil {
		return nil, err
	}
	c, ok := e.cfg.Pack.Collection(collection)
	if !ok {
		return nil, node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", collection)
	}
	if err := e.mayWriteAll(Save{Changes: []Change{{Collection: collection}}}, schema.FromOffice); err != nil {
		return nil, err
	}
	if err := e.prepareCipher(ctx, Change{Collection: collection}); err != nil {
		return nil, err
	}
	// Rows find their records by the sort index. Without it, they would create those a second time.
	err := e.stepWhile(ctx, &e.write, func(tx *store.Tx) (bool, error) {
		sorts, err := e.search.Sorts(tx, c)
		return !sorts, err
	})
	if err != nil {
		return nil, err
	}
	e.write.Lock()
	defer e.write.Unlock()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	var outcomes []Outcome
	err = e.compose(officer, crdt.ClassBulk, func(w *writer) error {
		outcomes, w.entry.Ops = outcomes[:0], make([]crdt.Op, 0, operationsFor(rows))
		for _, row := range rows {
			o, err := w.upsert(c, row)
			if err != nil {
				return err
			}
			outcomes = append(outcomes, o)
		}
		if !dry {
			return nil
		}
		if len(w.entry.Ops) == 0 {
			return errDry
		}
		if _, err := w.encode(); err != nil {
			return err
		}
		return errDry
	})
	if err != nil && !errors.Is(err, errDry) {
		return nil, err
	}
	return outcomes, nil
}

// operationsFor returns how many operations it takes to create the rows' records, with their existence and digest.
func operationsFor(rows []Row) (n int) {
	for _, row := range rows {
		n += len(row.Values) + len(row.Defaults) + 2
	}
	return min(n, crdt.MaxOps)
}

func (w *writer) upsert(c *schema.Collection, row Row) (Outcome, error) {
	from, err := w.exportOf(c, row)
	if err != nil {
		return Outcome{}, err
	}
	if from.mark != nil {
		return w.upsertEdits(c, row, from)
	}
	said, err := digest(row.Values, false)
	if err != nil {
		return Outcome{}, err
	}
	change, err := w.meant(c, row)
	if err == nil {
		change, err = w.recognise(c, change, row.FormerKeys)
	}
	if err != nil {
		return Outcome{}, err
	}
	t, creating, err := w.target(change)
	if err != nil {
		return Outcome{}, err
	}
	o := Outcome{Record: t.record.Ref.ID()}
	switch is := t.before.Existence; {
	case w.hasWritten(t):
		o.Err = repeatedKey()
	case !t.before.Shown() && t.record.Closed(w.now[t.record.Scope].Passed()):
		o.Err = closed()
	case is == crdt.Deleted || is == crdt.EditedAfter:
		o.Err = deletedHere()
	}
	if o.Err != nil {
		return o, nil
	}
	if creating && len(row.Defaults) > 0 {
		change.Values = withDefaults(change.Values, row.Defaults)
	} else if len(row.Defaults) > 0 { // an empty cell doesn't erase what was filled in for it
		change.Values = maps.Clone(change.Values)
		maps.DeleteFunc(change.Values, func(name string, v any) bool { return v == nil && row.Defaults[name] != nil })
	}
	if !row.CorrectsDeadline {
		change.Values = withoutBlankFirstDeadline(c, t.before.Values, change.Values)
	}
	if o.Concerns, err = w.concerns(c, row, from, t, change.Values); err != nil {
		return Outcome{}, err
	}
	return w.applyRow(c, row, t, change, said, o)
}

// applyRow writes an imported row's change to its record t, unless the row (whose digest is said) was imported before,
// or is refused or held back. It returns o, which has the record and the concerns, with the result filled in.
func (w *writer) applyRow(
	c *schema.Collection, row Row, t *touched, change Change, said rowDigest, o Outcome,
) (Outcome, error) {
	creating, merged := !t.before.Shown(), t.valuesWith(change.Values)
	source, repeated, err := said.after(w.visible(t, sourceField))
	if err != nil || repeated && !row.Reinterprets {
		return Outcome{Record: o.Record, Flags: t.before.Flags}, err
	}
	if len(encryptedFields(c, t.record)) > 0 {
		return Outcome{Record: o.Record, Err: errImportEncrypted}, nil
	}
	if !creating && row.Allow != nil {
		if err := w.allow(c, row, t, change.Values); err != nil {
			return Outcome{Record: o.Record, Err: err}, nil // without concerns, whose values may be secret
		}
	}
	if err := c.RefuseSigned(t.before.Values, change.Values); err != nil {
		return Outcome{Record: o.Record, Err: err}, nil
	}
	if err := w.checkImportedPayment(c, t, change.Values); node.CodeOf(err) == node.Invalid {
		return Outcome{Record: o.Record, Err: err}, nil
	} else if err != nil {
		return o, err
	}
	disputed, err := w.hidesEnd(t)
	if err != nil {
		return o, err
	}
	if disputed {
		if change.Values, err = withoutOpenStatus(c, t.before.Values, change.Values); err != nil {
			return Outcome{Record: o.Record, Err: err}, nil
		}
	}
	if !row.Overwrite && slices.ContainsFunc(o.Concerns, func(c Concern) bool { return c.Holds(row.Cautious) }) {
		o.Held = true
		return o, nil
	}
	if !creating && !row.CorrectsDeadline {
		change.Values = w.withFirstDeadline(c, t.before.Values, change.Values)
	}
	if change.Values, err = w.withHolderStep(c, t, change.Values); err != nil {
		return Outcome{Record: o.Record, Err: err}, nil
	}
	before := len(w.entry.Ops)
	change.keepsAnswers = row.Reinterprets
	if _, err := w.change(change); err != nil {
		if node.CodeOf(err) != node.Invalid {
			return o, err
		}
		w.entry.Ops = w.entry.Ops[:before]
		return Outcome{Record: o.Record, Err: err}, nil
	}
	o.Created, o.Changed = creating, !creating && len(w.entry.Ops) > before
	o.Flags = c.Flags(merged)
	if len(w.engine.rules.Closed(t.record)) == 0 && !row.Reinterprets { // an erased record keeps no digest
		w.assign(t, sourceField, source, nil)
	}
	return o, nil
}

func (w *writer) hasWritten(t *touched) bool {
	for i := range w.entry.Ops {
		if ref := &w.entry.Ops[i].Record; ref.Key == t.record.Ref.Key && *ref == t.record.Ref { // Keys differ soonest.
			return true
		}
	}
	return false
}

func repeatedKey() error {
	return node.Errorf(node.Invalid, "Mã của dòng này đã có ở một dòng trước.", "an earlier row has the same key")
}

func deletedHere() error {
	return node.Errorf(node.Conflict, "Hồ sơ này đã bị xóa ở đây; hãy khôi phục trước nếu cần nhập lại.",
		"the record was deleted here; restore it first if it is to be imported again")
}

// meant returns the change for a row. It targets the record with the row's key or, failing that, a locally received
// record that now has the row's official code. Such a record keeps its local number.
func (w *writer) meant(c *schema.Collection, row Row) (Change, error) {
	change := Change{Collection: c.ID, Key: row.Key, Values: row.Values}
	official, ok := c.Field(c.OfficialField)
	if !ok {
		return change, nil
	}
	code, _ := row.Values[official.Name].(string)
	if code == "" {
		number, _ := row.Values[c.CodeField].(string)
		code = schema.OfficialCode(number)
	}
	if code == "" {
		return change, nil
	}
	change.Values = maps.Clone(row.Values)
	change.Values[official.Name] = code
	known, err := w.tx.HasRecord(c.ID, crdt.RefByKey(w.engine.cfg.Scopes[0], c.ID, row.Key).ID())
	if known || err != nil {
		return change, err
	}
	for _, name := range []string{official.Name, c.CodeField} { // officers may have typed it over the number
		f, ok := c.Field(name)
		if !ok || !f.Sortable {
			continue
		}
		ids, err := search.WithValue(w.tx, c, f, code, 1)
		if err != nil {
			return change, err
		}
		if len(ids) > 0 {
			delete(change.Values, c.CodeField)
			change.Record, change.Key = &ids[0], ""
			break
		}
	}
	return change, nil
}

// rowDigest is the hash of a row's values.
type rowDigest struct {
	sum      [16]byte
	exported bool // the row has a mark
}

func digest(values map[string]any, exported bool) (rowDigest, error) {
	b, err := wire.Marshal(values)
	sum := sha256.Sum256(b)
	return rowDigest{[16]byte(sum[:]), exported}, err
}

// after returns the value of fieldSource once the row is applied, given the field's current writes. repeated reports
// that the last row of the same kind (from the source, or from an export) had the same digest.
func (d rowDigest) after(last []crdt.Write) (value []byte, repeated bool, err error) {
	var stored []byte
	if len(last) > 0 && wire.Unmarshal(last[0].Value, len(last[0].Value), &stored) != nil {
		stored = nil // an unreadable digest equals no row
	}
	var both [2 * len(d.sum)]byte
	copy(both[:], stored)
	ofSource, ofExport := both[:len(d.sum)], both[len(d.sum):]
	if !d.exported {
		value, err = wire.Marshal(d.sum[:])
		return value, slices.Equal(ofSource, d.sum[:]), err
	}
	value, err = wire.Marshal(slices.Concat(ofSource, d.sum[:]))
	return value, slices.Equal(ofExport, d.sum[:]), err
}
