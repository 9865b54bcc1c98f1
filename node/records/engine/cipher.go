package engine

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/normal"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file encrypts the text of restricted records when it is saved, and decrypts it when a record is shown. To the
// log and to merging, an encrypted value is a value like any other. Views never get the decrypted text, so the search
// index, the figures and the change feed are the same on every machine. node/privacy/restricted has the keys,
// and its DESIGN.md the reasons.

// Cipher encrypts for the machines that may read restricted records. Only Prepare may use the engine.
type Cipher interface {
	// Prepare is called before each save to a register that can have restricted records.
	Prepare(ctx context.Context) error
	// Active reports whether this machine's office encrypts.
	Active() bool
	// Encrypt returns a ciphertext that is bound to a label.
	Encrypt(label string, plain []byte) ([]byte, error)
	// Decrypt returns false if this machine can't read the ciphertext.
	Decrypt(label string, ciphertext []byte) (plain []byte, ok bool)
}

// UseCipher sets the cipher, which needs an open engine to find its keys. Without one, nothing is encrypted and
// encrypted records are locked. Call it again whenever the cipher's keys have changed.
func (e *Engine) UseCipher(c Cipher) { e.cipher.Store(&c) }

// activeCipher returns the cipher if new values are to be encrypted, or nil.
func (e *Engine) activeCipher() Cipher {
	if c := e.cipher.Load(); c != nil && (*c).Active() {
		return *c
	}
	return nil
}

func (e *Engine) prepareCipher(ctx context.Context, changes ...Change) error {
	cipher := e.cipher.Load()
	for _, change := range changes {
		if c, ok := e.cfg.Pack.Collection(change.Collection); ok && c.Secret != nil && cipher != nil {
			return (*cipher).Prepare(ctx)
		}
	}
	return nil
}

// envelope is an encrypted value. It has the form of no field's type, so an older program shows the field as empty.
type envelope struct {
	_          struct{} `cbor:",toarray"`
	Mark       []byte   // schema.EncryptedMark
	Origin     []byte   // names the readable write of which this is a copy; empty if an officer wrote it
	Ciphertext []byte
}

func envelopeOf(value []byte) (v envelope, ok bool) {
	ok = schema.IsEncrypted(value) && wire.Unmarshal(value, len(value), &v) == nil
	return v, ok
}

func labelOf(collection string, field uint32) string { return fmt.Sprint(collection, "/", field) }

func encrypt(c Cipher, collection string, field uint32, origin, plain []byte) ([]byte, error) {
	ciphertext, err := c.Encrypt(labelOf(collection, field), plain)
	if err != nil {
		return nil, err
	}
	origin = append([]byte{}, origin...) // never null
	return wire.Marshal(envelope{Mark: []byte(schema.EncryptedMark), Origin: origin, Ciphertext: ciphertext})
}

// decrypt returns a value of a record as it was before any encryption, or false if this machine can't read it.
func (e *Engine) decrypt(r *crdt.Record, field uint32, value []byte) ([]byte, bool) {
	if !schema.IsEncrypted(value) {
		return value, true
	}
	v, ok := envelopeOf(value)
	cipher := e.cipher.Load()
	if !ok || cipher == nil {
		return nil, false
	}
	return (*cipher).Decrypt(labelOf(r.Collection, field), v.Ciphertext)
}

// sameValue reports whether two encoded field values count as equal, and so don't conflict. Two encrypted copies of one
// write are equal, even on machines without the key.
func sameValue(a, b []byte) bool {
	x, _ := envelopeOf(a)
	y, _ := envelopeOf(b)
	return len(x.Origin) > 0 && bytes.Equal(x.Origin, y.Origin) ||
		len(x.Ciphertext) > 0 && bytes.Equal(x.Ciphertext, y.Ciphertext) || normal.Same(a, b)
}

