package conflicts

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/steps"
)

// Timeline says what became of the steps that machines took while they were apart.
type Timeline struct {
	// Order has the lines of the newest steps, in the order in which one machine would have taken them.
	Order []string
	// Repeated has the saves that took a step which another machine had taken already, each with its line, if any.
	Repeated map[crdt.Pos]string
	// Lost has the saves that a person's choice has set aside.
	Lost map[crdt.Pos]bool
	// Last is the save of the step that would be taken back, and Before what the record would then hold. Before is nil
	// where the save's own history has to say that.
	Last   crdt.Pos
	Before map[string]any
}

// maxTimeline is how many of a record's newest events a timeline covers.
const maxTimeline = 200

// Timeline returns a record's timeline. It is empty if the steps were taken one after the other.
func (r Record) Timeline() (t Timeline) {
	if len(r.Collection.Moves) == 0 || !r.hasForked() {
		return t
	}
	r.Cache = &Cache{decrypts: true}
	all := r.events()
	all = all[max(0, len(all)-maxTimeline):]
	for _, e := range all {
		r.describe(e)
	}
	t.Lost, t.Repeated = r.lostAmong(all), map[crdt.Pos]string{}
	if !r.stepsAgree(r.current(r.stepsField())) {
		return t
	}
	all = slices.DeleteFunc(slices.Clone(all), func(e *event) bool {
		return t.Lost[e.save.Pos()] || e.line == "" && e.status == ""
	})
	originals := r.repeatsAmong(all)
	standing := withoutTakenBack(all, originals)
	maps.DeleteFunc(originals, func(e, _ *event) bool { return slices.Contains(standing, e) })
	maps.Copy(originals, r.repeatsAmong(standing)) // The first of them may have been taken back.
	for e, first := range originals {
		if !e.Back && (first.line != "" && first.line != e.line || e.line == "") { // The list of steps keeps one line.
			t.Repeated[e.save.Pos()] = e.line
		}
	}
	order := r.orderOf(standing)
	for _, e := range order {
		t.Order = append(t.Order, e.line)
	}
	if len(order) == 0 || order[len(order)-1].move.ID == "" {
		return t
	}
	last := order[len(order)-1]
	last = cmp.Or(originals[last], last)
	gone, written := saves{}, map[string]crdt.Write{}
	for _, e := range all {
		isLast := cmp.Or(originals[e], e) == last
		wasUndoneSince := !slices.Contains(standing, e) && !last.sees(e)
		if gone[e.save.Pos()] = isLast || wasUndoneSince; isLast {
			maps.Copy(written, e.writes)
		}
	}
	delete(written, r.stepsField())
	t.Last, t.Before = last.save.Pos(), r.valuesWithout(last, gone, slices.Collect(maps.Keys(written)))
	return t
}

// hasForked reports, without reading the past, whether the record has had concurrent steps. Such steps share a number.
func (r Record) hasForked() bool {
	name := r.stepsField()
	heads := r.current(name)
	if len(heads) > 1 || len(r.current(r.Collection.StatusField)) > 1 {
		return true
	}
	for _, head := range heads {
		taken := steps.Parse(r.list(name, head))
		for i, s := range taken {
			if s.Settles || i > 0 && s.N == taken[i-1].N {
				return true
			}
		}
	}
	return false
}

// lostAmong returns the events that the last choice which saw them has left out.
func (r Record) lostAmong(events []*event) saves {
	lost, name := saves{}, r.stepsField()
	for _, choice := range events {
		if !choice.Settles {
			continue
		}
		seen := slices.DeleteFunc(slices.Clone(events), func(e *event) bool { return !choice.sees(e) })
		kept, setters := r.list(name, choice.writes[name]), lastWriters(seen, r.Collection.StatusField)
		keptSteps := steps.Parse(kept)
		for _, e := range seen {
			isRedated := func(s steps.Step) bool { return s.WasMS != 0 && s.N == e.N && s.Move == e.Move }
			if e.line != "" {
				wasApart := slices.ContainsFunc(seen, func(other *event) bool { return concurrent(e, other) })
				isKept := slices.Contains(kept, e.line) || slices.ContainsFunc(keptSteps, isRedated)
				lost[e.save.Pos()] = !isKept && (wasApart || e.N >= keptSteps[0].N) // A full list drops its oldest lines.
			} else if len(setters) > 1 && slices.Contains(setters, e) && choice.status != "" {
				lost[e.save.Pos()] = e.status != choice.status
			}
		}
	}
	return lost
}

// orderOf puts events in order, fork by fork from the newest. It leaves out what came before steps that don't agree.
func (r Record) orderOf(events []*event) (order []*event) {
	for left := slices.Clone(events); len(left) > 0; {
		var heads []crdt.Write
		for i, e := range left {
			sees := func(later *event) bool { return later.sees(e) }
			if !slices.ContainsFunc(left[i+1:], sees) && !slices.ContainsFunc(left[:i], sees) {
				heads = append(heads, e.save)
			}
		}
		f := r.forkOf(heads)
		if len(heads) == 0 || f == nil || !f.arrange() {
			break
		}
		order = append(slices.DeleteFunc(f.order, func(e *event) bool { return !slices.Contains(left, e) }), order...)
		left = slices.DeleteFunc(left, func(e *event) bool { return f.saves.made(e.save) })
	}
	return order
}

// valuesWithout returns what some fields would hold without the last step and the other saves that are gone, or nil if
// that isn't known any more.
func (r Record) valuesWithout(last *event, gone saves, names []string) map[string]any {
	values := map[string]any{}
	for _, name := range names {
		f, _ := r.Collection.Field(name)
		writes := r.past(name)
		left := survivors(writes, gone)
		if slices.Contains(last.move.Sets, name) { // A correction of a step's time goes with that step.
			corrects := func(w crdt.Write) bool { return last.wrote(name) && follows(w, last.save) }
			left = survivors(slices.DeleteFunc(slices.Clone(writes), corrects), gone)
		}
		if len(left) == 0 {
			if !slices.ContainsFunc(writes, isFirst) {
				return nil
			}
			values[name] = nil
			continue
		}
		w, ok := r.inOrder(name, left)
		if !ok {
			w = left[len(left)-1]
		}
		if values[name], ok = r.Value(f, w); !ok {
			return nil
		}
	}
	return values
}
