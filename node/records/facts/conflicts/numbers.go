package conflicts

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// Two machines may each give one document a consecutive number. A number then keeps its own date and series. These
// rules read only current writes, because an office compacts the replaced ones.

// fieldsOfNumber returns the fields that are written when a number is given. An incoming document has its date before.
func (r Record) fieldsOfNumber() []string {
	switch n := r.Collection.Numbering; {
	case n == nil:
		return nil
	case n.Waits == "":
		return []string{n.Series}
	default:
		return []string{n.Series, n.Date}
	}
}

func (r Record) shownNumber() any {
	name := r.Collection.Numbering.Number
	for _, w := range r.current(name) {
		if number := r.value(name, w); number != nil {
			return number
		}
	}
	return nil
}

// followsNumber returns a test for a field's writes that were saved with a number, or have replaced such a write. If
// one machine gave the number and another typed the same, the write with a value counts.
func (r Record) followsNumber(field string, number any) func(crdt.Write) bool {
	name := r.Collection.Numbering.Number
	cameWith := func(w crdt.Write) bool {
		return number != nil && slices.ContainsFunc(r.current(name), func(given crdt.Write) bool {
			return r.value(name, given) == number && follows(w, given)
		})
	}
	cameFilled := func(w crdt.Write) bool { return cameWith(w) && r.value(field, w) != nil }
	if slices.ContainsFunc(r.current(field), cameFilled) {
		return cameFilled
	}
	return cameWith
}

// GivenWith returns the date and the series that came with one of a record's numbers, where the record has several.
// For a new number it returns those that are shown.
func (r Record) GivenWith(number any) map[string]any {
	values := map[string]any{}
	for _, name := range r.fieldsOfNumber() {
		if !r.differs(name) || !r.differs(r.Collection.Numbering.Number) {
			continue
		}
		writes := r.current(name)
		i := slices.IndexFunc(writes, r.followsNumber(name, number))
		if i < 0 {
			i = max(0, slices.IndexFunc(writes, r.followsNumber(name, r.shownNumber())))
		}
		values[name] = r.value(name, writes[i])
	}
	return values
}
