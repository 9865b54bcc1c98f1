package kpi

import (
	"cmp"
	"slices"
)

// Engine keeps the monthly figures of many groups of records up to date. Make one with New.
//
// It holds only derived data. To rebuild it, call Advance and then Apply(nil, fact) for every record, in any order.
type Engine struct {
	calendar Calendar
	now      int64 // steps up to now are in the sums; later ones are queued
	groups   map[string]*group
	waiting  queue
}

// Change reports that a group's value for a measure has changed in at least one month.
type Change struct {
	Group   string
	Measure Measure
}

// New returns an empty engine, which has no figures until the first Advance. Call Advance before loading records, or
// all their dates are queued until then.
func New(c Calendar) *Engine {
	return &Engine{calendar: c, now: beforeAll, groups: map[string]*group{}}
}

// Apply updates the figures for a change to one record. before is nil for a new record, and after for a deleted one.
// before must equal the after of the record's previous change, because nothing is kept per record.
//
// It returns the changed figures, sorted. A change that only affects the future returns nothing.
func (e *Engine) Apply(before, after *Fact) []Change {
	moved := map[step]int64{}
	e.steps(before, -1, moved)
	e.steps(after, +1, moved)
	landed := map[place]int64{}
	for s, n := range moved {
		switch {
		case n == 0: // unchanged
		case s.at <= e.now:
			landed[e.place(s)] += n
		default:
			e.waiting.add(s, n)
		}
	}
	return e.settle(landed)
}

// Advance moves the clock forward and applies the steps that have come due. An earlier or missing now does nothing, so
// a clock that jumped ahead and was corrected needs a new Engine.
//
// It returns the changed figures, sorted. When a new month begins, that is every measure of every group.
func (e *Engine) Advance(now Instant) []Change {
	if !now.known || now.ms <= e.now {
		return nil
	}
	last := e.current()
	e.now = now.ms
	landed := map[place]int64{}
	for s, n, ok := e.waiting.pop(e.now); ok; s, n, ok = e.waiting.pop(e.now) {
		landed[e.place(s)] += n
	}
	changes := e.settle(landed)
	if e.current() != last {
		return e.everything()
	}
	return changes
}

// Now returns the engine's clock: missing before the first Advance.
func (e *Engine) Now() Instant { return At(e.now) }

// Next returns the earliest moment at which time alone can change a figure: the next queued step, or the next month. A
// caller may sleep until then and call Advance. It is missing before the first Advance.
func (e *Engine) Next() Instant {
	if e.now == beforeAll {
		return Instant{}
	}
	return At(min(e.waiting.next(), e.calendar.start(e.current()+1)))
}

// Answer returns a group's figures for a month, as of the month's end or, in the current month, the clock. An unknown
// group has zeros. The cost grows with the number of years that have records, not with the number of records.
func (e *Engine) Answer(name string, month Month) Figures {
	if month > e.current() || month < e.calendar.month(minMS) {
		return Figures{Month: month, Lacking: 1}
	}
	return Figures{
		Month:   month,
		AsOf:    At(min(e.now, e.calendar.start(month+1)-1)),
		Covered: 1,
		Values:  e.groups[name].figures(month),
	}
}

// current returns the clock's month, which precedes all valid months until the first Advance.
func (e *Engine) current() Month { return e.calendar.month(e.now) }

// steps adds to a map the changes that a record causes in its group's sums over time, each multiplied by n.
func (e *Engine) steps(f *Fact, n int64, to map[step]int64) {
	if f == nil {
		return
	}
	g := e.group(f.Group)
	add := func(s slot, during span) {
		if during.from >= during.until {
			return
		}
		to[step{during.from, g, s}] += n
		if during.until != never {
			to[step{during.until, g, s}] -= n
		}
	}
	for m, d := range definitions {
		add(slot(2*m), d.num(*f))
		if d.den != nil {
			add(slot(2*m+1), d.den(*f))
		}
	}
}

func (e *Engine) group(name string) *group {
	g := e.groups[name]
	if g == nil {
		g = &group{name: name}
		e.groups[name] = g
	}
	return g
}

// place identifies one of a group's monthly sums: the one to which a scheduled change (a step) is added when it is due.
type place struct {
	group *group
	month Month
	slot  slot
}

func (e *Engine) place(s step) place { return place{s.group, e.calendar.month(s.at), s.slot} }

// settle adds the amounts in landed to their sums, and returns the changed figures: at least that of each sum's month.
func (e *Engine) settle(landed map[place]int64) []Change {
	var changes []Change
	for p, n := range landed {
		if n != 0 {
			p.group.add(p.month, p.slot, n)
			changes = append(changes, Change{p.group.name, p.slot.measure()})
		}
	}
	return sorted(changes)
}

func (e *Engine) everything() []Change {
	var changes []Change
	for name := range e.groups {
		for m := range measures {
			changes = append(changes, Change{name, m})
		}
	}
	return sorted(changes)
}

func sorted(changes []Change) []Change {
	slices.SortFunc(changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Measure, b.Measure))
	})
	return slices.Compact(changes)
}
