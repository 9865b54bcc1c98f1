package crdt

import "slices"

// Existence is whether a record exists, was deleted, or isn't known yet.
type Existence uint8

// The states of a record's existence.
const (
	Unknown Existence = iota // its creation hasn't arrived
	Present
	Deleted
	// EditedAfter means that the record was deleted by someone who hadn't seen some of its writes. It stays hidden
	// until a person restores it or deletes it again.
	EditedAfter
)

// existence derives a record's state from the visible writes of its existence cell (made) and of its other cells
// (fields). seen is what superseded deletions had seen. after lists the writes that the deletion hadn't seen.
func existence(made, fields []Write, seen []Pos) (is Existence, after []Write) {
	erased := func(w Write) bool { return len(w.Value) == 0 }
	if made = slices.DeleteFunc(slices.Clone(made), erased); len(made) == 0 {
		return Unknown, nil
	}
	if present(made) {
		return Present, nil
	}
	for _, w := range made {
		seen = union(seen, w.Over)
	}
	for _, w := range fields {
		same := func(d Write) bool { return d.Pos() == w.Pos() } // same entry, so the deletion knew of it
		if !Covers(seen, w.Pos()) && !slices.ContainsFunc(made, same) {
			after = append(after, w)
		}
	}
	if len(after) > 0 {
		return EditedAfter, after
	}
	return Deleted, nil
}

// Existence returns whether the record exists, ignoring what checkpoints hide. after lists the writes that its deletion
// hadn't seen.
func (r *Record) Existence() (is Existence, after []Write) {
	var fields []Write
	for field, cell := range r.Cells {
		if field != FieldExistence {
			fields = append(fields, cell.Writes...)
		}
	}
	for _, set := range r.Sets {
		for _, cell := range set {
			fields = append(fields, cell.Writes...)
		}
	}
	slices.SortFunc(fields, func(a, b Write) int { return a.Dot.Compare(b.Dot) })
	return existence(r.Cells[FieldExistence].Writes, fields, Reader{}.seenOnce(r, nil))
}
