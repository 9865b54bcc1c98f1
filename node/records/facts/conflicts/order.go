package conflicts

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Beyond these limits of the search for an order, a person is asked.
const (
	maxEvents   = 64
	maxDeadEnds = 2000
)

// fork holds the events of a record since its machines parted.
type fork struct {
	Record
	saves     saves             // all of them, including those that were taken back
	events    []*event          // those that stand, by their times
	originals map[*event]*event // see repeatsAmong
	// anyStatus lets every step follow every status, because a person has since said which status stands.
	anyStatus bool

	order    []*event // as one machine would have accepted them, once arrange has succeeded
	deadEnds map[progress]bool
}

// progress is a state of the search for an order.
type progress struct {
	placed uint64 // a bit for each of the fork's events
	setter *event // the one that gave the record its status
}

// forkOf returns the events that led to some concurrent writes, without those that all of them had seen. It returns nil
// if one of the writes belongs to no event, or if there are too many.
func (r Record) forkOf(writes []crdt.Write) *fork {
	var heads, events []*event
	for _, w := range writes {
		heads = append(heads, r.eventOf(w))
	}
	if slices.Contains(heads, nil) {
		return nil
	}
	f := &fork{Record: r, saves: saves{}, deadEnds: map[progress]bool{}}
	for _, e := range r.events() {
		leadsTo := func(head *event) bool { return head == e || head.sees(e) }
		isNewTo := func(head *event) bool { return !head.sees(e) }
		if slices.ContainsFunc(heads, leadsTo) && slices.ContainsFunc(heads, isNewTo) {
			if len(events) == maxEvents {
				return nil
			}
			f.saves[e.save.Pos()], events = true, append(events, r.eventOf(e.save))
		}
	}
	f.events = withoutTakenBack(events, r.repeatsAmong(events))
	f.originals = r.repeatsAmong(f.events)
	slices.SortFunc(f.events, func(a, b *event) int { return cmp.Or(byTime(f.original(a), f.original(b)), byTime(a, b)) })
	return f
}

// stepsAgree reports whether some concurrent versions of a record's steps can all stand.
func (r Record) stepsAgree(heads []crdt.Write) bool {
	if len(heads) < 2 {
		return true
	}
	f := r.forkOf(heads)
	if f == nil {
		return false
	}
	// An older program settles two statuses by saving one of them, and leaves the steps as they are.
	status := r.Collection.StatusField
	f.anyStatus = len(r.current(status)) == 1 && len(lastWriters(f.events, status)) > 1
	return f.arrange()
}

// onlyHoldersClash reports whether a record's concurrent steps agree in everything but the holder.
func (r Record) onlyHoldersClash() bool {
	f := r.forkOf(r.current(r.stepsField()))
	return f != nil && f.place(progress{}) && !f.valuesClash(r.Collection.AssignedField)
}

func (f *fork) original(e *event) *event { return cmp.Or(f.originals[e], e) }

// arrange looks for an order in which one machine would have accepted all the events, as near to their times as
// possible. It reports false if there is none, or if the events contradict each other.
func (f *fork) arrange() bool { return f.place(progress{}) && !f.valuesClash("") }

func (f *fork) place(p progress) bool {
	if len(f.order) == len(f.events) {
		return true
	}
	if f.deadEnds[p] || len(f.deadEnds) >= maxDeadEnds {
		return false
	}
	for i, e := range f.events {
		if p.placed&(1<<i) != 0 || !f.accepts(p, e) {
			continue
		}
		next := progress{p.placed | 1<<i, p.setter}
		if e.status != "" {
			next.setter = e
		}
		if f.order = append(f.order, e); f.place(next) {
			return true
		}
		f.order = f.order[:len(f.order)-1]
	}
	f.deadEnds[p] = true
	return false
}

// accepts reports whether an event can come next. Its own machine has checked it against all that it knew.
func (f *fork) accepts(p progress, e *event) bool {
	for i, other := range f.events {
		if p.placed&(1<<i) == 0 && e.sees(other) {
			return false
		}
	}
	for _, earlier := range f.order {
		if f.rulesOut(earlier, e) && !f.knows(e, earlier) && !f.knows(earlier, e) {
			return false
		}
	}
	if f.anyStatus || p.setter == nil || e.sees(p.setter) || e.status == p.setter.status {
		return true
	}
	if e.status != "" && f.isEnded(p.setter.status) && !f.isEnded(e.status) {
		return false // Nobody reopens work without knowing that it has ended.
	}
	return e.status == "" && len(e.move.From) == 0 || slices.Contains(e.move.From, p.setter.status)
}

// knows reports whether an event's machine had seen another event, or had taken the same step itself.
func (f *fork) knows(e, other *event) bool {
	return slices.ContainsFunc(f.events, func(own *event) bool {
		return f.original(own) == f.original(other) && (own == e || e.sees(own))
	})
}

// rulesOut reports whether an event forbids a later one that didn't know of it, whatever the status is by then.
func (f *fork) rulesOut(first, next *event) bool {
	steps := f.stepsField()
	if first.status != "" && next.status != "" {
		if first.status != next.status && !f.anyStatus && f.statusesExclude(first, next) {
			return true
		}
	} else if !first.wrote(steps) || !next.wrote(steps) {
		return false // They share no field, so one may well have seen the other.
	}
	if first.Back || next.Back { // The other machine has built on what was taken back, or not chosen.
		return first.line != "" && next.line != ""
	}
	if first.To != "" && first.To != next.save.Officer && next.move.By == schema.ByHolder {
		return true
	}
	return f.prevents(first.move, next.move)
}

// statusesExclude reports whether two changes to different statuses are opposite decisions, even if the workflow would
// let one follow the other.
func (r Record) statusesExclude(a, b *event) bool {
	x, y := a.move, b.move
	if x.ID == "" || y.ID == "" || a.reopens || b.reopens || x.Approves && y.Approves {
		return true
	}
	// Where either can follow the other, only the clocks would decide. That is good enough for passing work around.
	assigns := slices.Contains(slices.Concat(inputsOf(x), inputsOf(y)), r.Collection.AssignedField)
	return slices.Contains(x.From, b.status) && slices.Contains(y.From, a.status) && !assigns &&
		r.isEnded(a.status) == r.isEnded(b.status)
}

// prevents reports whether the pack forbids a move after another that its officer didn't know of.
func (r Record) prevents(first, next *schema.Move) bool {
	switch {
	case slices.Contains(first.Excludes, next.ID) || slices.Contains(next.Excludes, first.ID):
		return true
	case first.Decides != "" && first.Decides == next.Decides:
		return true
	case r.Collection.Clock != nil && first.Clock == schema.ClockExtend && next.Clock == schema.ClockExtend:
		return true
	case first.Clock == schema.ClockPause && (next.Clock == schema.ClockResume || next.Decides != ""):
		return true // Other papers have come, or the request has ended with the pause.
	case first.Clock == schema.ClockStart && next.Clock != schema.ClockStart && r.isEnded(next.To):
		return true // The office has dropped a draft, without knowing that the citizen has handed it in.
	}
	filled := slices.Concat(first.Asks, first.Sets, []string{first.Requests})
	return slices.ContainsFunc(next.If, func(q schema.Condition) bool {
		return q.Set != nil && !*q.Set && slices.Contains(filled, q.Field)
	})
}
