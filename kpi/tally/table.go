// Package tally keeps the sums behind figures that are defined as data. Sums are broken down by day, by scope and by
// one dimension at a time.
//
// A record contributes to a measure during one interval of time, so it amounts to at most two steps: up at the start
// and down at the end. Steps up to the table's clock are summed by day, and later ones are queued until the clock
// reaches them. Nothing is kept per record. The caller passes a record's old and new state, and the cost doesn't depend
// on the number of records.
//
// The package is pure. A [Table] is not safe for concurrent use.
package tally

import (
	"maps"
	"math/bits"
	"slices"
)

// Table holds daily sums of measures by register and scope, from which a figure is read for any range of days.
type Table struct {
	clock   Clock
	split   bool // sums are kept by every dimension
	byKind  bool // or at least by kind
	books   map[bookKey]*book
	waiting map[Day]map[step]int64
}

type bookKey struct{ scope, register string }

// book holds the daily sums of one register in one scope. Each []series has a series for each measure.
type book struct {
	Total []series
	By    [len(Dimensions)]map[string][]series // records without a key are in Total only
	// Places counts the records of stocks and sums by their date and by how long they last. It
	// tells on which days to look for the records behind a figure.
	Places []series
}

type step struct {
	atMS int64
	in   *series
}

// New returns an empty table. Without split, it keeps no sums by dimension.
func New(c Clock, split bool) *Table {
	return &Table{clock: c, split: split, books: map[bookKey]*book{}, waiting: map[Day]map[step]int64{}}
}

// NewByKind returns an empty table that keeps sums by kind, and by no other dimension.
func NewByKind(c Clock) *Table {
	t := New(c, false)
	t.byKind = true
	return t
}

// Forget removes the sums of a register.
func (t *Table) Forget(register string) {
	maps.DeleteFunc(t.books, func(key bookKey, _ *book) bool { return key.register == register })
}

// Clock returns the moment up to which the table has counted.
func (t *Table) Clock() Clock { return t.clock }

// Splits reports whether sums are kept by every dimension.
func (t *Table) Splits() bool { return t.split }

// Apply updates the sums for a change to one record. before is nil for a new record, and after for a deleted one.
// before must equal the after of the record's previous change.
func (t *Table) Apply(before, after *Row) {
	for _, part := range before.parts() {
		t.move(part, part, nil)
	}
	for _, part := range after.parts() {
		t.move(part, nil, part)
	}
	if before != nil && after != nil && before.Register == after.Register && before.Scope == after.Scope &&
		before.Keys == after.Keys && before.DelayedBy == after.DelayedBy &&
		slices.Equal(before.Earlier, after.Earlier) && slices.Equal(before.Answering, after.Answering) {
		t.move(after, before, after)
		return
	}
	if before != nil {
		t.move(before, before, nil)
	}
	if after != nil {
		t.move(after, nil, after)
	}
}

// move updates the sums for a record that changed from before to after, either may be nil. of gives the scope and keys.
func (t *Table) move(of, before, after *Row) {
	b := t.book(of)
	groups := t.appendGroups(make([][]series, 0, 1+len(Dimensions)), b, of.Keys)
	for _, m := range of.Register.Measures {
		if was, is := m.span(before), m.span(after); was != is {
			t.add(b, groups, m, was, -1)
			t.add(b, groups, m, is, +1)
			t.addByOfficer(b, of, m, was, -1)
			t.addByOfficer(b, of, m, is, +1)
		}
	}
}

// appendGroups appends the sums that a record with some keys is part of, except those of its officers.
func (t *Table) appendGroups(groups [][]series, b *book, keys [len(Dimensions)]string) [][]series {
	groups = append(groups, b.Total)
	for d, key := range keys[:officerDimension] {
		if key != "" && (t.split || t.byKind && d == kindDimension) {
			groups = append(groups, b.group(d, key))
		}
	}
	return groups
}

func (t *Table) book(r *Row) *book {
	key := bookKey{r.Scope, r.Register.ID}
	b := t.books[key]
	if b == nil {
		n := len(r.Register.Measures)
		b = &book{Total: make([]series, n), Places: make([]series, n)}
		t.books[key] = b
	}
	return b
}

