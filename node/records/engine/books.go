package engine

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// bookCache spares each write the reading of the books' events.
type bookCache struct {
	mu    sync.Mutex // guards state
	state memo.Cache[uint64, closedbooks.Books]
}

// Books returns what an office's leaders have decided about its yearly books.
func (e *Engine) Books() (books closedbooks.Books, err error) {
	revision := e.Revision(closedbooks.Collection)
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		books, err = e.booksAt(tx, revision)
		return err
	})
	return books, err
}

// booksAt is Books within a transaction that sees at least that revision of the events.
func (e *Engine) booksAt(tx *store.Tx, revision uint64) (closedbooks.Books, error) {
	e.books.mu.Lock()
	defer e.books.mu.Unlock()
	return e.books.state.Get(revision, func() (closedbooks.Books, error) {
		var events []closedbooks.Event
		// A damaged event must not stop all work. The store reports it, and it counts again once it is repaired.
		err := tx.Sound(closedbooks.Collection, func(r *crdt.Record) error {
			read, err := e.read(tx, r)
			if event, ok := closedbooks.Parse(r.Ref.ID(), read.Values); ok {
				events = append(events, event)
			}
			return err
		}, func([]byte, error) {})
		return closedbooks.Replay(events), err
	})
}

// EachBookEntry calls f with the given records of a register that has books, or with all if none is given. Deleted ones
// are included, and all are read at one moment.
func (e *Engine) EachBookEntry(c *schema.Collection, f func(closedbooks.Entry), ids ...crdt.RecordID) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		visit := func(r *crdt.Record) error {
			read, err := e.read(tx, r)
			if err == nil {
				f(e.bookEntry(tx, c, r, read.Values, &err))
			}
			return err
		}
		if len(ids) == 0 {
			return tx.Records(c.ID, visit)
		}
		return eachOf(tx, c, ids, visit)
	})
}

// placeInBooks returns a record's BookYear and Written for the index. It goes by the stored writes of the date, since
// a record that is deleted or hidden now may have been in a closed book.
func placeInBooks(c *schema.Collection, r *crdt.Record) (year int, written []crdt.Pos) {
	f, _ := c.Field(c.Book.Date)
	cell, dated := r.Cells[f.ID]
	if !dated {
		return 0, nil
	}
	if len(cell.Writes) == 1 && len(cell.Over) == 0 {
		date, err := f.Decode(cell.Writes[0].Value)
		if ms := c.Moment(f.Name, map[string]any{f.Name: date}); err == nil && ms != nil {
			year = time.UnixMilli(*ms).In(c.Zone()).Year()
		}
	}
	return year, r.Known()
}

