package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// reading is a record's interpreted values. It depends only on the entries, the stored checkpoints and the pack.
type reading = views.Record

// read interprets a record's values under the checkpoints in effect. A collection or field that this pack doesn't know
// is left out of the result, but stays stored and is replicated.
func (e *Engine) read(tx *store.Tx, r *crdt.Record) (reading, error) {
	c, known := e.cfg.Pack.Collection(r.Collection)
	if !known {
		return reading{}, nil
	}
	x := e.reader(tx, r, e.authorities())
	v := x.reading(c)
	x.readSafely(c, v.Values)
	return v, x.err
}

// readNow interprets a record's values under the checkpoints in effect, with all the details that views need.
func (e *Engine) readNow(tx *store.Tx, r *crdt.Record) (reading, error) {
	return e.readUnder(tx, r, e.authorities())
}

func (e *Engine) readUnder(tx *store.Tx, r *crdt.Record, under checkpoints.Authorities) (reading, error) {
	c, known := e.cfg.Pack.Collection(r.Collection)
	if !known {
		return reading{}, nil
	}
	x := e.reader(tx, r, under)
	v := x.reading(c)
	v.ID, v.Hides = r.Ref.ID(), len(checkpoints.Hidden(r, under)) > 0
	v.Disputed = x.isDisputed(c)
	if c.Fee != nil && !feebook.IsPlain(c, r) {
		for _, entry := range x.feeBook(c, true).Entries {
			v.AmendedMS = append(v.AmendedMS, entry.AtMS, entry.SavedMS)
		}
	}
	if c.Book != nil {
		v.BookYear, v.Written = placeInBooks(c, r)
	}
	if claims.Fields(c) != nil {
		held := View{Values: v.Values}
		if !v.Shown() {
			held.Values = map[string]any{}
			x.readDeleted(&held, c)
		}
		v.Claims = claims.Of(c, madeMS(r), held.Values)
	}
	if v.Existence == crdt.Deleted {
		v.DeletedMS = deletionKey(r)
	}
	return v, x.err
}

// reading interprets the record: whether it exists and, if so, the values of its fields.
func (x *reader) reading(c *schema.Collection) reading {
	v := reading{Collection: c, Scope: x.record.Scope, Ref: x.record.Ref}
	v.Values = make(map[string]any, len(x.record.Cells))
	v.Existence, _ = x.existence()
	if !v.Shown() {
		v.Paid = x.paid(&v)
		return v
	}
	for _, f := range c.Fields {
		readField(&v, x, f)
	}
	x.readAnswers(c, v.Values)
	x.readCounted(v.Values)
	x.keepRestricted(c, v.Values)
	slices.Sort(v.Conflicts)
	if x.hidesEnd(&v) {
		delete(v.Values, c.KPI.Resolved)
	}
	v.Flags = slices.DeleteFunc(c.Flags(v.Values), func(flag schema.Flag) bool { // An erased value isn't missing.
		return slices.ContainsFunc(flag.Fields, func(name string) bool { return slices.Contains(v.Erased, name) })
	})
	v.Flags = append(v.Flags, keptFlags(&v)...)
	x.readDisputes(&v)
	v.Paid = x.paid(&v)
	return v
}

// readField decodes a field's current value into v, and notes a conflict on it.
func readField(v *reading, x *reader, f *schema.Field) {
	if f.IsSet() {
		if x.record.Sets[f.ID] == nil {
			return
		}
		if items := x.set(f); len(items) > 0 {
			v.Values[f.Name] = items
		}
		return
	}
	if _, written := x.record.Cells[f.ID]; !written {
		return
	}
	said := x.cell(f)
	if value, err := f.Decode(said.Shown()); err == nil && value != nil {
		v.Values[f.Name] = value
	} else if len(said.Siblings) > 0 && said.Siblings[0].Erased() {
		v.Erased = append(v.Erased, f.Name)
	}
	if said.Review {
		v.Conflicts = append(v.Conflicts, f.Name)
	}
	if said.Provisional {
		v.Provisional = append(v.Provisional, f.Name)
	}
}