func (b *book) group(dimension int, key string) []series {
	group := b.By[dimension][key]
	if group == nil {
		if b.By[dimension] == nil {
			b.By[dimension] = map[string][]series{}
		}
		group = make([]series, len(b.Total))
		b.By[dimension][key] = group
	}
	return group
}

// lengthBits is how many low bits of a key in book.Places say how long a record counts, as the bit length of its days.
const lengthBits = 5

// placed reports whether the measure needs the book.Places index, because its sums don't show its records' days.
func (m *Measure) placed() bool { return m.Stock || m.Sum != nil }

func (t *Table) add(b *book, groups [][]series, m *Measure, s span, sign int64) {
	if s.amount == 0 {
		return
	}
	for _, group := range groups {
		t.addSteps(&group[m.Index], s, sign)
	}
	if m.placed() {
		day := t.clock.day(s.date)
		b.Places[m.Index].add(int32(day)<<lengthBits|int32(bits.Len32(uint32(t.clock.day(s.until)-day))), sign)
	}
}

func (t *Table) addSteps(to *series, s span, sign int64) {
	t.step(step{s.from, to}, t.clock.day(s.beginMS()), sign*s.amount)
	if s.until < never {
		t.step(step{s.until, to}, t.clock.day(s.until), -sign*s.amount)
	}
}

// step adds n to a day's sum, as soon as the clock has reached the step.
func (t *Table) step(s step, day Day, n int64) {
	if s.atMS <= t.clock.NowMS {
		s.in.add(int32(day), n)
		return
	}
	steps := t.waiting[day]
	if steps == nil {
		steps = map[step]int64{}
		t.waiting[day] = steps
	}
	if steps[s] += n; steps[s] == 0 {
		delete(steps, s)
	}
}

// Advance moves the clock forward, never back, and adds the scheduled changes that have come due to the sums.
func (t *Table) Advance(nowMS int64) {
	if nowMS <= t.clock.NowMS {
		return
	}
	t.clock.NowMS = nowMS
	for day, steps := range t.waiting {
		if day > t.clock.Today() {
			continue
		}
		for s, n := range steps {
			if s.atMS <= nowMS {
				s.in.add(int32(day), n)
				delete(steps, s)
			}
		}
		if len(steps) == 0 {
			delete(t.waiting, day)
		}
	}
}

// Scopes returns the scopes that have had records, in order.
func (t *Table) Scopes() (scopes []string) {
	for key := range t.books {
		scopes = append(scopes, key.scope)
	}
	slices.Sort(scopes)
	return slices.Compact(scopes)
}

// read returns the days to add up for the measure's value in r: r for a flow, and all days up to its end for a stock.
func (m *Measure) read(r Range) Range {
	if m.Stock {
		r.From = Undated
	}
	return r
}

// Sum returns a measure's value for a range of days, added up over the given scopes.
func (t *Table) Sum(m *Measure, r Range, scopes []string) (sum int64) {
	for _, scope := range scopes {
		if b := t.books[bookKey{scope, m.Register.ID}]; b != nil {
			sum += b.Total[m.Index].sum(m.read(r))
		}
	}
	return sum
}

// Days returns, in order, the days on which to look for the records that Sum counts. It may include extra days.
func (t *Table) Days(m *Measure, r Range, scopes []string) (days []Day) {
	last := min(r.To, t.clock.Today())
	for _, scope := range scopes {
		b := t.books[bookKey{scope, m.Register.ID}]
		if b == nil {
			continue
		}
		if !m.placed() {
			for _, e := range b.Total[m.Index].within(r) {
				days = append(days, Day(keyOf(e)))
			}
		}
		for _, e := range b.Places[m.Index] {
			day, lasts := Day(keyOf(e)>>lengthBits), Day(1)<<(keyOf(e)%(1<<lengthBits))
			if day >= m.read(r).From && day <= last && day+lasts > last {
				days = append(days, day)
			}
		}
	}
	slices.Sort(days)
	return slices.Compact(days)
}
