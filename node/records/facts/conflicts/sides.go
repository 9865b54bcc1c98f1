package conflicts

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Explain returns a dispute with its sides.
func (r Record) Explain(d Dispute) Dispute {
	if d.Kind == PassedOver {
		last := r.current(d.key)[0]
		values := map[string]any{d.key: r.list(d.key, last)}
		atMS := savetime.OfWrite(last).MS
		d.Sides = []Side{{Officer: last.Officer, AtMS: atMS, Steps: r.passedOver(), Values: values}}
		return d
	}
	heads := slices.SortedFunc(slices.Values(r.current(d.key)), byAge)
	hasOpponent := func(head crdt.Write) bool {
		return slices.ContainsFunc(heads, func(w crdt.Write) bool { return w.Dot != head.Dot && r.clash(d.key, head, w) })
	}
	onlyTogether := !slices.ContainsFunc(heads, hasOpponent) // Three steps can clash although any two agree.
	for _, head := range heads {
		kept, opposed := []crdt.Write{head}, []crdt.Write(nil)
		for _, other := range heads { // A third machine's step stays if it agrees with all that stays.
			switch {
			case other.Dot == head.Dot:
			case r.clash(d.key, append(slices.Clone(kept), other)...):
				opposed = append(opposed, other)
			default:
				kept = append(kept, other)
			}
		}
		if len(opposed) > 0 && (onlyTogether || hasOpponent(head)) {
			d.Sides = append(d.Sides, r.side(d, kept, opposed))
		}
	}
	return d
}

func (r Record) clash(key string, writes ...crdt.Write) bool {
	if key == r.stepsField() {
		return !r.stepsAgree(writes)
	}
	return differ(writes...)
}

// side works out the record without the saves that led only to the opposed writes. kept[0] is the side's own write.
func (r Record) side(d Dispute, kept, opposed []crdt.Write) Side {
	source := presuming{r.Source}
	key, _ := r.Collection.Field(d.key)
	r.Source, r.Cache, kept, opposed = source, &Cache{}, source.complete(key, kept), source.complete(key, opposed)
	head, own, lost := kept[0], saves{}, saves{}
	for _, other := range opposed {
		own.add(r.only(d.key, head, other))
		lost.add(slices.DeleteFunc(r.only(d.key, other, head), func(w crdt.Write) bool {
			return slices.ContainsFunc(kept, func(k crdt.Write) bool { return follows(k, w) })
		}))
	}
	side := Side{Officer: head.Officer, AtMS: savetime.OfWrite(head).MS, Values: map[string]any{}}
	if fee := r.Collection.Fee; d.Kind == Fee {
		r.fill(side, []string{fee.Amount, fee.Paid, fee.Officer, fee.Receipt, fee.Exemption}, own, lost)
		return side
	}
	// Work that was started in the form is no step, but goes with the assignment that this side has taken back.
	holders := survivors(r.past(r.Collection.AssignedField), lost)
	if slices.ContainsFunc(holders, func(w crdt.Write) bool { return own.made(w) && r.takesHolderBack(w) }) {
		lost.add(r.workOnTakenBack(holders))
	}
	// A status that was reached from another one stands or falls with it.
	status := r.past(r.Collection.StatusField)
	own, lost = withSequels(status, own, lost), withSequels(status, lost, own)
	r.fill(side, r.courseFields(), own, lost)
	if left := survivors(status, lost); len(left) > 0 {
		r.fillSignedText(side, left[len(left)-1])
	}
	side.Steps, side.Values[r.stepsField()] = r.linesOf(own, lost)
	delete(side.Values, "")
	return side
}

// presuming is a Source whose writes also replace what they are presumed to. Choosing a correction that was made during
// a fork would otherwise undo the save that it builds on, such as the reception or the payment.
type presuming struct{ Source }

func (s presuming) Current(f *schema.Field) []crdt.Write { return s.complete(f, s.Source.Current(f)) }
func (s presuming) Past(f *schema.Field) []crdt.Write    { return s.complete(f, s.Source.Past(f)) }

func (s presuming) complete(f *schema.Field, writes []crdt.Write) []crdt.Write {
	writes = slices.Clone(writes)
	for i, w := range writes {
		writes[i].Over = latest(w.Over, s.Presumed(f, w))
	}
	return writes
}

