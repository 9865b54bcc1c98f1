package conflicts

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/normal"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The functions in this file take a field's name, and treat a field that the register lacks as never written.

func (r Record) current(name string) []crdt.Write {
	if f, ok := r.Collection.Field(name); ok {
		return r.Current(f)
	}
	return nil
}

// past returns all writes of a field, by their stamps. A clock may be wrong, so only [follows] says what replaced what.
func (r Record) past(name string) []crdt.Write {
	f, ok := r.Collection.Field(name)
	if !ok {
		return nil
	}
	all := slices.Concat(r.Current(f), r.Past(f))
	slices.SortStableFunc(all, byAge)
	return slices.CompactFunc(all, func(a, b crdt.Write) bool { return a.Dot == b.Dot })
}

func (r Record) value(name string, w crdt.Write) (value any) {
	if f, ok := r.Collection.Field(name); ok {
		value, _ = r.Value(f, w)
	}
	return value
}

func (r Record) list(name string, w crdt.Write) []string {
	list, _ := r.value(name, w).([]string)
	return list
}

// differs reports whether a field has concurrent writes with different values.
func (r Record) differs(name string) bool { return differ(r.current(name)...) }

// isUnreadable reports whether a field's value is erased or encrypted, so that not every machine could judge it.
func (r Record) isUnreadable(name string) bool {
	return slices.ContainsFunc(r.current(name), unreadable)
}

func unreadable(w crdt.Write) bool { return len(w.Value) == 0 || schema.IsEncrypted(w.Value) }

func differ(writes ...crdt.Write) bool {
	return len(writes) > 1 && slices.ContainsFunc(writes[1:], func(w crdt.Write) bool {
		return len(w.Value) > 0 && !normal.Same(w.Value, writes[0].Value)
	})
}

func byAge(a, b crdt.Write) int { return cmp.Or(cmp.Compare(a.Stamp, b.Stamp), a.Dot.Compare(b.Dot)) }

// follows reports whether a write was made in the save of an earlier one, or has replaced that one.
func follows(w, earlier crdt.Write) bool {
	return w.Pos() == earlier.Pos() || crdt.Covers(w.Over, earlier.Pos())
}

// ofSave returns the one among some writes that was saved together with w.
func ofSave(writes []crdt.Write, w crdt.Write) (crdt.Write, bool) {
	if i := slices.IndexFunc(writes, func(other crdt.Write) bool { return other.Pos() == w.Pos() }); i >= 0 {
		return writes[i], true
	}
	return crdt.Write{}, false
}

// only returns the writes of a field that led to one of its current writes, and not to another.
func (r Record) only(name string, head, other crdt.Write) []crdt.Write {
	return slices.DeleteFunc(r.past(name), func(w crdt.Write) bool { return !follows(head, w) || follows(other, w) })
}

// saves is a set of entries.
type saves map[crdt.Pos]bool

func savesOf(writes []crdt.Write) saves {
	s := saves{}
	s.add(writes)
	return s
}

func (s saves) add(writes []crdt.Write) {
	for _, w := range writes {
		s[w.Pos()] = true
	}
}

func (s saves) made(w crdt.Write) bool { return s[w.Pos()] }
