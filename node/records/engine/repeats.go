package engine

import (
	"bytes"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
)

// On one machine, importing a file again leaves the corrections alone. Two machines that each import it write every
// value twice, and a correction supersedes only the copy that its officer had. The other copy is a repeat, and this
// file reads the record without it. Nothing stored changes. DESIGN.md has the limits.

// isImported reports whether a write comes from an import. Officers' own saves go to other logs.
func isImported(w crdt.Write) bool { return w.Dot.Log.Class == crdt.ClassBulk }

func isDeletion(w crdt.Write) bool { return bytes.Equal(w.Value, []byte{crdt.False}) }

// mayHaveRepeats reports whether a record has an imported write beside a concurrent one. It reads no entries.
func mayHaveRepeats(r *crdt.Record) bool {
	contested := func(c crdt.Cell) bool { return len(c.Writes) > 1 && slices.ContainsFunc(c.Writes, isImported) }
	for _, cell := range r.Cells {
		if contested(cell) {
			return true
		}
	}
	for _, set := range r.Sets {
		for _, cell := range set {
			if contested(cell) {
				return true
			}
		}
	}
	return false
}

// dropRepeats replaces x.record by a copy without repeats, if it has any.
func (x *reader) dropRepeats() {
	if !mayHaveRepeats(x.record) {
		return
	}
	if x.collection == nil || x.collection.KeptBy != "" {
		return // The program's own collections have bulk saves too, which are no imports.
	}
	deletions, stand := x.standingDeletions()
	if !stand {
		return
	}
	repeats := map[crdt.Dot]bool{}
	record := x.record
	eachCell(x.record, func(field uint32, elem string, cell crdt.Cell) {
		if f, ok := x.collection.FieldByID(field); ok && f.KeptBy == schema.KeeperReading {
			return // The words of files are bulk saves too, and must stay together with the note of which were read.
		}
		found := x.repeatsIn(field, elem, cell, deletions)
		if len(found) == 0 {
			return
		}
		if record == x.record {
			record = record.Clone()
		}
		maps.Copy(repeats, found)
		cell.Writes = withoutRepeats(slices.Clone(cell.Writes), found)
		if elem == "" {
			record.Cells[field] = cell
		} else {
			record.Sets[field][elem] = cell
		}
	})
	x.record, x.repeats = record, repeats
}

func withoutRepeats(writes []crdt.Write, repeats map[crdt.Dot]bool) []crdt.Write {
	return slices.DeleteFunc(writes, func(w crdt.Write) bool { return repeats[w.Dot] })
}

func eachCell(r *crdt.Record, f func(field uint32, elem string, cell crdt.Cell)) {
	for field, cell := range r.Cells {
		f(field, "", cell)
	}
	for field, set := range r.Sets {
		for elem, cell := range set {
			f(field, elem, cell)
		}
	}
}

// standingDeletions returns the deletions that repeats give way to. stand is false if the record was created again in
// spite of them. It then has only the values that they hadn't seen, so none of those can be spared.
func (x *reader) standingDeletions() (deletions []crdt.Write, stand bool) {
	var creations []crdt.Write
	for _, w := range x.record.Cells[crdt.FieldExistence].Writes {
		switch {
		case x.isHidden(w):
		case isDeletion(w):
			deletions = append(deletions, w)
		case len(w.Over) > 0 || !x.record.Ref.ByKey(): // It was restored, with all its values.
			return nil, true
		default:
			creations = append(creations, w)
		}
	}
	for _, deletion := range deletions {
		for _, creation := range creations {
			// Below the floor, other machines may have forgotten the deletion.
			if crdt.Covers(x.Authority.Passed(), deletion.Pos()) || x.isUsedSince(deletion, creation) ||
				!x.isRepeatedCreation(creation, deletions) {
				return nil, false
			}
		}
	}
	return deletions, true
}

// isRepeatedCreation reports whether a record was created from a row that one of its deletions had seen. The rows of
// households' lists have no digest, but their keys are made from the whole file.
func (x *reader) isRepeatedCreation(creation crdt.Write, deletions []crdt.Write) bool {
	if row := x.rowOf(creation); len(row) == 1 && row[0].Field == fieldSource {
		digest := creation
		digest.Value = row[0].Value
		if !x.isRepeat(fieldSource, "", digest, deletions) {
			return false
		}
	}
	return x.isRepeat(crdt.FieldExistence, "", creation, deletions)
}

