package engine

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Get returns one record for display, including its hidden and replaced values.
func (e *Engine) Get(_ context.Context, collection string, id crdt.RecordID) (*View, error) {
	var v *View
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		v, err = e.view(tx, collection, id, true)
		return err
	})
	return v, err
}

// Each calls f with the values of every visible record of a collection.
func (e *Engine) Each(collection string, f func(values map[string]any) error) error {
	return e.EachRecord(collection, func(_ crdt.RecordID, _ int64, values map[string]any) error { return f(values) })
}

// EachRecord is Each with the record's id and when it was made. It leaves out what [Placed.Forged] describes.
func (e *Engine) EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error {
	if e.holdsOwnSettings(collection) {
		return e.eachSetting(collection, f)
	}
	return e.eachShown(collection, func(r *crdt.Record, values map[string]any) error {
		return f(r.Ref.ID(), madeMS(r), values)
	})
}

func (e *Engine) eachShown(collection string, f func(r *crdt.Record, values map[string]any) error) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Records(collection, func(r *crdt.Record) error {
			read, err := e.read(tx, r)
			if err != nil || !read.Shown() || e.isForged(r) {
				return err
			}
			return f(r, read.Values)
		})
	})
}

// EachInScope is EachRecord for one commune. It finds the records in the search index and reads no others, so it
// fails with node.Unavailable while that index is being built.
func (e *Engine) EachInScope(
	c *schema.Collection, scope crdt.Scope, f func(id crdt.RecordID, madeMS int64, values map[string]any) error,
) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		ids, err := e.search.InScope(tx, c, scope)
		if err != nil {
			return err
		}
		for _, id := range ids {
			r, err := tx.Record(c.ID, id)
			if err != nil {
				return err
			}
			if r == nil {
				continue
			}
			read, err := e.read(tx, r)
			if err == nil && read.Shown() {
				err = f(id, madeMS(r), read.Values)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// listed returns a record for a list. A damaged one is returned as a placeholder with Damaged set.
func (e *Engine) listed(tx *store.Tx, collection string, id crdt.RecordID) (*View, error) {
	v, err := e.view(tx, collection, id, false)
	if node.CodeOf(err) == node.Damaged {
		return &View{ID: id, Collection: collection, Damaged: true, Values: map[string]any{}}, nil
	}
	return v, err
}

func (e *Engine) view(tx *store.Tx, collection string, id crdt.RecordID, whole bool) (*View, error) {
	r, err := tx.Record(collection, id)
	if err != nil {
		return nil, err
	}
	c, known := e.cfg.Pack.Collection(collection)
	if r == nil || !known {
		return nil, notFound()
	}
	read, err := e.read(tx, r)
	if err != nil {
		return nil, err
	}
	if !read.Shown() && read.Existence != crdt.EditedAfter {
		return nil, notFound()
	}
	seen, err := e.version(r)
	if err != nil {
		return nil, err
	}
	v := &View{
		ID: id, Collection: collection, Scope: r.Scope, Version: seen, Values: read.Values, Flags: read.Flags, Edited: !read.Shown(), Imported: r.Ref.ByKey(),
		Conflicts: read.Conflicts, Provisional: read.Provisional, Tick: e.recordTick(r), Carried: e.arrival.LoadsOf(r),
	}
	v.Origin, v.Erased = originOf(r), e.closedFields(c, r)
	e.setDates(v, r)
	x := e.reader(tx, r, e.authorities())
	v.Locked = x.reveal(c, v.Values)
	x.revealSignedText(c, v.Values)
	v.Disputes, v.Paid, v.Overfull = read.Disputes, read.Paid, x.isOverfull(c)
	for i := 0; whole && i < len(v.Disputes); i++ {
		v.Disputes[i] = x.merged().Explain(v.Disputes[i])
	}
	if x.Whole = whole; whole {
		v.Timeline, v.Cells = x.merged().Timeline(), map[string]CellView{}
		for _, f := range c.Fields {
			if _, written := r.Cells[f.ID]; written && !f.IsSet() {
				v.Cells[f.Name] = e.cell(x, f)
			}
		}
	}
	if whole && c.Answers != nil {
		delete(v.Cells, c.Answers.Lines) // its versions are merged, so there is nothing to choose
	}
	if v.Edited {
		x.readDeleted(v, c)
		x.readSafely(c, v.Values)
	}
	return v, x.err
}

// readDeleted reads the last values of a deleted record.
func (x *reader) readDeleted(v *View, c *schema.Collection) {
	read := reading{Values: v.Values}
	for _, f := range c.Fields {
		readField(&read, x, f)
	}
	v.Conflicts = read.Conflicts
	x.keepRestricted(c, v.Values)
}

func (e *Engine) cell(x *reader, f *schema.Field) CellView {
	said := x.cell(f)
	out := CellView{Conflict: said.Conflict, Review: said.Review}
	for i, s := range said.Siblings {
		shown := e.sibling(x, f, s.Write)
		shown.Shown, shown.Rests = i == 0, s.Rests
		out.Siblings = append(out.Siblings, shown)
	}
	for _, h := range said.Hidden {
		hidden := e.sibling(x, f, h.Write)
		hidden.Why = h.Why
		out.Hidden = append(out.Hidden, hidden)
	}
	return out
}

func (e *Engine) sibling(x *reader, f *schema.Field, w crdt.Write) Sibling {
	t := e.timeOf(w, e.horizonMS())
	s := Sibling{
		Value: x.valueOf(f, w), Officer: w.Officer, Device: w.Dot.Log.Device, Seen: w.Over,
		AtMS: t.atMS, EffectiveMS: t.effectiveMS, Witnessed: t.witnessed, Suspect: t.suspect, Uncertain: t.uncertain,
		Erased: len(w.Value) == 0, Tick: e.arrival.At(w.Pos()), At: x.credibleResaves().OriginOf(w).At,
	}
	if len(w.Over) == 0 {
		return s
	}
	for _, old := range x.prior(f.ID, "") {
		if slices.Contains(w.Over, old.Pos()) {
			s.Replaced = append(s.Replaced, Replaced{
				Value: x.valueOf(f, old), Officer: old.Officer, Device: old.Dot.Log.Device,
				AtMS: savetime.OfWrite(old).MS,
			})
		}
	}
	return s
}

// valueOf decodes a write's value. It returns nil for an erased value, and for one in another pack's format, which is
// kept but not shown.
func (x *reader) valueOf(f *schema.Field, w crdt.Write) any {
	value, err := f.Decode(x.plain(f.ID, w.Value))
	if err != nil {
		return nil
	}
	return value
}
