package crdt

import (
	"maps"
	"slices"
)

// Compact discards the record's history at or below the floor, which every counted device already has. It returns false
// if the whole record can be dropped: it was deleted, the deletion had seen all its writes, and all of it is at or
// below the floor. A record with a random name is always kept: [Entry.Late] couldn't tell that it had been dropped.
//
// The caller must have every entry below the newest floor, and up to the heads of that floor's checkpoint. These
// include all that a counted device wrote before acknowledging the floor, so no write can still arrive that a deletion
// below the floor hadn't seen, or whose claims can no longer be checked.
func (r *Record) Compact(floor []Pos) (keep bool) {
	r.close(floor)
	was, _ := r.Existence()
	made := r.Cells[FieldExistence]
	r.each(func(c Cell) Cell { return c.compact(floor) })
	if r.Ref.ByKey() && !made.empty() {
		switch past := made.past(floor) && made.below(floor); {
		case past && was == Deleted:
			r.bury(floor)
		case !past:
			r.Cells[FieldExistence] = made // keep it whole while a restore may still arrive
		}
	}
	for _, set := range r.Sets {
		maps.DeleteFunc(set, func(_ string, c Cell) bool { return c.forgotten(floor) })
	}
	maps.DeleteFunc(r.Sets, func(_ uint32, set map[string]Cell) bool { return len(set) == 0 })
	maps.DeleteFunc(r.Cells, func(_ uint32, c Cell) bool { return c.empty() })
	if is, _ := r.Existence(); is != Deleted || r.Ref.IsRandom() {
		return len(r.Cells) > 0 || len(r.Sets) > 0
	}
	r.all(func(c Cell) {
		keep = keep || len(c.Over) > 0 || len(c.Pending) > 0 || !c.below(floor)
	})
	return keep
}

func (c Cell) compact(floor []Pos) Cell {
	c.Over = slices.DeleteFunc(slices.Clone(c.Over), func(p Pos) bool { return Covers(floor, p) })
	c.Pending = slices.DeleteFunc(slices.Clone(c.Pending), func(p Claim) bool {
		return Covers(floor, Pos{p.Over.Log, max(p.Over.Seq, p.Pin.Seq)}) // the log is here, with a different history
	})
	return c
}

// past reports whether everything that the cell has superseded is at or below the floor.
func (c Cell) past(floor []Pos) bool { return len(c.Pending) == 0 && coversAll(floor, c.Over) }

func (c Cell) empty() bool { return len(c.Writes) == 0 && len(c.Over) == 0 && len(c.Pending) == 0 }

// below reports whether all the cell's surviving writes are at or below the floor.
func (c Cell) below(floor []Pos) bool {
	return !slices.ContainsFunc(c.Writes, func(w Write) bool { return !Covers(floor, w.Pos()) })
}

// forgotten reports whether a set element has been removed and every device knows that.
func (c Cell) forgotten(floor []Pos) bool {
	return !present(c.Writes) && len(c.Over) == 0 && len(c.Pending) == 0 && c.below(floor)
}

// swept returns the log positions up to which old writes stay deleted after a record was created again under its
// natural key by someone who hadn't seen its deletion, as in a second import. It returns nil for a restore, which
// brings everything back. made is the existence cell's visible writes; over is what superseded deletions had seen.
func (r *Record) swept(made []Write, over []Pos) []Pos {
	if !r.Ref.ByKey() || !present(made) || slices.ContainsFunc(made, restores) {
		return nil
	}
	for _, w := range made {
		if !present([]Write{w}) {
			over = union(over, w.Over)
		}
	}
	return over
}

// close discards the deletions that every device has, and the writes they removed, from a record that was recreated by
// its key. Other devices may have dropped the record before it was recreated.
func (r *Record) close(floor []Pos) {
	made := r.Cells[FieldExistence]
	old := func(w Write) bool {
		return !present([]Write{w}) && Covers(floor, w.Pos()) && coversAll(floor, w.Over)
	}
	anew := slices.DeleteFunc(slices.Clone(made.Writes), old)
	if !r.Ref.ByKey() || len(anew) == len(made.Writes) || !made.past(floor) || !present(anew) || slices.ContainsFunc(anew, restores) {
		return
	}
	gone := made.Over
	for _, w := range made.Writes {
		if !present([]Write{w}) && !Covers(floor, w.Pos()) {
			return // the deletion may still be rejected
		}
		if old(w) {
			gone = union(gone, w.Over)
		}
	}
	r.each(func(c Cell) Cell {
		c.Writes = slices.DeleteFunc(slices.Clone(c.Writes), func(w Write) bool { return Covers(gone, w.Pos()) })
		return c
	})
	made.Writes = anew
	r.Cells[FieldExistence] = made
}

// bury discards the writes that an earlier deletion removed, in a record that was recreated by its key and then deleted
// by someone unaware of its past. Once the earlier deletion is forgotten, they would look like edits that no deletion
// had seen.
func (r *Record) bury(floor []Pos) {
	var seen []Pos
	for _, w := range r.Cells[FieldExistence].Writes {
		seen = union(seen, w.Over)
	}
	for field, c := range r.Cells {
		if field != FieldExistence {
			r.Cells[field] = c.bury(floor, seen)
		}
	}
	for _, set := range r.Sets {
		for elem, c := range set {
			set[elem] = c.bury(floor, seen)
		}
	}
}

func (c Cell) bury(floor, seen []Pos) Cell {
	c.Writes = slices.DeleteFunc(slices.Clone(c.Writes), func(w Write) bool {
		return Covers(floor, w.Pos()) && !Covers(seen, w.Pos())
	})
	return c
}

// restores reports whether a write to the existence cell undoes a deletion.
func restores(w Write) bool { return present([]Write{w}) && len(w.Over) > 0 }

// Closed reports whether a deleted record may already have been dropped elsewhere, because all writes to its existence
// are at or below the floor. It can't be restored, but its values can be saved as a new record.
func (r *Record) Closed(floor []Pos) bool {
	made := r.Cells[FieldExistence]
	return !r.Ref.IsRandom() && !present(made.Writes) && len(made.Writes) > 0 && made.below(floor)
}

// Late reports whether operation i, on a record that isn't stored here, arrives too late: the record was created at or
// below the floor, so it must have been deleted and dropped. Such an operation creates nothing, and is shown to a
// person. Only a device that has acknowledged the floor may decide this.
func (e *Entry) Late(i int, floor []Pos) bool {
	op := &e.Ops[i]
	switch {
	case e.Makes(i):
		return false
	case op.Record.ByKey():
		return Covers(floor, op.Made)
	}
	return Covers(floor, Pos{op.Record.Dot.Log, op.Record.Dot.Seq})
}

// Makes reports whether operation i needs no earlier entry for its record to exist, because this entry creates the
// record, by its own dot or by a key. It is false for a random name, which doesn't tell where its record was created.
func (e *Entry) Makes(i int) bool {
	op := &e.Ops[i]
	if op.Record.ByKey() {
		return op.Made.Seq == 0
	}
	return op.Record.Dot.Log == e.Log && op.Record.Dot.Seq == e.Seq
}

func coversAll(ps, of []Pos) bool {
	return !slices.ContainsFunc(of, func(p Pos) bool { return !Covers(ps, p) })
}