// encryptedFields returns the fields of a record that have a current encrypted value.
func encryptedFields(c *schema.Collection, r *crdt.Record) (fields []*schema.Field) {
	if c.Secret == nil {
		return nil
	}
	for _, f := range c.Fields {
		if slices.ContainsFunc(r.Cells[f.ID].Writes, func(w crdt.Write) bool { return schema.IsEncrypted(w.Value) }) {
			fields = append(fields, f)
		}
	}
	return fields
}

// keepRestricted makes a record restricted for as long as it has encrypted text, whatever a machine that can't read
// the text has written into its other fields.
func (x *reader) keepRestricted(c *schema.Collection, values map[string]any) {
	if len(encryptedFields(c, x.record)) == 0 {
		return
	}
	values[c.Secret.Flag] = true
	if c.Secret.About != "" {
		values[schema.EncryptedComplaint] = true
	}
}

// isLocked reports whether this machine can't decrypt one of a record's shown values.
func (x *reader) isLocked(c *schema.Collection) bool {
	return x.engine.reader(x.tx, x.record, x.under).reveal(c, map[string]any{})
}

// reveal adds the decrypted values to those that were read. If one of them can't be read, it adds none and reports the
// record as locked: the missing one might name the officer who must not see the others.
func (x *reader) reveal(c *schema.Collection, values map[string]any) (locked bool) {
	if c.Secret == nil {
		return false
	}
	revealed := map[string]any{}
	for _, f := range c.Fields {
		if _, written := x.record.Cells[f.ID]; !written || !c.Encrypts(f) {
			continue
		}
		shown := x.cell(f).Shown()
		if !schema.IsEncrypted(shown) {
			continue
		}
		plain, ok := x.engine.decrypt(x.record, f.ID, shown)
		if !ok {
			return true
		}
		if value, err := f.Decode(plain); err == nil && value != nil {
			revealed[f.Name] = value
		}
	}
	maps.Copy(values, revealed)
	x.decrypts = true
	x.readCounted(values)
	return false
}

// plain returns a value decrypted if the record has been revealed, and else as it is.
func (x *reader) plain(field uint32, value []byte) []byte {
	if x.decrypts {
		if plain, ok := x.engine.decrypt(x.record, field, value); ok {
			return plain
		}
	}
	return value
}

// ErrLocked refuses a change of a record whose text this machine can't read.
var ErrLocked = node.Errorf(node.Invalid,
	"Hồ sơ này đã được mã hóa và máy này không đọc được. Hãy làm việc trên trang của một máy được đánh dấu.",
	"this record is encrypted, and this machine can't read it; work on the page of a marked machine")

var errImportEncrypted = node.Errorf(node.Invalid,
	"Hồ sơ này đã được mã hóa nên không sửa được bằng cách nhập tệp. Hãy sửa ở trang của hồ sơ.",
	"this record is encrypted, so an import can't change it; edit it on its page")

var errInherited = node.Errorf(node.Conflict,
	"Hồ sơ này bị hạn chế theo việc gốc. Hãy trả lời câu hỏi trên trang hồ sơ trước, rồi mới bỏ hạn chế.",
	"this record is restricted because its origin is; answer the question on its page before you lift that")

// secrecy holds the cipher with which one change is encrypted, if any, and a reader of the stored record.
type secrecy struct {
	cipher Cipher // nil unless the change is encrypted
	stored *reader
}

