package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/schema"
)

// An edit names the position of the value that it replaces. If that position loses a fork, nothing confirms the claim,
// and the value that is saved again stands beside the edit. The claim still shows whose value was replaced, so this
// file keeps the edit from losing to that machine unnoticed. Nothing stored changes.

// presumablyReplaces reports whether w, or a write that it has replaced, has an unconfirmed claim that may mean old.
func (x *reader) presumablyReplaces(field uint32, cell crdt.Cell, w, old crdt.Write) bool {
	if w.Dot.Log == old.Dot.Log || len(w.Value) == 0 || x.isHidden(w) {
		return false
	}
	_, isResave := x.resaves[old.Pos()] // It names its origin, so nothing has to be presumed.
	return !isResave && slices.ContainsFunc(cell.Pending, func(claim crdt.Claim) bool {
		named := claim.Over
		_, byResave := x.resaves[crdt.Pos{Log: claim.By.Log, Seq: claim.By.Seq}] // It waits for a loss, and no fork.
		switch {
		case !knowsClaim(w, claim) || knowsClaim(old, claim), !byResave && !fitsAnyHistory(x.record.Ref, field):
			return false
		case old.Dot.Log == named.Log:
			// A deletion names the last write of its whole record. What a resave names may never come.
			return old.Dot.Seq == named.Seq || (field == crdt.FieldExistence || byResave) && old.Dot.Seq < named.Seq
		}
		return !byResave && old.Dot.Log.Device == named.Log.Device && old.Dot.Log.Class == named.Log.Class
	})
}

// Presumed returns the saves that w presumably replaces in a field, with what those had replaced. If some were saved
// again, then a write at the position that w names belongs to the winning history, and w hasn't seen it.
func (s disputeSource) Presumed(f *schema.Field, w crdt.Write) []crdt.Pos {
	cell := s.x.record.Cells[f.ID]
	if len(cell.Pending) == 0 {
		return nil
	}
	var named, savedAgain []crdt.Pos
	for _, old := range s.Past(f) {
		switch {
		case crdt.Covers(w.Over, old.Pos()) || !s.x.presumablyReplaces(f.ID, cell, w, old):
		case slices.ContainsFunc(cell.Pending, func(claim crdt.Claim) bool { return claim.Over == old.Pos() }):
			named = append(append(named, old.Over...), old.Pos())
		default:
			savedAgain = append(append(savedAgain, old.Over...), old.Pos())
		}
	}
	if len(savedAgain) > 0 {
		return savedAgain
	}
	return named
}

// dropPresumablyRemoved replaces x.record by a copy without the creations and additions that a deletion or a removal
// presumably replaces, if it has any. They would otherwise win.
func (x *reader) dropPresumablyRemoved() {
	stored := x.record
	remaining := func(field uint32, cell crdt.Cell) crdt.Cell {
		if x.record == stored {
			x.record = stored.Clone()
		}
		rest := slices.DeleteFunc(slices.Clone(cell.Writes), func(old crdt.Write) bool {
			removes := func(w crdt.Write) bool { return isDeletion(w) && x.presumablyReplaces(field, cell, w, old) }
			return !isDeletion(old) && slices.ContainsFunc(cell.Writes, removes)
		})
		return crdt.Cell{Writes: rest, Over: cell.Over, Pending: cell.Pending}
	}
	if cell := stored.Cells[crdt.FieldExistence]; len(cell.Pending) > 0 {
		cell = remaining(crdt.FieldExistence, cell)
		x.record.Cells[crdt.FieldExistence] = cell
	}
	for field, set := range stored.Sets {
		for elem, cell := range set {
			if len(cell.Pending) > 0 {
				cell = remaining(field, cell)
				x.record.Sets[field][elem] = cell
			}
		}
	}
}

// presumedEdit returns the index of the first of a field's values that presumably replaces old, or -1.
func (x *reader) presumedEdit(f *schema.Field, read crdt.Reading, old crdt.Sibling) int {
	return slices.IndexFunc(read.Siblings, func(s crdt.Sibling) bool {
		return x.presumablyReplaces(f.ID, x.record.Cells[f.ID], s.Write, old.Write)
	})
}

// preferPresumed shows an edit in place of the value that it presumably replaces, whatever the clocks say. A printed
// number and a maximum, such as a restriction, don't change on a presumption. The claim may be wrong or forged, so
// overruling the policy asks a person.
func (x *reader) preferPresumed(f *schema.Field, read crdt.Reading) crdt.Reading {
	if !read.Conflict || len(read.Waiting) == 0 || f.Reading() == crdt.Serial || f.Reading() == crdt.Max {
		return read
	}
	if all, i := read.Siblings, x.presumedEdit(f, read, read.Siblings[0]); i > 0 {
		read.Siblings = slices.Concat(all[i:i+1], all[:i], all[i+1:])
		read.Review = read.Review || x.canBeChosen(f)
	}
	return read
}

// canBeChosen reports whether an officer can always settle a conflict in a field by saving it.
func (x *reader) canBeChosen(f *schema.Field) bool {
	return x.collection != nil && f.KeptBy == "" && x.collection.KeptBy == "" && x.collection.Frozen == nil
}

// unlessEditIsUndone returns a field's safe reading. If that would undo a presumed edit without asking anybody, or show
// another fee than the cash counts, it returns the reading by policy as a conflict. A signed text always stays.
func (x *reader) unlessEditIsUndone(f *schema.Field, byPolicy, safe crdt.Reading) crdt.Reading {
	if !byPolicy.Conflict || len(byPolicy.Waiting) == 0 || !x.canBeChosen(f) || f.Reading() == crdt.Serial {
		return safe
	}
	isUndone := slices.ContainsFunc(byPolicy.Siblings, func(old crdt.Sibling) bool {
		i := x.presumedEdit(f, byPolicy, old)
		return i >= 0 && !sameValue(byPolicy.Siblings[i].Value, safe.Shown())
	})
	if !isUndone || safe.Review && !slices.Contains(corrections.PaymentFields(x.collection), f.Name) {
		return safe
	}
	byPolicy.Review = true
	return byPolicy
}
