package engine

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file puts encrypted copies in the place of a restricted record's readable attachments.

// changeFiles saves what choose says of the record's attachments: true attaches an item, and false takes it off.
func (k copier) changeFiles(choose func(x *reader, f *schema.Field, put func(item string, present bool))) error {
	f, ok := k.collection.Kept(schema.KeeperFiles)
	if !ok {
		return nil
	}
	return k.save(CopyAuthor, func(w *writer, t *touched) (failed error) {
		x := w.engine.reader(w.tx, t.record, w.now)
		choose(x, f, func(item string, present bool) {
			elem, err := f.EncodeElem(item)
			if err != nil {
				failed = err
				return
			}
			w.add(t.record.Put(f.ID, elem, present, nil))
		})
		return cmp.Or(failed, x.err)
	})
}

func (k copier) replaceFiles(copies map[string]string) error {
	return k.changeFiles(func(x *reader, f *schema.Field, put func(string, bool)) {
		for _, item := range x.set(f) {
			if copies[item] != "" {
				put(item, false)
				put(copies[item], true)
			}
		}
	})
}

func (k copier) takeOffRemoved() error {
	return k.changeFiles(func(x *reader, _ *schema.Field, put func(string, bool)) {
		for _, item := range x.returnedFiles(k.collection) {
			put(item, false)
		}
	})
}

// spareUncopied attaches the files that couldn't be copied again. An order erases a field up to some positions, and
// the new save lies beyond them, so the others can go without these.
func (k copier) spareUncopied() error {
	return k.changeFiles(func(x *reader, f *schema.Field, put func(string, bool)) {
		if byField, covered := x.dispensable(k.collection); byField[f.ID] {
			for _, item := range x.readableWithin(f, covered) {
				put(item, true)
			}
		}
	})
}

// readableWithin returns the readable attachments that the record has by a write at or below some positions.
func (x *reader) readableWithin(f *schema.Field, covered []crdt.Pos) []string {
	return slices.DeleteFunc(x.set(f), func(item string) bool {
		elem, _ := f.EncodeElem(item) // It was decoded from that.
		isCovered := func(w crdt.Write) bool { return crdt.Covers(covered, w.Pos()) }
		return !schema.IsReadable(elem, nil) || !slices.ContainsFunc(x.record.Sets[f.ID][string(elem)].Writes, isCovered)
	})
}

// returnedFiles returns the attachments that a record has only by the program's saves, although an officer has taken
// their original off on a machine that didn't know of those.
func (x *reader) returnedFiles(c *schema.Collection) (items []string) {
	f, ok := c.Kept(schema.KeeperFiles)
	if !ok || len(x.record.Sets[f.ID]) == 0 {
		return nil
	}
	removed := x.removedByOfficers(f)
	return slices.DeleteFunc(x.set(f), func(item string) bool {
		elem, _ := f.EncodeElem(item) // Both have worked on it before.
		file, _ := schema.ParseFile(item)
		isHers := func(w crdt.Write) bool { return w.Officer != CopyAuthor && attaches(w.Value) }
		isSame := func(original string) bool { return item == original || file.Name == schema.CopyName(original) }
		return !slices.ContainsFunc(removed, isSame) || slices.ContainsFunc(x.record.Sets[f.ID][string(elem)].Writes, isHers)
	})
}

// attaches reports whether the value of an operation on a set adds its item.
func attaches(value []byte) bool { return bytes.Equal(value, []byte{crdt.True}) }

// removedByOfficers returns the readable attachments of which an officer has undone every officer's attaching. It
// reads erased operations from the encrypted history.
func (x *reader) removedByOfficers(f *schema.Field) (items []string) {
	past := x.engine.pastOf(x.record)
	attached, removals := map[string][]crdt.Pos{}, map[string][]crdt.Op{}
	for _, entry := range x.entries() {
		for i, op := range entry.Ops {
			if op.Record != x.record.Ref || op.Field != f.ID || entry.Officer == CopyAuthor {
				continue
			}
			if copied, ok := past[string(originOfDot(entry.Dot(i)))]; ok {
				op.Elem, op.Value = copied.Elem, copied.Value
			}
			switch item, err := f.DecodeElem(op.Elem); {
			case err != nil || !schema.IsReadable(op.Elem, nil):
			case attaches(op.Value):
				attached[item] = append(attached[item], entry.Pos())
			default:
				removals[item] = append(removals[item], op)
			}
		}
	}
	for item, ops := range removals {
		stands := func(at crdt.Pos) bool {
			return !slices.ContainsFunc(ops, func(removal crdt.Op) bool { return crdt.Covers(removal.Over, at) })
		}
		if !slices.ContainsFunc(attached[item], stands) {
			items = append(items, item)
		}
	}
	return items
}
