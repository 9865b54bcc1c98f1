package conflicts

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// event is a save that took a step or changed the status.
type event struct {
	save   crdt.Write            // one of its writes, for its position, officer and time
	seen   []crdt.Pos            // what it has replaced in the status and the steps
	writes map[string]crdt.Write // in the fields that steps write
	status string                // the one that it wrote, if any

	// The fields below are filled in by describe.
	steps.Step
	line    string
	move    *schema.Move // without an ID if no move of the pack explains the save
	reopens bool         // it left a finished or frozen status for an open one
	doubted bool         // its clock was in doubt, or behind the record's beginning
}

func (e *event) wrote(name string) bool {
	_, ok := e.writes[name]
	return ok
}

// sees reports whether an event is known to have been saved with knowledge of another.
func (e *event) sees(other *event) bool {
	if crdt.Covers(e.seen, other.save.Pos()) {
		return true
	}
	if e.save.Dot.Log != other.save.Dot.Log || e.save.Dot.Seq <= other.save.Dot.Seq {
		return false
	}
	for name, w := range e.writes { // A machine's later save can still come from a page that was out of date.
		if other.wrote(name) && !follows(w, other.save) {
			return false
		}
	}
	return true
}

func concurrent(a, b *event) bool { return a != b && !a.sees(b) && !b.sees(a) }

// byTime orders events by when they were saved, and those with a doubted clock last.
func byTime(a, b *event) int {
	switch {
	case a.doubted && !b.doubted:
		return 1
	case b.doubted && !a.doubted:
		return -1
	}
	return cmp.Or(cmp.Compare(savetime.OfWrite(a.save).MS, savetime.OfWrite(b.save).MS), byAge(a.save, b.save))
}

// Cache keeps a record's events while the record is being read. Its zero value is ready for use.
type Cache struct {
	events []*event // by their stamps
	bySave map[crdt.Pos]*event
	// decrypts lets encrypted steps be read. That must not change a value, which every machine has to show alike.
	decrypts bool
}

// events returns all of a record's events, which may not be described yet.
func (r Record) events() []*event {
	cache, status := r.Cache, r.Collection.StatusField
	if cache.bySave != nil {
		return cache.events
	}
	cache.bySave = map[crdt.Pos]*event{}
	for _, w := range slices.Concat(r.past(status), r.past(r.stepsField())) {
		e := cache.bySave[w.Pos()]
		if e == nil {
			e = &event{save: w, writes: map[string]crdt.Write{}}
			cache.bySave[w.Pos()], cache.events = e, append(cache.events, e)
		}
		e.seen = latest(e.seen, w.Over)
	}
	for _, name := range r.courseFields() {
		for _, w := range r.past(name) {
			if e := cache.bySave[w.Pos()]; e != nil {
				e.writes[name] = w
			}
		}
	}
	for _, e := range cache.events {
		e.status, _ = r.value(status, e.writes[status]).(string)
	}
	slices.SortFunc(cache.events, func(a, b *event) int { return byAge(a.save, b.save) })
	return cache.events
}

// latest returns each log's furthest position in two versions.
func latest(a, b []crdt.Pos) []crdt.Pos {
	all := slices.Concat(a, b)
	slices.SortFunc(all, func(x, y crdt.Pos) int { return cmp.Or(x.Log.Compare(y.Log), cmp.Compare(y.Seq, x.Seq)) })
	return slices.CompactFunc(all, func(x, y crdt.Pos) bool { return x.Log == y.Log })
}

// eventOf returns the described event that made a write, or nil if it was another kind of save.
func (r Record) eventOf(w crdt.Write) *event {
	r.events()
	e := r.Cache.bySave[w.Pos()]
	if e != nil && e.move == nil {
		r.describe(e)
	}
	return e
}

// describe works out what an event did. A change of status without a readable step counts as the move that leads there.
func (r Record) describe(e *event) {
	c, saved := r.Collection, savetime.OfWrite(e.save)
	first := r.events()[0]
	isTooEarly := e.sees(first) && savetime.Horizon(saved.MS) < savetime.OfWrite(first.save).MS
	e.move, e.doubted = &schema.Move{}, saved.Doubted || isTooEarly
	replaced := r.statusesBefore(e)
	e.reopens = e.status != "" && !r.isEnded(e.status) &&
		slices.ContainsFunc(replaced, func(old *event) bool { return r.isEnded(old.status) })

	if e.line, e.Step = r.addedStep(e); e.line != "" {
		if !e.Back {
			e.move = r.moveOf(e.Step)
		}
		return
	}
	for _, m := range c.Moves {
		refuses := func(old *event) bool { return old.status != replaced[0].status || !slices.Contains(m.From, old.status) }
		isPlain := m.To != "" && m.Requests == "" && m.Decides == ""
		if isPlain && m.To == e.status && len(replaced) > 0 && !slices.ContainsFunc(replaced, refuses) {
			e.move = m
			return
		}
	}
	if e.wrote(r.stepsField()) && len(replaced) == 1 { // An unreadable step that restores a status takes a step back.
		e.Back = slices.ContainsFunc(r.statusesBefore(replaced[0]), func(old *event) bool { return old.status == e.status })
	}
}

