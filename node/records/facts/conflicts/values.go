package conflicts

import (
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// agreed returns the one among a field's concurrent writes that the record's steps leave, if they can all stand.
func (r Record) agreed(name string, writes []crdt.Write) (crdt.Write, bool) {
	kept, ok := r.inOrder(name, writes)
	return kept, ok && r.stepsAgree(r.current(r.stepsField()))
}

// inOrder is like agreed, but looks only at the steps that led to these writes.
func (r Record) inOrder(name string, writes []crdt.Write) (crdt.Write, bool) {
	if len(r.Collection.Moves) == 0 || !slices.Contains(r.courseFields(), name) || r.mergesByItself(name) {
		return crdt.Write{}, false
	}
	if name == r.Collection.AssignedField && len(r.workOnTakenBack(writes)) > 0 {
		return crdt.Write{}, false
	}
	if r.isHolder(name) {
		chosen := slices.DeleteFunc(slices.Clone(writes), func(w crdt.Write) bool { return r.givesWay(name, w, writes) })
		if len(chosen) == 0 && name == r.Collection.AssignedField && slices.ContainsFunc(writes, r.repeatsHolder) {
			chosen = slices.DeleteFunc(slices.Clone(writes), r.takesHolderBack) // A later step has accepted the start.
		}
		if len(chosen) > 0 && !differ(chosen...) {
			return chosen[0], true
		}
	}
	f := r.forkOf(writes)
	if f == nil || !f.arrange() {
		return crdt.Write{}, false
	}
	if winner, _ := f.winner(name); winner != nil {
		if w, ok := ofSave(writes, winner.save); ok {
			return w, true
		}
		for _, w := range writes { // Taking back a later step has written the value again.
			if !differ(w, winner.writes[name]) {
				return w, true
			}
		}
	}
	return crdt.Write{}, false
}

// disagrees reports whether a field has different values, between which the order of the steps doesn't decide.
func (r Record) disagrees(name string) bool {
	if !r.differs(name) {
		return false
	}
	_, ok := r.agreed(name, r.current(name))
	return !ok
}

// mergesByItself reports whether a field is read without regard to the order of the steps.
func (r Record) mergesByItself(name string) bool {
	f, _ := r.Collection.Field(name)
	return f.Policy == schema.PolicyMin || f.Policy == schema.PolicyMax || name == r.stepsField() ||
		r.isPapers(name) || r.isUnreadable(name)
}

func (r Record) isHolder(name string) bool {
	return name == r.Collection.AssignedField || name == r.Collection.Working().Department
}

// yields reports whether an event's holder or department gives way to one that somebody chose, because the event only
// filled it in, cleared it again, or repeated it when the work was started in the form.
func (r Record) yields(name string, e *event) bool {
	switch {
	case e == nil:
		return false
	case e.Edit: // A form or a new task may have named the holder on purpose.
		return false
	case !e.wrote(r.stepsField()):
		return name == r.Collection.AssignedField && e.move.Takes && r.repeatsHolder(e.writes[name])
	case e.Back:
		return !e.Settles && r.value(name, e.writes[name]) == nil
	}
	mayHaveChosen := e.To != "" || e.line == "" && slices.Contains(inputsOf(e.move), r.Collection.AssignedField)
	return e.move.Takes && !mayHaveChosen
}

// givesWay is like yields for one of some concurrent writes. A write that repeats a holder of whom the others didn't
// know gives way only if the write that it repeats would.
func (r Record) givesWay(name string, w crdt.Write, writes []crdt.Write) bool {
	if !r.yields(name, r.eventOf(w)) {
		return false
	}
	if name != r.Collection.AssignedField {
		return true
	}
	for _, old := range r.repeatedHolders(w) {
		missedIt := func(other crdt.Write) bool { return differ(other, w) && !crdt.Covers(other.Over, old.Pos()) }
		if byAge(old, w) < 0 && slices.ContainsFunc(writes, missedIt) && !r.givesWay(name, old, writes) {
			return false
		}
	}
	return true
}

// tookFirst reports whether a write of the holder belongs to a step that took the work, and that one machine would have
// accepted only before the step of a concurrent write. That step would then have found the work taken.
func (r Record) tookFirst(w crdt.Write, writes []crdt.Write) bool {
	name, first := r.Collection.AssignedField, r.eventOf(w)
	return r.yields(name, first) && slices.ContainsFunc(writes, func(other crdt.Write) bool {
		next := r.eventOf(other)
		return r.yields(name, next) &&
			slices.Contains(next.move.From, first.move.To) && !slices.Contains(first.move.From, next.move.To)
	})
}

// repeatsHolder reports whether a write of the holder belongs to a change of status in the form, and only names again
// the officer who had the work.
func (r Record) repeatsHolder(w crdt.Write) bool { return len(r.repeatedHolders(w)) > 0 }

// repeatedHolders returns the writes that such a write repeats.
func (r Record) repeatedHolders(w crdt.Write) []crdt.Write {
	name := r.Collection.AssignedField
	if e := r.eventOf(w); e == nil || e.wrote(r.stepsField()) || r.value(name, w) == nil {
		return nil
	}
	replaced := slices.DeleteFunc(r.past(name), func(old crdt.Write) bool { return !crdt.Covers(w.Over, old.Pos()) })
	return slices.DeleteFunc(survivors(replaced, nil), func(old crdt.Write) bool { return differ(old, w) })
}

// takesHolderBack reports whether a write of the holder belongs to a step that left the work without one. It doesn't
// read that step, which may be encrypted.
func (r Record) takesHolderBack(w crdt.Write) bool {
	if unreadable(w) || r.value(r.Collection.AssignedField, w) != nil {
		return false
	}
	e := r.eventOf(w)
	return e != nil && e.wrote(r.stepsField())
}

// workOnTakenBack returns those of the holder's concurrent writes that started or finished the work in the form, while
// another of them took its assignment back. A later step that knew of both has accepted the record as it stood.
func (r Record) workOnTakenBack(writes []crdt.Write) (work []crdt.Write) {
	for _, cleared := range writes {
		if !r.takesHolderBack(cleared) {
			continue
		}
		for _, w := range writes {
			seesBoth := func(later *event) bool { return later.sees(r.eventOf(cleared)) && later.sees(r.eventOf(w)) }
			if r.repeatsHolder(w) && !slices.ContainsFunc(r.events(), seesBoth) {
				work = append(work, w)
			}
		}
	}
	return work
}

// cameWithSteps reports whether some fields were entered with steps, such as a result that was submitted while the work
// was approved. Those are no edits that would have to be signed again.
func (r Record) cameWithSteps(names []string) bool {
	for _, name := range names {
		for _, w := range r.current(name) {
			if e := r.eventOf(w); e == nil || e.line == "" || !isFirst(w) || !slices.Contains(inputsOf(e.move), name) {
				return false
			}
		}
	}
	return true
}

// lastWriters returns the events whose write of a field none of the others has replaced.
func lastWriters(events []*event, name string) []*event {
	return slices.DeleteFunc(slices.Clone(events), func(e *event) bool {
		replaces := func(later *event) bool { return crdt.Covers(later.writes[name].Over, e.save.Pos()) }
		return !e.wrote(name) || slices.ContainsFunc(events, replaces)
	})
}

// valuesClash reports whether the events have decided differently about a field that nobody has settled since. It
// leaves one field out.
func (f *fork) valuesClash(except string) bool {
	return slices.ContainsFunc(f.courseFields(), func(name string) bool {
		own := slices.DeleteFunc(slices.Clone(f.current(name)), func(w crdt.Write) bool { return !f.saves.made(w) })
		if name == except || !differ(own...) || f.mergesByItself(name) {
			return false
		}
		_, clash := f.winner(name)
		return clash
	})
}

// winner returns the event whose value a field keeps. It returns nil if a person has to choose, and then reports
// whether she chooses between the steps, and not only between the values.
func (f *fork) winner(name string) (kept *event, clash bool) {
	for i, e := range lastWriters(f.order, name) {
		if i == 0 {
			kept = e
		} else if kept, clash = f.between(name, kept, e); kept == nil {
			break
		}
	}
	return kept, clash
}

// between is like winner for two events, of which a comes first in the order.
func (f *fork) between(name string, a, b *event) (kept *event, clash bool) {
	c := f.Collection
	field, _ := c.Field(name)
	x, y := f.value(name, a.writes[name]), f.value(name, b.writes[name])
	earlier := slices.MinFunc([]*event{a, b}, byTime)
	isRepeat := f.original(a) == f.original(b)
	restartsTerm := a.move.Clock == schema.ClockStart || a.move.Clock == schema.ClockResume ||
		a.reopens && c.KPI != nil && name == c.KPI.Due
	switch {
	case !differ(a.writes[name], b.writes[name]):
		return earlier, false
	case name == c.StatusField:
		return b, false
	case f.isHolder(name) && (f.yields(name, a) || f.yields(name, b)),
		f.isHolder(name) && (a.Edit && a.Taker != "" || b.Edit && b.Taker != ""):
		return nil, false
	case name == c.SignatureField() && x != nil && y != nil:
		return f.oneSignature(a, b)
	case a.move.ID == "" || b.move.ID == "":
		return nil, f.isDecided(field)
	case c.Numbering != nil && name == c.Numbering.Number && y == nil: // Signing writes the empty number again.
		return a, false
	case c.Numbering != nil && name == c.Numbering.Number && x == nil:
		return b, false
	case slices.Contains(a.move.Sets, name) && slices.Contains(b.move.Sets, name):
		return f.earlierDate(name, a, b)
	case c.KPI != nil && name == c.KPI.Due && (f.typesDue(a) || f.typesDue(b)):
		return nil, true
	case isRepeat && (!f.isDecided(field) || restartsTerm):
		return earlier, false
	case !f.isDecided(field), a.move.ID != b.move.ID && f.isRemark(field):
		return b, false
	}
	return nil, true
}

// TypedDue begins the line with which a step explains a due date that the officer typed. It is stored, and stays.
const TypedDue = "Cán bộ đặt ngày hẹn: trước "

// typesDue reports whether an event's due date was typed, and not computed.
func (r Record) typesDue(e *event) bool {
	clock := r.Collection.Clock
	if clock == nil || !e.wrote(clock.Steps) {
		return false
	}
	lines := r.list(clock.Steps, e.writes[clock.Steps])
	return len(lines) > 0 && strings.HasPrefix(lines[len(lines)-1], TypedDue)
}

// oneSignature keeps one of two fingerprints of the same text. One counts only with the last signing step's number.
func (r Record) oneSignature(a, b *event) (kept *event, clash bool) {
	text := func(e *event) string {
		name := r.Collection.SignatureField()
		fingerprint, _ := r.value(name, e.writes[name]).(string)
		hashes, _, _ := strings.Cut(fingerprint, " step:")
		return hashes
	}
	if text(a) != text(b) {
		return nil, true
	}
	if a.N > b.N {
		return a, false
	}
	return b, false
}

// dialogTime is how long before its save the time that a dialog has proposed may lie.
const dialogTime = 15 * time.Minute

// earlierDate keeps the earlier trusted time of something that two steps have dated. A time that an officer typed is
// her statement instead. A later step of the workflow can't move it or state another, as on one machine. Between two
// steps to the same status, it contradicts another day, and another hour of ending.
func (r Record) earlierDate(name string, a, b *event) (kept *event, clash bool) {
	x, hasX := r.value(name, a.writes[name]).(int64)
	y, hasY := r.value(name, b.writes[name]).(int64)
	isApart := func(x, y int64) bool { return max(x-y, y-x) > dialogTime.Milliseconds() }
	day := func(ms int64) string { return time.UnixMilli(ms).In(r.Collection.Zone()).Format(time.DateOnly) }
	isTyped := isApart(x, savetime.OfWrite(a.save).MS) || isApart(y, savetime.OfWrite(b.save).MS)
	isEnding := r.Collection.KPI != nil && name == r.Collection.KPI.Resolved
	switch {
	case !hasX || !hasY:
		return nil, true
	case isTyped && a.move.To != b.move.To:
		return a, false
	case isTyped && (day(x) != day(y) || isEnding && isApart(x, y)):
		return nil, true
	case !isTyped && a.doubted != b.doubted:
		return slices.MinFunc([]*event{a, b}, byTime), false
	case x <= y:
		return a, false
	}
	return b, false
}

// isDecided reports whether a field holds an officer's decision, and not a time or a note that the program adds.
func (r Record) isDecided(f *schema.Field) bool {
	isInput := func(m *schema.Move) bool { return slices.Contains(inputsOf(m), f.Name) }
	return f.Review() || f.Name == r.Collection.AssignedField ||
		f.Type != schema.List && slices.ContainsFunc(r.Collection.Moves, isInput)
}

// isRemark reports whether a field only holds the latest step's reason. Each step's own stays in its line.
func (r Record) isRemark(f *schema.Field) bool {
	return !f.Review() && !r.isHolder(f.Name) && (f.Type == schema.Text || f.Type == schema.Multiline)
}