// restrict decides whether a change is encrypted, and completes its values: an encrypted record is flagged as
// restricted, and one that ceases to be restricted gets its text written again, readable for all.
func (w *writer) restrict(c *schema.Collection, t *touched, values map[string]any) (s secrecy, err error) {
	if c.Secret == nil || len(values) == 0 {
		return s, nil
	}
	s.stored = w.engine.reader(w.tx, t.record, w.now)
	before := maps.Clone(t.before.Values)
	if before == nil {
		before = map[string]any{}
	}
	if t.before.Shown() && s.stored.reveal(c, before) && !onlyAddsFiles(c, before, values) && !onlyNumbers(c, values) {
		return s, ErrLocked
	}
	disputed, _ := s.stored.restrictingFields(c)
	inherited := len(disputed) == 0 && s.stored.restriction(c).lacksFlag
	undecided := func(f *schema.Field) bool { _, given := values[f.Name]; return !given }
	if inherited || t.before.Disputed && slices.ContainsFunc(disputed, undecided) {
		before[c.Secret.Flag] = true
	}
	after := maps.Clone(before)
	maps.Copy(after, values)
	if c.IsSecret(after) {
		if s.cipher = w.engine.activeCipher(); s.cipher != nil {
			values[c.Secret.Flag] = true // for older programs, which can't see whom the record is about
		}
		return s, s.stored.err
	}
	if inherited {
		return s, errInherited
	}
	// A value that isn't shown would keep the record restricted, so it is replaced too.
	for _, f := range append(encryptedFields(c, t.record), disputed...) {
		if _, given := values[f.Name]; given {
			continue
		}
		if slices.Contains(t.before.Conflicts, f.Name) {
			return s, node.Errorf(node.Invalid, "Hãy chọn xong giữa các giá trị khác nhau rồi mới bỏ hạn chế.",
				"choose between the differing values before you lift the restriction")
		}
		values[f.Name] = before[f.Name]
	}
	return s, s.stored.err
}

// onlyNumbers reports whether a change only gives a record its consecutive number, which involves no encrypted field.
func onlyNumbers(c *schema.Collection, values map[string]any) bool {
	n := c.Numbering
	if n == nil || values[n.Series] == nil {
		return false
	}
	for name := range values {
		if !slices.Contains([]string{n.Number, n.Date, n.Asked, n.Series, c.StatusField}, name) {
			return false
		}
	}
	return true
}

// onlyAddsFiles reports whether a change does nothing but attach files, as an officer does after she has taken a
// complaint down.
func onlyAddsFiles(c *schema.Collection, before, values map[string]any) bool {
	f, ok := c.Kept(schema.KeeperFiles)
	if !ok || len(values) != 1 || values[f.Name] == nil {
		return false
	}
	had, _ := before[f.Name].([]string)
	has, _ := values[f.Name].([]string)
	return !slices.ContainsFunc(had, func(item string) bool { return !slices.Contains(has, item) })
}

// writeEncrypted adds to the save an operation that sets a field of a restricted record to an encrypted value. It skips
// an unchanged value unless anew is set; see Change for seen and anew.
func (w *writer) writeEncrypted(s secrecy, t *touched, f *schema.Field, value any, seen []crdt.Pos, anew bool) error {
	plain, writes := f.Encode(value), t.record.Cells[f.ID].Writes
	stands := len(writes) == 1 && bytes.Equal(s.stored.plain(f.ID, writes[0].Value), plain)
	if stands && !anew && len(w.visible(t, f)) > 0 {
		return nil
	}
	encrypted, err := s.encryptOrRepeat(f, plain)
	if err == nil {
		w.add(t.record.Assign(f.ID, encrypted, seen))
	}
	return err
}

// encryptOrRepeat encrypts a value. If it is one that stands in the field, it repeats that ciphertext instead, so that
// two people who make the same choice apart write equal values. That shows which was chosen, but nothing of its text.
func (s secrecy) encryptOrRepeat(f *schema.Field, plain []byte) ([]byte, error) {
	var standing [][]byte
	for _, sibling := range s.stored.cell(f).Siblings {
		if v, ok := envelopeOf(sibling.Value); ok && bytes.Equal(s.stored.plain(f.ID, sibling.Value), plain) {
			standing = append(standing, v.Ciphertext)
		}
	}
	if len(standing) == 0 {
		return encrypt(s.cipher, s.stored.record.Collection, f.ID, nil, plain)
	}
	first := slices.MinFunc(standing, bytes.Compare)
	return wire.Marshal(envelope{Mark: []byte(schema.EncryptedMark), Origin: []byte{}, Ciphertext: first})
}
