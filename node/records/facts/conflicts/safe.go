package conflicts

import (
	"bytes"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Read corrects what a field's policy shows, where the rest of the record or its past says better.
func (r Record) Read(f *schema.Field, read crdt.Reading) crdt.Reading {
	c := r.Collection
	isFilled := func(w crdt.Write) bool { return r.value(f.Name, w) != nil }
	if len(read.Siblings) > 1 && !r.isSealed(f) && f.Policy != schema.PolicySerial {
		if kept, ok := r.agreed(f.Name, r.Current(f)); ok {
			read.Conflict, read.Review = false, false
			return prefer(read, func(w crdt.Write) bool { return w.Dot == kept.Dot })
		}
	}
	switch {
	case r.isSealed(f):
		return r.readSignedText(f, read)
	case c.Frozen != nil && f.Name == c.StatusField && len(read.Siblings) == 1:
		if issue, undone := r.undoneIssue(read.Siblings[0].Write); undone {
			return alone(read, crdt.Sibling{Write: issue, Time: crdt.Time{At: issue.Stamp}})
		}
		return read
	case !read.Conflict:
		return read
	case f.KeptBy == schema.KeeperSignature && c.Signed == nil:
		read.Review = false // Each signing has its own version of what it quotes, so there is nothing to choose.
	case f.Policy == schema.PolicySerial:
		return readSerial(read)
	case f.KeptBy == schema.KeeperSteps:
		return r.joinSteps(f, read)
	case r.isPapers(f.Name):
		return r.mergeLists(f, read)
	case c.Fee != nil && slices.Contains([]string{c.Fee.Paid, c.Fee.Amount, c.Fee.Officer, c.Fee.Receipt}, f.Name):
		return prefer(read, r.followsValueOf(c.Fee.Paid))
	case f.Name == facts.ChannelField: // What an officer or a list says beats the source's usual channel.
		usual := savesOf(r.past(facts.UsualChannelField))
		return prefer(read, func(w crdt.Write) bool { return !usual.made(w) })
	case f.KeptBy == facts.KeeperListings:
		return prefer(read, func(w crdt.Write) bool { return !r.hasFormerNames(f.Name, w) })
	case c.Numbering != nil && f.Name == c.Numbering.Number:
		return prefer(read, isFilled)
	case slices.Contains(r.fieldsOfNumber(), f.Name):
		return prefer(read, r.followsNumber(f.Name, r.shownNumber()))
	case c.Numbering != nil && c.Frozen != nil && f.Name == c.StatusField:
		return prefer(read, r.followsValueOf(c.Numbering.Number))
	case f.Name == c.StatusField && read.Review:
		return prefer(read, r.leavesOpen)
	case f.Name == c.AssignedField && len(c.Moves) > 0:
		// While the work is open, two officers each believe that it is hers.
		read.Review = read.Review || slices.ContainsFunc(r.statuses(), r.leavesOpen)
		if !read.Review {
			read = prefer(read, func(w crdt.Write) bool { return r.tookFirst(w, r.Current(f)) })
		}
		return prefer(prefer(read, savesOf(r.workOnTakenBack(r.Current(f))).made), r.completes)
	case read.Siblings[0].Dot.Log.Class != crdt.ClassBulk: // Between typed values the policy decides.
	case f.Policy == schema.PolicyLWW && f.KeptBy == "" && c.KeptBy == "" && f.Name != c.StatusField:
		// An import that had seen the typed value would have asked before it replaced it.
		return prefer(read, func(w crdt.Write) bool { return w.Dot.Log.Class != crdt.ClassBulk && isFilled(w) })
	}
	return read
}

// hasFormerNames reports whether a write of the listings has the names that another machine's list has replaced. It
// then only says what those names mean, which can be said again about the new ones.
func (r Record) hasFormerNames(name string, w crdt.Write) bool {
	isAlike := func(other crdt.Write) bool {
		return slices.EqualFunc(facts.ParseListings(r.list(name, w)), facts.ParseListings(r.list(name, other)),
			func(a, b facts.Listing) bool { return a.SinceMS == b.SinceMS && a.Written == b.Written })
	}
	return slices.ContainsFunc(r.current(name), func(head crdt.Write) bool {
		wasReplaced := func(old crdt.Write) bool { return follows(head, old) && isAlike(old) }
		return !isAlike(head) && slices.ContainsFunc(r.past(name), wasReplaced)
	})
}

// statuses returns the record's current statuses. It has several only if a person has to choose, or if they are alike.
func (r Record) statuses() []crdt.Write {
	name := r.Collection.StatusField
	if r.differs(name) {
		if kept, ok := r.agreed(name, r.current(name)); ok {
			return []crdt.Write{kept}
		}
	}
	return r.current(name)
}

// leavesOpen reports whether a write of the status leaves the work unfinished.
func (r Record) leavesOpen(status crdt.Write) bool {
	name := r.Collection.StatusField
	return !r.Collection.Closed(map[string]any{name: r.value(name, status)})
}

// IsEndDisputed reports whether one machine has ended the work while another has given it an open status.
func (r Record) IsEndDisputed() bool {
	statuses := r.statuses()
	ends := func(w crdt.Write) bool { return !r.leavesOpen(w) }
	return len(statuses) > 1 && slices.ContainsFunc(statuses, r.leavesOpen) && slices.ContainsFunc(statuses, ends)
}

// prefer shows the first of the concurrent writes that meets a test, if any does.
func prefer(read crdt.Reading, test func(crdt.Write) bool) crdt.Reading {
	all := read.Siblings
	if i := slices.IndexFunc(all, func(s crdt.Sibling) bool { return test(s.Write) }); i > 0 {
		read.Siblings = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	return read
}

// followsValueOf returns a test for the writes that were saved with a field's value, or have replaced such a write.
func (r Record) followsValueOf(name string) func(crdt.Write) bool {
	writes := r.current(name)
	i := slices.IndexFunc(writes, func(w crdt.Write) bool { return r.value(name, w) != nil })
	return func(w crdt.Write) bool { return i >= 0 && follows(w, writes[i]) }
}

// readSerial ends the conflict between the numbers that a record has ever had, once a person has saved one of them
// again over all the others.
func readSerial(read crdt.Reading) crdt.Reading {
	var all []crdt.Write
	for _, s := range read.Siblings {
		all = append(all, s.Write)
	}
	current := survivors(all, nil)
	isCurrent := savesOf(current).made
	isRepeated := func(w crdt.Write) bool { return !isCurrent(w) && !differ(w, current[0]) }
	if len(current) == 0 || differ(current...) || !slices.ContainsFunc(all, isRepeated) {
		return read
	}
	return alone(read, prefer(read, isCurrent).Siblings[0])
}

// alone returns a reading that has one value, and so nothing to settle.
func alone(read crdt.Reading, s crdt.Sibling) crdt.Reading {
	read.Siblings, read.Conflict, read.Review = []crdt.Sibling{s}, false, false
	return read
}

func (r Record) isPapers(name string) bool {
	return name == r.Collection.Slips["papers"] || name == r.Collection.Slips["missing"]
}

// mergeLists shows a list with every item that a machine has added, and without those that a machine has removed.
func (r Record) mergeLists(f *schema.Field, read crdt.Reading) crdt.Reading {
	if f.Type != schema.List || r.isUnreadable(f.Name) {
		return read
	}
	heads, past := slices.SortedFunc(slices.Values(r.Current(f)), byAge), r.past(f.Name)
	var merged []string
	for _, head := range heads {
		for _, item := range r.list(f.Name, head) {
			has := func(w crdt.Write) bool { return slices.Contains(r.list(f.Name, w), item) }
			removes := func(other crdt.Write) bool {
				common := slices.DeleteFunc(slices.Clone(past), func(w crdt.Write) bool {
					return !follows(head, w) || !follows(other, w)
				})
				return !has(other) && slices.ContainsFunc(survivors(common, nil), has)
			}
			if !slices.Contains(merged, item) && !slices.ContainsFunc(heads, removes) {
				merged = append(merged, item)
			}
		}
	}
	shown := read.Siblings[0]
	switch {
	case len(merged) > schema.MaxItems:
		read.Review = true
		return read
	case len(merged) == 0:
		shown.Value = f.Encode(nil)
	default:
		shown.Value = f.Encode(merged)
	}
	return alone(read, shown)
}

// isSealed reports whether a field belongs to the text that is written again when a record is frozen.
func (r Record) isSealed(f *schema.Field) bool {
	c := r.Collection
	return c.Frozen != nil && f.Policy == schema.PolicyReview && !slices.Contains(c.Frozen.Except, f.Name) &&
		f.Name != c.StatusField && (c.Numbering == nil || f.Name != c.Numbering.Number)
}

func (r Record) sealedFields() (names []string) {
	if r.Collection.Frozen == nil {
		return nil
	}
	for _, f := range r.Collection.Fields {
		if r.isSealed(f) {
			names = append(names, f.Name)
		}
	}
	return names
}

// signing returns the write of the status by which a record was last signed on its way to a frozen status.
func (r Record) signing(status crdt.Write) (crdt.Write, bool) {
	sealed := r.sealedFields()
	if len(sealed) == 0 || !r.freezes(status) {
		return crdt.Write{}, false
	}
	withText := savesOf(r.past(sealed[0]))
	signings := slices.DeleteFunc(r.past(r.Collection.StatusField), func(w crdt.Write) bool {
		return !follows(status, w) || !withText.made(w) || !r.freezes(w)
	})
	if last := survivors(signings, nil); len(last) > 0 {
		return last[len(last)-1], true
	}
	return crdt.Write{}, false
}

// undoneIssue returns the status that a record got with its number, if a later one would make it a draft again. An
// older program lets an officer choose that, which leaves a record that can be neither edited nor withdrawn.
func (r Record) undoneIssue(status crdt.Write) (crdt.Write, bool) {
	c := r.Collection
	if c.Numbering == nil || c.IsFrozen(map[string]any{c.StatusField: r.value(c.StatusField, status)}) {
		return crdt.Write{}, false
	}
	for _, number := range r.current(c.Numbering.Number) {
		if r.value(c.Numbering.Number, number) != nil && r.freezes(number) {
			return ofSave(r.past(c.StatusField), number)
		}
	}
	return crdt.Write{}, false
}

// readSignedText shows a frozen record's field as it was signed, although another machine has edited it: without
// knowing of the signature, or after sending the record back.
func (r Record) readSignedText(f *schema.Field, read crdt.Reading) crdt.Reading {
	c := r.Collection
	heads := r.statuses()
	if len(heads) == 0 || len(read.Shown()) == 0 {
		return read
	}
	status := heads[0]
	if len(heads) > 1 && c.Numbering != nil {
		status = heads[max(0, slices.IndexFunc(heads, r.followsValueOf(c.Numbering.Number)))]
	}
	if issue, undone := r.undoneIssue(status); undone && len(heads) == 1 {
		status = issue
	}
	isFrozen := c.IsFrozen(map[string]any{c.StatusField: r.value(c.StatusField, status)})
	if !isFrozen || len(heads) == 1 && !read.Conflict && r.isTextFromOneSave() {
		return read
	}
	signing, ok := r.signing(status)
	signed, _ := ofSave(r.past(f.Name), signing)
	if value, known := r.Value(f, signed); known && len(signed.Value) == 0 { // It is in the encrypted history.
		signed.Value = f.Encode(value)
	}
	if !ok || len(signed.Value) == 0 {
		return read
	}
	isSigned := func(w crdt.Write) bool { return w.Dot == signed.Dot }
	sendsBack := func(w crdt.Write) bool { return !follows(signing, w) && !r.freezes(w) }
	if !slices.ContainsFunc(r.Current(f), isSigned) && slices.ContainsFunc(r.past(c.StatusField), sendsBack) {
		return alone(read, crdt.Sibling{Write: signed, Time: crdt.Time{At: signed.Stamp}})
	}
	return prefer(read, func(w crdt.Write) bool { return bytes.Equal(w.Value, signed.Value) }) // It may be a copy.
}

// isTextFromOneSave reports whether a record's whole text was written at once. Signing does that, so it holds for
// nearly every frozen record, and spares reading its past.
func (r Record) isTextFromOneSave() bool {
	var save crdt.Pos
	for _, f := range r.Collection.Fields {
		if !r.isSealed(f) {
			continue
		}
		for _, w := range r.Current(f) {
			if save != (crdt.Pos{}) && save != w.Pos() {
				return false
			}
			save = w.Pos()
		}
	}
	return true
}