// isUsedSince reports whether a record was changed after its deletion had met its second creation. Earlier releases
// showed it again at that point, and a record that an office has worked on since must not vanish.
func (x *reader) isUsedSince(deletion, creation crdt.Write) (used bool) {
	wasDeleted := func(p crdt.Pos) bool { return crdt.Covers(deletion.Over, p) }
	eachCell(x.record, func(field uint32, _ string, cell crdt.Cell) {
		for _, w := range cell.Writes {
			if field == crdt.FieldExistence || wasDeleted(w.Pos()) || x.isHidden(w) {
				continue
			}
			sawBoth := crdt.Covers(w.Over, creation.Pos()) && slices.ContainsFunc(w.Over, wasDeleted)
			used = used || sawBoth || w.Dot.Log.Device == deletion.Dot.Log.Device && w.Stamp > deletion.Stamp
		}
	})
	return used
}

// repeatsIn returns a cell's repeats, and the writes that only they have superseded.
func (x *reader) repeatsIn(field uint32, elem string, cell crdt.Cell, deletions []crdt.Write) map[crdt.Dot]bool {
	if len(cell.Writes) < 2 || len(cell.Over)+len(deletions) == 0 {
		return nil
	}
	var repeats, others []crdt.Write
	for _, w := range cell.Writes {
		corrections := slices.DeleteFunc(slices.Clone(cell.Writes), func(other crdt.Write) bool {
			return len(other.Over) == 0 || bytes.Equal(other.Value, w.Value) || x.isHidden(other)
		})
		if !anySupersedes(deletions, w) {
			corrections = append(corrections, deletions...)
		}
		switch {
		case x.isHidden(w):
		case x.isRepeat(field, elem, w, corrections):
			repeats = append(repeats, w)
		default:
			others = append(others, w)
		}
	}
	if len(repeats) == 0 || len(others) == 0 { // Two files that were imported in opposite orders repeat each other.
		return nil
	}
	found := map[crdt.Dot]bool{}
	for _, w := range repeats {
		found[w.Dot] = true
	}
	for _, w := range x.prior(field, elem) {
		if anySupersedes(repeats, w) && !anySupersedes(others, w) {
			found[w.Dot] = true
		}
	}
	return found
}

func anySupersedes(writes []crdt.Write, old crdt.Write) bool {
	return slices.ContainsFunc(writes, func(w crdt.Write) bool { return crdt.Covers(w.Over, old.Pos()) })
}

func (x *reader) isHidden(w crdt.Write) bool { return x.Authority.Hides(w) != crdt.Visible }

// isRepeat reports whether w imports what another machine has imported too, and has replaced by one of corrections.
// Against an officer, the same value is enough. Against a further import it takes the same row, because a newer file
// may well return to an earlier value.
func (x *reader) isRepeat(field uint32, elem string, w crdt.Write, corrections []crdt.Write) bool {
	if !isImported(w) || len(corrections) == 0 {
		return false
	}
	for _, first := range x.prior(field, elem) {
		if !isImported(first) || first.Dot.Log == w.Dot.Log || crdt.Covers(w.Over, first.Pos()) || x.isHidden(first) {
			continue
		}
		for _, correction := range corrections {
			sameValueIsEnough := !isImported(correction) && sameValue(first.Value, w.Value)
			if crdt.Covers(correction.Over, first.Pos()) && (sameValueIsEnough || x.isSameRow(first, w)) {
				return true
			}
		}
	}
	return false
}

// isSameRow reports whether two writes come from equal rows. Their values may still differ in what each machine has
// filled in, such as the time of the import.
func (x *reader) isSameRow(a, b crdt.Write) bool {
	return slices.EqualFunc(x.rowOf(a), x.rowOf(b), func(a, b *crdt.Op) bool {
		return a.Field == b.Field && bytes.Equal(a.Elem, b.Elem) && bytes.Equal(a.Value, b.Value)
	})
}

// rowOf returns what identifies a write's row: the digest that was saved with it, or else all its record's operations.
func (x *reader) rowOf(w crdt.Write) (ops []*crdt.Op) {
	for _, entry := range x.entries() {
		for i := 0; entry.Pos() == w.Pos() && i < len(entry.Ops); i++ {
			switch op := &entry.Ops[i]; {
			case op.Record != x.record.Ref, op.Field == ledger.FieldResaved:
			case op.Field == fieldSource:
				return []*crdt.Op{op}
			default:
				ops = append(ops, op)
			}
		}
	}
	return ops
}