// bookEntry describes a record that now has these values. The entry's functions store their first error in failed.
func (e *Engine) bookEntry(
	tx *store.Tx, c *schema.Collection, r *crdt.Record, values map[string]any, failed *error,
) closedbooks.Entry {
	entry := closedbooks.Entry{Register: c, ID: r.Ref.ID(), Values: values, Known: sync.OnceValue(r.Known)}
	resaves := ledger.ResavesOf(r)
	if resaves != nil {
		x := e.reader(tx, r, e.authorities())
		resaves = x.credibleResaves()
		*failed = cmp.Or(*failed, x.err)
	}
	widen := resaves.Widen // Saving a lost entry again changes no book.
	entry.At = func(seen []crdt.Pos) map[string]any {
		seen = widen(seen)
		covered := func(p crdt.Pos) bool { return crdt.Covers(seen, p) }
		existence := r.Cells[crdt.FieldExistence]
		if !r.Ref.ByKey() && len(existence.Over) == 0 && !slices.ContainsFunc(existence.Known(), covered) {
			return nil // It was created later, so its history needn't be read.
		}
		if !slices.ContainsFunc(entry.Known(), func(p crdt.Pos) bool { return !covered(p) }) {
			return values
		}
		then, err := e.valuesAt(tx, c, r, seen)
		*failed = cmp.Or(*failed, err)
		return then
	}
	entry.WrittenAfter = func(f *schema.Field, seen []crdt.Pos) (written bool) {
		seen = widen(seen)
		r.EachWrite(func(field uint32, _ string, w crdt.Write) {
			written = written || field == f.ID && w.Officer != CopyAuthor && !crdt.Covers(seen, w.Pos())
		})
		return written
	}
	entry.WritesAfter = func(f *schema.Field, seen []crdt.Pos) (saves []crdt.Pos) {
		seen = widen(seen)
		history := e.reader(tx, r, e.authorities())
		writes := func(op crdt.Op) bool { return op.Record == r.Ref && op.Field == f.ID }
		for _, save := range history.entries() {
			if save.Officer != CopyAuthor && !crdt.Covers(seen, save.Pos()) && slices.ContainsFunc(save.Ops, writes) {
				saves = append(saves, save.Pos())
			}
		}
		*failed = cmp.Or(*failed, history.err)
		return saves
	}
	entry.Replaced = func(f *schema.Field, seen []crdt.Pos) (values []any) {
		seen = widen(seen)
		history := e.reader(tx, r, e.authorities())
		writes := history.decodedWrites(f, true)
		for _, old := range writes {
			if now := writes[0]; !crdt.Covers(seen, now.Pos()) && crdt.Covers(now.Over, old.Pos()) {
				values = append(values, old.Decoded)
			}
		}
		*failed = cmp.Or(*failed, history.err)
		return values
	}
	return entry
}

// valuesAt merges a record again from its entries up to seen. What has been erased is missing there too.
func (e *Engine) valuesAt(tx *store.Tx, c *schema.Collection, r *crdt.Record, seen []crdt.Pos) (map[string]any, error) {
	now := e.reader(tx, r, e.authorities())
	entries := slices.DeleteFunc(now.entries(), func(entry *crdt.Entry) bool { return !crdt.Covers(seen, entry.Pos()) })
	if len(entries) == 0 {
		return nil, now.err
	}
	past, held := crdt.NewRecord(r.Scope, r.Collection, r.Ref), ledger.HeldIn(tx, &now.err)
	for _, entry := range entries {
		for i := range entry.Ops {
			if entry.Ops[i].Record == r.Ref {
				past.Apply(entry, i, now.under[r.Scope].Past(entry.Pos(), held))
			}
		}
	}
	then := e.readerOf(tx, past, now.under, entries)
	values := then.reading(c).Values
	then.readSafely(c, values)
	return values, cmp.Or(now.err, then.err)
}

// refuseClosedEdit is refuseClosed for a change that writes some values.
func (w *writer) refuseClosedEdit(c *schema.Collection, t *touched, secret secrecy, values map[string]any) error {
	if c.Book == nil {
		return nil
	}
	if secret.stored == nil || !t.before.Shown() {
		return w.refuseClosed(c, t, t.before.Values, t.valuesWith(values))
	}
	before := maps.Clone(t.before.Values)
	secret.stored.reveal(c, before)
	after := maps.Clone(before)
	maps.Copy(after, values)
	return w.refuseClosed(c, t, before, after)
}

// refuseClosed refuses a write that would change a closed book. What a province writes reaches the office by sync, and
// is pointed out there.
func (w *writer) refuseClosed(c *schema.Collection, t *touched, before, after map[string]any) error {
	e := w.engine
	if c.Book == nil || w.erases || e.cfg.Role == identity.RoleHub {
		return nil
	}
	books, err := e.booksAt(w.tx, e.Revision(closedbooks.Collection))
	if err != nil || len(books) == 0 {
		return err
	}
	var failed error
	refusal := books.Refuse(e.bookEntry(w.tx, c, t.record, t.before.Values, &failed), before, after)
	return cmp.Or(failed, refusal)
}