// withSequels returns some saves, together with those whose write of a field has replaced theirs and not their rivals'.
func withSequels(writes []crdt.Write, some, rivals saves) saves {
	all := maps.Clone(some)
	for _, w := range writes {
		replaces := func(s saves) bool {
			return slices.ContainsFunc(writes, func(old crdt.Write) bool { return s.made(old) && follows(w, old) })
		}
		if replaces(some) && !replaces(rivals) {
			all[w.Pos()] = true
		}
	}
	return all
}

// survivors returns the writes of a field that would be current without some saves, oldest first.
func survivors(writes []crdt.Write, lost saves) []crdt.Write {
	left := slices.DeleteFunc(slices.Clone(writes), lost.made)
	return slices.DeleteFunc(slices.Clone(left), func(old crdt.Write) bool {
		return slices.ContainsFunc(left, func(w crdt.Write) bool { return crdt.Covers(w.Over, old.Pos()) })
	})
}

// isFirst reports whether a write has replaced nothing, so that its field was empty before.
func isFirst(w crdt.Write) bool { return len(w.Over) == 0 }

// fill gives a side its values. It leaves out a field that would still have to be settled or merged by itself, and one
// whose value isn't known any more.
func (r Record) fill(side Side, names []string, own, lost saves) {
	for _, name := range names {
		writes := r.past(name)
		if !slices.ContainsFunc(writes, own.made) && !slices.ContainsFunc(writes, lost.made) {
			continue
		}
		isEmpty := func(w crdt.Write) bool { return r.list(name, w) == nil }
		if r.isPapers(name) && r.differs(name) && !slices.ContainsFunc(r.current(name), isEmpty) {
			continue // Each side has asked for papers, or has received some, and all of them count.
		}
		f, _ := r.Collection.Field(name)
		left := survivors(writes, lost)
		if f.Type == schema.Datetime { // A correction of a step's time goes with that step.
			left = survivors(writes, withSequels(writes, lost, own))
		}
		if differ(left...) {
			if kept, ok := r.inOrder(name, left); ok {
				left = []crdt.Write{kept}
			}
		}
		switch {
		case len(left) == 0 && f.Generated == "" && slices.ContainsFunc(writes, isFirst):
			side.Values[name] = nil
		case len(left) == 0, differ(left...) && (f.Review() || r.isPapers(name)):
		default:
			if value, ok := r.Value(f, left[len(left)-1]); ok {
				side.Values[name] = value
			}
		}
	}
}

// fillSignedText gives a side that leaves a record frozen the text that was signed.
func (r Record) fillSignedText(side Side, status crdt.Write) {
	signing, ok := r.signing(status)
	if !ok {
		return
	}
	side.Values[r.Collection.StatusField] = r.value(r.Collection.StatusField, status)
	for _, name := range r.sealedFields() {
		f, _ := r.Collection.Field(name)
		signed, _ := ofSave(r.past(name), signing)
		if value, ok := r.Value(f, signed); ok {
			side.Values[name] = value
		}
	}
}

// linesOf returns the steps that set a side apart from its opponents, and all that stand if it is chosen.
func (r Record) linesOf(own, lost saves) (distinct, all []string) {
	name := r.stepsField()
	writes := r.past(name)
	madeBy := func(s saves) []crdt.Write {
		return slices.DeleteFunc(slices.Clone(writes), func(w crdt.Write) bool { return !s.made(w) })
	}
	added, dropped := r.addedLines(madeBy(own)), r.addedLines(madeBy(lost))
	var opposing []string
	for _, w := range madeBy(lost) {
		opposing = append(opposing, r.list(name, w)...)
	}
	for _, w := range survivors(writes, lost) {
		for _, line := range r.list(name, w) {
			if slices.Contains(all, line) || slices.Contains(dropped, line) && !slices.Contains(added, line) {
				continue
			}
			all = append(all, line)
			// An earlier choice has added only its own line, and stands for the steps that it kept.
			if slices.Contains(added, line) || own.made(w) && opposing != nil && !slices.Contains(opposing, line) {
				distinct = append(distinct, line)
			}
		}
	}
	return distinct, all
}
