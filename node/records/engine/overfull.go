package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The store keeps the values of a large record in the log, so every write is merged whatever the record's size. This
// file decides when a person is told of such a record, and merges the entries that were left out all the same.

// isOverfull reports whether a record's fields have outgrown a value of the store while a person can choose between
// versions of them, or whether an entry is left out of it.
func (x *reader) isOverfull(c *schema.Collection) bool {
	size := 0
	for field, cell := range x.record.Cells {
		if field < crdt.FieldReserved { // Nobody can shorten an encrypted history.
			size += store.CellSize(cell)
		}
	}
	hasChoice := func(f *schema.Field) bool {
		isMerged := c.Answers != nil && f.Name == c.Answers.Lines
		return f.KeptBy == "" && !f.IsSet() && !isMerged && x.cell(f).Conflict
	}
	return size > store.MaxValue && slices.ContainsFunc(c.Fields, hasChoice) || x.lacksEntries()
}

// lacksEntries reports whether an entry is left out of the record.
func (x *reader) lacksEntries() bool {
	if !x.engine.leavesOut.Load() {
		return false
	}
	found, err := ledger.HasLeftOut(x.tx, ledger.NameOf(x.record))
	x.err = cmp.Or(x.err, err)
	return found
}

// noteLarge keeps the list of large records, among which the inbox finds the overfull ones.
func (b *batch) noteLarge(t *touched) error {
	large := store.IsLarge(t.record)
	if !large && !t.wasLarge {
		return nil
	}
	return ledger.NoteLarge(b.tx, ledger.NameOf(t.record), large)
}

// refuseUnreadable refuses a save to a record that lacks a value, which the save might replace unseen.
func (w *writer) refuseUnreadable() error {
	if !slices.ContainsFunc(w.order, func(t *touched) bool { return t.wasLarge && store.HasStubs(t.record) }) {
		return nil
	}
	return node.Errorf(node.Damaged,
		"Chưa lưu: máy này không đọc được một phần hồ sơ. Hãy đồng bộ, hoặc chạy `vungxa repair`.",
		"nothing was saved: this machine can't read a part of the record; sync, or run `vungxa repair`")
}

// maxFilesEver is how many files a record takes, counting those that were taken off. A set's items can't stay in the
// log, and a merge can't be refused, so this leaves room for what other machines attach meanwhile.
const maxFilesEver = 256

// refuseMoreFiles refuses a save that attaches more files than it takes off, once the record has had too many.
func refuseMoreFiles(r *crdt.Record, f *schema.Field, more int) error {
	if f.Type != schema.Files || more <= 0 || len(r.Sets[f.ID])+more <= maxFilesEver {
		return nil
	}
	return node.Errorf(node.TooLarge,
		"Mỗi mục chỉ nhận tối đa %d tệp, kể cả các tệp đã gỡ. Hãy đính kèm vào một mục mới.",
		"a record takes at most %d files, counting those that were taken off; attach it to a new record", maxFilesEver)
}

// overfull notes that the store can't hold a record with an entry merged into it, even with its values in the log.
// The entry itself is held, counted and passed on like any other.
func (e *Engine) overfull(at crdt.Pos, name ledger.RecordName) error {
	return e.cfg.Store.Update(func(tx *store.Tx) error { return e.noteLeftOut(tx, at, name) })
}

func (e *Engine) noteLeftOut(tx *store.Tx, at crdt.Pos, name ledger.RecordName) error {
	e.leavesOut.Store(true)
	l, err := tx.Log(at.Log)
	if err != nil {
		return err
	}
	if err := tx.PutHistory(name.ID, l, at.Seq); err != nil {
		return err
	}
	return ledger.LeftOut{Record: name, At: at}.Put(tx)
}

// mergeLeftOut merges the entries that were left out of their records, as releases up to 1.3.0 did with all beyond
// 512 KiB. One that still doesn't fit, or is damaged, keeps its note for the next start.
func (e *Engine) mergeLeftOut() error {
	var all []ledger.LeftOut
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		all, err = ledger.AllLeftOut(tx)
		return err
	})
	if unlessDamaged(err) != nil {
		return fmt.Errorf("list the entries that didn't fit their records: %w", err)
	}
	e.leavesOut.Store(len(all) > 0)
	for _, left := range all {
		err := e.transact(func(b *batch) error { return b.takeLeftOut(left) })
		if unlessDamaged(err) != nil && !errors.Is(err, store.ErrTooBig) {
			return fmt.Errorf("merge entry %d of %v into its record: %w", left.At.Seq, left.At.Log, err)
		}
	}
	return nil
}

func (b *batch) takeLeftOut(left ledger.LeftOut) error {
	l, err := b.log(left.At.Log)
	if err != nil {
		return err
	}
	if left.At.Seq <= l.Head.Seq { // Otherwise it has lost a fork since.
		entry, err := ledger.Read(b.tx, *l, left.At.Seq)
		if err != nil {
			return err
		}
		if err := b.take(entry, &left.Record); err != nil {
			return err
		}
	}
	return left.Delete(b.tx)
}