// statusesBefore returns the events whose statuses the record had when an event was saved.
func (r Record) statusesBefore(e *event) (setters []*event) {
	for _, old := range slices.Backward(r.events()) {
		replaces := func(newer *event) bool { return newer.sees(old) }
		if old.status != "" && e.sees(old) && !slices.ContainsFunc(setters, replaces) {
			setters = append(setters, old)
		}
	}
	return setters
}

// addedStep returns the line that an event has added, if any. A save that only corrects the steps' times adds none.
func (r Record) addedStep(e *event) (string, steps.Step) {
	name := r.stepsField()
	if !r.Cache.decrypts && (r.isUnreadable(name) || unreadable(e.writes[name])) {
		return "", steps.Step{}
	}
	lines := r.addedLines([]crdt.Write{e.writes[name]})
	added := steps.Parse(lines)
	if len(added) == 0 || added[0].WasMS != 0 {
		return "", steps.Step{}
	}
	isRedated := func(line string) bool { return strings.Contains(line, `"was":`) }
	hadIt := func(old *event) bool { return e.sees(old) && slices.Contains(r.list(name, old.writes[name]), lines[0]) }
	if slices.ContainsFunc(r.list(name, e.writes[name]), isRedated) && slices.ContainsFunc(r.events(), hadIt) {
		return "", steps.Step{}
	}
	return lines[0], added[0]
}

// isEnded reports whether a status is a finished or a frozen one.
func (r Record) isEnded(status string) bool {
	values := map[string]any{r.Collection.StatusField: status}
	return r.Collection.Closed(values) || r.Collection.IsFrozen(values)
}

// isSame reports whether two events are the same step with the same content.
func (r Record) isSame(a, b *event) bool {
	if a.Back || b.Back {
		return a.Back == b.Back && a.Settles == b.Settles && a.Move == b.Move && a.Of == b.Of && a.status == b.status
	}
	differs := func(name string) bool {
		x, y := a.writes[name], b.writes[name]
		if !unreadable(x) && !unreadable(y) {
			return differ(x, y)
		}
		return r.Cache.decrypts && a.wrote(name) && b.wrote(name) && !reflect.DeepEqual(r.value(name, x), r.value(name, y))
	}
	return a.move.ID != "" && a.move.ID == b.move.ID && a.To == b.To && (!a.Edit || !b.Edit || a.FirstMS == b.FirstMS) &&
		!slices.ContainsFunc(inputsOf(a.move), differs)
}

// repeatsAmong maps each event that another machine has also made to the earliest of them. A machine's second step of a
// kind is the same only as another machine's second.
func (r Record) repeatsAmong(events []*event) map[*event]*event {
	ordinals, originals := map[*event]int{}, map[*event]*event{}
	sorted := slices.SortedFunc(slices.Values(events), byTime)
	for i, e := range sorted {
		for _, other := range events {
			if e.sees(other) && r.isSame(e, other) {
				ordinals[e]++
			}
		}
		for _, first := range sorted[:i] {
			if originals[first] == nil && ordinals[first] == ordinals[e] && concurrent(first, e) && r.isSame(first, e) {
				originals[e] = first
				break
			}
		}
	}
	return originals
}

// withoutTakenBack leaves out the steps that were taken back, with their repeats and the saves that took them back.
// A repeat stays if the officer who took the step back didn't know of it.
func withoutTakenBack(events []*event, originals map[*event]*event) []*event {
	left := slices.Clone(events)
	for _, back := range events {
		if !back.Back || back.Settles {
			continue
		}
		for _, target := range slices.Backward(left) {
			if target.Back || target.N != back.Of || target.Move != back.Move || !back.sees(target) {
				continue
			}
			first := cmp.Or(originals[target], target)
			isUndone := func(e *event) bool { return e == back || cmp.Or(originals[e], e) == first && back.sees(e) }
			left = slices.DeleteFunc(left, isUndone)
			break
		}
	}
	return left
}
