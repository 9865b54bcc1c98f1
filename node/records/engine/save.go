package engine

import (
	"cmp"
	"context"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Save is a set of changes by one officer that is stored atomically.
type Save struct {
	Officer string
	Class   crdt.Class // selects which of this device's logs gets the entry
	Keeper  string     // the part of the program that saves, for a collection that only it may write
	Scope   crdt.Scope // the commune for which a province saves (Compose); empty: this device's scope
	Changes []Change
	// Request, unless nil, is stored with the record of the first change. Engine.Save refuses another save with its
	// key as node.Conflict, before any number is given; Engine.CreatedBy then returns the record.
	Request *Request
}

// Change creates a record, or writes fields of one.
type Change struct {
	Collection string
	Record     *crdt.RecordID // nil: create
	Key        string         // the source's own key: create or write the record of that key
	// Seen is the version of the record that the officer saw; empty means the current one. Writes that she hasn't seen
	// are not superseded, and stay as concurrent values.
	Seen   string
	Values map[string]any // by field name, as schema.Field.Parse gives them
	// Delete deletes the record as of Seen; unseen writes go to the inbox. Restore undoes a deletion. Neither takes
	// values.
	Delete, Restore bool
	// Anew writes the given values and the record's existence even if they are unchanged. It repeats a save that is
	// stuck in a log that a peer refuses; see Refused.
	Anew bool
	// Restate writes the given values even if they are unchanged, so that they conflict with what another machine has
	// saved meanwhile. Unlike Anew, it doesn't undo a deletion that it hadn't seen.
	Restate bool

	keepsAnswers bool // see Row.Reinterprets
}

// Save checks the changes by the pack and stores them as one entry of this
// device's log. They are durable when it returns the records' ids.
func (e *Engine) Save(ctx context.Context, s Save) ([]crdt.RecordID, error) {
	if err := e.writable(); err != nil && s.Keeper == "" { // a province's server keeps a log of its own
		return nil, err
	}
	if err := e.mayWriteAll(s, schema.FromOffice); err != nil {
		return nil, err
	}
	if err := e.prepareCipher(ctx, s.Changes...); err != nil {
		return nil, err
	}
	ids, entry, err := e.saveEntry(ctx, s)
	if err != nil {
		return nil, err
	}
	if e.cfg.Saved != nil && len(entry.Ops) > 0 {
		e.cfg.Saved(ctx, entry.Pos())
	}
	return ids, nil
}

func (e *Engine) saveEntry(ctx context.Context, s Save) (ids []crdt.RecordID, entry *crdt.Entry, err error) {
	e.write.Lock()
	defer e.write.Unlock()
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	if err := e.refuseRepeat(s.Request); err != nil {
		return nil, nil, err
	}
	err = e.compose(s.Officer, s.Class, func(w *writer) (err error) {
		w.erases = s.Keeper == schema.KeeperErasures
		ids, err = w.changesWithKnownPairs(s.Changes)
		entry = w.entry
		if s.Request != nil && len(ids) > 0 {
			w.created = &createdBy{*s.Request, ids[0]}
		}
		return err
	})
	return ids, entry, err
}

func (w *writer) changes(all []Change) ([]crdt.RecordID, error) {
	ids := make([]crdt.RecordID, len(all))
	for i, c := range all {
		id, err := w.change(c)
		if err != nil {
			return nil, err
		}
		ids[i] = id
	}
	return ids, nil
}

func (e *Engine) writable() error {
	if e.cfg.Role == identity.RoleHub {
		return node.Errorf(node.ReadOnly,
			"Máy của tỉnh chỉ xem hồ sơ; hãy sửa ở máy của xã.", "the province's node only shows records; change them on the commune's node")
	}
	return nil
}

// mayWrite refuses a write to a collection that a part of the program other than keeper maintains.
func (e *Engine) mayWrite(collection, keeper string) error {
	c, ok := e.cfg.Pack.Collection(collection)
	if !ok || c.KeptBy == "" || c.KeptBy == keeper {
		return nil
	}
	return node.Errorf(node.Forbidden, "“%[1]s” chỉ sửa được ở trang riêng trong phần Cài đặt, không sửa hay nhập như hồ sơ.",
		"“%[2]s” are changed on their own page in the settings, and not saved or imported as records", c.Label.VI, c.Label.EN)
}

// writer builds one entry of this device's own log.
type writer struct {
	*batch
	log     *store.Log
	entry   *crdt.Entry
	random  [8]byte // for the ids of the entry's new records; zero until the first
	numbers []givenNumber
	created *createdBy // nil unless the save has an idempotency key
	// delivers leaves generated fields empty, so that the office that gets a record can give it its own number.
	delivers bool
	erases   bool // the entry orders an erasure, which a closed book doesn't prevent

	deletedKeys *deletedKeys // nil until an imported row would create a record

	titles map[title]crdt.RecordID // the unique titles that this entry gives

	knownPairs map[string]bool // see changesWithKnownPairs; nil in an import, which warns of none
}

func (b *batch) begin(officer string, log crdt.LogID) (*writer, error) {
	e := b.engine
	b.saving = true
	l, err := b.log(log)
	if err != nil {
		return nil, err
	}
	a := b.now[l.ID.Scope]
	var cites crdt.Cite
	var epoch uint64
	if a != nil {
		epoch = a.Epoch
		if a.Newest.Compare(l.Cite) > 0 {
			cites = a.Newest
		}
	}
	entry := &crdt.Entry{
		Log: l.ID, Seq: l.Head.Seq + 1, Prev: l.Head.Hash, Officer: officer, Epoch: epoch, Cites: cites,
		Pack: crdt.Pack{ID: e.cfg.Pack.ID, Version: e.cfg.Pack.Version},
	}
	e.stamp(entry)
	return &writer{batch: b, log: l, entry: entry}, nil
}

// compose creates one entry in this device's log of a class, whose operations build adds, and applies it: in one
// transaction if the store can take it. The caller holds e.write.
func (e *Engine) compose(officer string, class crdt.Class, build func(*writer) error) error {
	if err := e.ledger.DrawSalt(e.ownLog(class)); err != nil {
		return err
	}
	err := e.update(func(b *batch) error {
		w, err := b.begin(officer, e.ownLog(class))
		if err != nil {
			return err
		}
		if err := build(w); err != nil {
			return err
		}
		return w.finish()
	})
	if errors.Is(err, store.ErrTooBig) {
		return e.composeLong(officer, class, build)
	}
	return err
}

// composeLong makes the entry without storing it, and then applies it in as many
// transactions as it needs.
func (e *Engine) composeLong(officer string, class crdt.Class, build func(*writer) error) error {
	var s *ledger.Staged
	var numbers []givenNumber
	var created *createdBy
	err := e.update(func(b *batch) error {
		w, err := b.begin(officer, e.ownLog(class))
		if err != nil {
			return err
		}
		if err := build(w); err != nil {
			return err
		}
		numbers, created = w.numbers, w.created
		raw, err := w.encode()
		if err != nil {
			return err
		}
		if err := w.recordsFit(); err != nil {
			return err
		}
		s = ledger.Stage(w.entry.Log, w.entry.Seq, [][]byte{raw})
		return errDry
	})
	if !errors.Is(err, errDry) {
		return err
	}
	if err := e.keepNumbers(numbers); err != nil {
		return err
	}
	if err := e.applyStaged(&taking{Staged: s}); err != nil || created == nil {
		return err
	}
	return e.cfg.Store.Update(created.put)
}

// recordsFit refuses a save after which the store couldn't hold a record.
func (w *writer) recordsFit() error {
	if err := w.merge(w.entry, nil); err != nil {
		return err
	}
	for _, t := range w.order {
		fits, err := w.tx.RecordFits(t.record)
		if err != nil {
			return err
		}
		if !fits {
			return node.Errorf(node.TooLarge, "Hồ sơ sẽ quá lớn (tối đa %d KiB). Hãy lập một hồ sơ mới.",
				"the record would be too large (at most %d KiB); make a new one", store.MaxValue>>10)
		}
	}
	return nil
}

// finish applies the entry that was built, unless it is empty, and seals the log if much of it is unsealed.
func (w *writer) finish() error {
	if len(w.entry.Ops) == 0 {
		return nil
	}
	raw, err := w.encode()
	if err != nil {
		return err
	}
	if err := w.apply(w.entry, raw); err != nil {
		return err
	}
	if w.created != nil {
		if err := w.created.put(w.tx); err != nil {
			return err
		}
	}
	return w.engine.ledger.SealIfLong(w.tx, w.log)
}

// encode returns the entry's wire encoding, after setting its key and the hashes that pin the entries it refers to.
// A pin that the entry has already keeps its hash.
func (w *writer) encode() ([]byte, error) {
	if err := w.refuseUnreadable(); err != nil {
		return nil, err
	}
	w.entry.Pins = w.entry.PinsOf(func(log crdt.LogID, seq uint64) (crdt.Hash, bool) {
		for _, pin := range w.entry.Pins {
			if pin.Log == log && pin.Seq == seq {
				return pin.Hash, true
			}
		}
		return w.held(log, seq)
	})
	if w.failed != nil {
		return nil, w.failed
	}
	salt, err := ledger.SaltAt(w.tx, w.entry.Log, w.entry.Seq)
	if err != nil {
		return nil, err
	}
	w.entry.Key = wire.EntryKey(salt, w.entry.Seq)
	raw, err := wire.EncodeEntry(w.entry)
	if errors.Is(err, crdt.ErrTooLarge) {
		return nil, &node.Error{Code: node.TooLarge, Err: err, Message: node.Textf(
			"Lần lưu này quá lớn (tối đa %d KiB). Hãy chia nhỏ ra.",
			"this save is too large (at most %d KiB); divide it", crdt.MaxEntry>>10)}
	}
	return raw, err
}

func (w *writer) change(c Change) (crdt.RecordID, error) {
	collection, ok := w.engine.cfg.Pack.Collection(c.Collection)
	if !ok {
		return crdt.RecordID{}, node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", c.Collection)
	}
	if c.Delete || c.Restore {
		return w.existence(collection, c)
	}
	t, creating, err := w.target(c)
	if err != nil {
		return crdt.RecordID{}, err
	}
	id := t.record.Ref.ID()
	seen, err := w.engine.parseVersionOf(t.record.Ref, c.Seen)
	if err != nil {
		return id, err
	}
	if creating && collection.Retired {
		return id, collection.RetiredError()
	}
	values := make(map[string]any, len(c.Values)+1)
	maps.Copy(values, c.Values)
	if err := w.generate(collection, t, c.Key != "", creating, values); err != nil {
		return id, err
	}
	if err := w.keepHiddenEnd(collection, t, values); err != nil {
		return id, err
	}
	if err := w.completeNumber(collection, t, values); err != nil {
		return id, err
	}
	if !c.keepsAnswers {
		completeAnswers(collection, t, values)
	}
	c.Values = values
	if err := w.guardPayment(collection, t, c, seen); err != nil {
		return id, err
	}
	premises := addPremises(collection, t, values)
	if err := w.leaveErased(collection, t, values); err != nil {
		return id, err
	}
	secret, err := w.restrict(collection, t, values)
	if err != nil {
		return id, err
	}
	if err := check(collection, t, secret, values, creating); err != nil {
		return id, err
	}
	if err := w.refuseClosedEdit(collection, t, secret, values); err != nil {
		return id, err
	}
	if err := w.refuseNamesake(collection, t, values); err != nil {
		return id, err
	}
	if err := w.findKnownPairs(collection, t, values); err != nil {
		return id, err
	}
	w.entry.Ops = slices.Grow(w.entry.Ops, len(values)+1)
	switch {
	case creating && !t.before.Shown():
		w.add(t.record.Create(nil))
	case c.Anew:
		w.add(t.record.Create(seen))
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		f, ok := collection.Field(name)
		if !ok {
			return id, unknownField(name)
		}
		if creating && values[name] == nil {
			continue
		}
		// The words of files and the note of which were read are written together, so that a merge can't mix them.
		anew := c.Anew || c.Restate || f.KeptBy == schema.KeeperReading || slices.Contains(premises, name) ||
			f.KeptBy == schema.KeeperCorrections || // Two corrections may have the same reason.
			f.Policy == schema.PolicySerial && slices.Contains(t.before.Conflicts, name)
		if secret.cipher != nil && collection.Encrypts(f) && values[name] != nil {
			err = w.writeEncrypted(secret, t, f, values[name], seen, anew)
		} else {
			err = w.write(t, f, values[name], seen, anew)
		}
		if err != nil {
			return id, err
		}
	}
	return id, nil
}

func (w *writer) write(t *touched, f *schema.Field, value any, seen []crdt.Pos, anew bool) error {
	switch {
	case f.IsSet():
		return w.put(t, f, value, seen, anew)
	case anew:
		w.add(t.record.Assign(f.ID, f.Encode(value), seen))
	default:
		w.assign(t, f, f.Encode(value), seen)
	}
	return nil
}

// put adds the operations that give a set field the items in value. It removes only items that the officer has seen. If
// anew is set, it also writes the items that are already there.
func (w *writer) put(t *touched, f *schema.Field, value any, seen []crdt.Pos, anew bool) error {
	want, _ := value.([]string)
	have, _ := t.before.Values[f.Name].([]string)
	if err := refuseMoreFiles(t.record, f, len(want)-len(have)); err != nil {
		return err
	}
	change := func(item string, present bool) error {
		elem, err := f.EncodeElem(item)
		if err != nil {
			return err
		}
		op := t.record.Put(f.ID, elem, present, seen)
		isSeen := func(old crdt.Write) bool { return crdt.Covers(op.Over, old.Pos()) }
		if present || slices.ContainsFunc(t.record.Sets[f.ID][string(elem)].Writes, isSeen) {
			w.add(op)
		}
		return nil
	}
	for _, item := range want {
		if anew || !slices.Contains(have, item) {
			if err := change(item, true); err != nil {
				return err
			}
		}
	}
	for _, item := range have {
		if !slices.Contains(want, item) {
			if err := change(item, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// existence deletes or restores a record.
func (w *writer) existence(collection *schema.Collection, c Change) (crdt.RecordID, error) {
	if c.Record == nil {
		return crdt.RecordID{}, notFound()
	}
	stored, err := w.tx.Record(c.Collection, *c.Record)
	if err == nil && stored == nil {
		err = notFound()
	}
	if err != nil {
		return *c.Record, err
	}
	seen, err := w.engine.parseVersionOf(stored.Ref, c.Seen)
	if err != nil {
		return *c.Record, err
	}
	t, err := w.record(stored.Scope, c.Collection, stored.Ref)
	if err != nil {
		return *c.Record, err
	}
	switch {
	case w.engine.reader(w.tx, t.record, w.now).reveal(collection, map[string]any{}):
		return *c.Record, ErrLocked
	case c.Delete && (t.before.Shown() || t.before.Existence == crdt.EditedAfter):
		if err := w.refuseClosed(collection, t, t.before.Values, nil); err != nil {
			return *c.Record, err
		}
		w.add(deletionOf(t.record, seen))
	case c.Restore && !t.before.Shown() && t.record.Closed(w.now[t.record.Scope].Passed()):
		return *c.Record, closed()
	case c.Restore && !t.before.Shown() && t.before.Existence != crdt.Unknown:
		last, x := &View{Values: map[string]any{}}, w.engine.reader(w.tx, t.record, w.now)
		x.readDeleted(last, collection)
		if err := cmp.Or(x.err, w.refuseNamesake(collection, t, last.Values)); err != nil {
			return *c.Record, err
		}
		if err := w.refuseClosed(collection, t, nil, last.Values); err != nil {
			return *c.Record, err
		}
		w.add(t.record.Create(seen))
	case c.Delete:
		return *c.Record, notFound()
	}
	return *c.Record, nil
}

// target loads or creates the record that a change applies to, and reports whether the change creates it.
func (w *writer) target(c Change) (*touched, bool, error) {
	scope := w.log.ID.Scope
	switch {
	case c.Record != nil:
		stored, err := w.tx.Record(c.Collection, *c.Record)
		if err == nil && stored == nil {
			err = notFound()
		}
		if err != nil {
			return nil, false, err
		}
		t, err := w.record(scope, c.Collection, stored.Ref)
		if err == nil && !t.before.Shown() {
			err = notFound()
		}
		return t, false, err
	case c.Key != "":
		t, err := w.record(scope, c.Collection, crdt.RefByKey(scope, c.Collection, c.Key))
		return t, err == nil && !t.before.Shown(), err
	}
	ref, err := w.newRef()
	if err != nil {
		return nil, false, err
	}
	t, err := w.record(scope, c.Collection, ref)
	return t, true, err
}

// newRef names the record that the entry's next operation creates.
func (w *writer) newRef() (crdt.Ref, error) {
	if w.engine.cfg.PositionalIDs {
		return crdt.Ref{Dot: w.entry.Dot(len(w.entry.Ops))}, nil
	}
	if w.random == [8]byte{} {
		if _, err := io.ReadFull(w.engine.cfg.Rand, w.random[:]); err != nil {
			return crdt.Ref{}, fmt.Errorf("draw a record's id: %w", err)
		}
	}
	return w.entry.RandomRef(w.random), nil
}

// closed returns the error for a deletion that is final: other devices may have forgotten the record, so a restore
// would reach none of them.
func closed() error {
	return node.Errorf(node.Conflict,
		"Không khôi phục được nữa: mọi máy đều đã nhận việc xóa này và có thể đã bỏ hồ sơ. Hãy mở hồ sơ đã xóa, chép các nội dung cần giữ và lập hồ sơ mới.",
		"it can't be restored any more: every device has acknowledged the deletion and may have forgotten the record; open the deleted record, and save what you need from it as a new one")
}

func notFound() error {
	return node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.", "there is no such record on this device")
}

func unknownField(name string) error {
	return &node.Error{Code: node.Invalid, Message: node.Text{VI: "Có trường mà mẫu không có.", EN: "the pack has no such field"},
		Fields: []node.FieldError{{Field: name, Message: node.Text{VI: "Mẫu không có trường này.", EN: "the pack has no such field"}}}}
}

// temporaryPrefix begins the temporary code that a record has until it gets its number.
const temporaryPrefix = "TẠM-"

// generate fills in generated fields with an office number or a temporary code. The code is random, so that emptying
// the field generates a new one. If the record has a source key (keyed), it derives from the id, so that two offices
// that import it agree.
func (w *writer) generate(c *schema.Collection, t *touched, keyed, creating bool, values map[string]any) error {
	id := t.record.Ref.ID()
	for _, f := range c.Fields {
		if f.Generated == "" && f.KeptBy != schema.KeeperEntry {
			continue
		}
		v, given := values[f.Name]
		if f.KeptBy == schema.KeeperEntry && f.Type == schema.Datetime && creating && v == nil {
			values[f.Name] = w.engine.nowMS()
		}
		record, isDue := values, v == nil && (creating || given && !keyed)
		if f.GeneratedWith != "" {
			record = t.valuesWith(values)
			isDue = record[f.Name] == nil && record[f.GeneratedWith] != nil
		}
		if f.Generated == "" || w.delivers || !isDue {
			continue
		}
		code := id[:5]
		if !keyed {
			if f.Numbered() {
				number, err := w.number(c, f, record)
				if err != nil {
					return fmt.Errorf("give a number: %w", err)
				}
				if number != "" {
					values[f.Name] = number
					continue
				}
			}
			code = make([]byte, 5)
			if _, err := io.ReadFull(w.engine.cfg.Rand, code); err != nil {
				return fmt.Errorf("draw a temporary code: %w", err)
			}
		}
		values[f.Name] = temporaryPrefix + base32.StdEncoding.EncodeToString(code)
	}
	return nil
}

// valuesWith returns the values that a record would have after some changes. The result must not be modified.
func (t *touched) valuesWith(changes map[string]any) map[string]any {
	if len(t.before.Values) == 0 {
		return changes
	}
	values := maps.Clone(t.before.Values)
	maps.Copy(values, changes)
	return values
}

// check validates the resulting record against the pack. It ignores errors in fields that an edit doesn't touch.
func check(c *schema.Collection, t *touched, secret secrecy, values map[string]any, creating bool) error {
	after := t.valuesWith(values)
	if secret.stored != nil && t.before.Shown() { // An encrypted field isn't an empty one.
		after = maps.Clone(after)
		secret.stored.reveal(c, after)
		maps.Copy(after, values)
	}
	var wrong []node.FieldError
	for _, f := range c.Validate(after, creating) {
		if _, touched := values[f.Field]; touched || creating {
			wrong = append(wrong, f)
		}
	}
	if len(wrong) == 0 {
		return nil
	}
	return &node.Error{Code: node.Invalid, Fields: wrong, Message: node.Text{
		VI: "Chưa lưu được: có trường cần sửa.", EN: "not saved: some fields have to be corrected",
	}}
}

// assign adds an operation that sets a field to an encoded value, superseding the writes in seen. It adds none that
// would repeat the field's only value or empty an unwritten field. A hidden value is written again.
func (w *writer) assign(t *touched, f *schema.Field, value []byte, seen []crdt.Pos) {
	cell := t.record.Cells[f.ID]
	nothing := len(cell.Writes) == 0 && slices.Equal(value, []byte{0xf6}) // CBOR null
	if nothing || len(cell.Writes) == 1 && slices.Equal(cell.Writes[0].Value, value) && len(w.visible(t, f)) > 0 {
		return
	}
	w.add(t.record.Assign(f.ID, value, seen))
}

// visible returns a field's current writes that no checkpoint hides and no deletion removed before the record was
// recreated.
func (w *writer) visible(t *touched, f *schema.Field) []crdt.Write {
	if len(t.record.Cells[f.ID].Writes) == 0 {
		return nil
	}
	x := w.engine.reader(w.tx, t.record, w.now)
	said := x.cell(f)
	w.failed = cmp.Or(w.failed, x.err)
	return slices.DeleteFunc(slices.Clone(t.record.Cells[f.ID].Writes), func(s crdt.Write) bool {
		return !slices.ContainsFunc(said.Siblings, func(v crdt.Sibling) bool { return v.Dot == s.Dot })
	})
}

func (w *writer) add(op crdt.Op) { w.entry.Ops = append(w.entry.Ops, op) }
