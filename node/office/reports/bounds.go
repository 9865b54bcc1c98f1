package reports

import (
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// A machine that is apart may know only its own hamlet. So nobody can tell whether two numbers of a disaster count the
// same people, and this file works out the range that holds either way.

func spanIn(text string) (damages.Span, bool) {
	n, ok := form.ParseNumber(text)
	return damages.Exact(n), ok
}

// rounded drops the decimals that a cell doesn't store, so that equal sums compare as equal.
func rounded(s damages.Span) damages.Span {
	round := func(n float64) float64 { return math.Round(n*1e6) / 1e6 }
	return damages.Span{Value: round(s.Value), Low: round(s.Low), High: round(s.High)}
}

func (w write) isCount() bool { return w.author == byList }

// isTyped includes all that an earlier release has sent.
func (w write) isTyped() bool { return w.author != byList && w.text != "" }

// sameCount reports whether two machines have counted the same version of the list.
func (w write) sameCount(other write) bool {
	return w.isCount() && other.isCount() && w.basis == other.basis && w.span == other.span
}

// addCount adds a count of the household list. It replaces only the counts of saves that its machine had.
func (c *mergedCell) addCount(w write, m mark) {
	w.author, w.replaces = byList, map[*revision]bool{}
	for _, old := range slices.Backward(c.writes) {
		replaced := m.kind == markTaken
		if old.isCount() {
			replaced = w.list.Includes(old.list)
		}
		if replaced && w.saw[old.revision] && !w.replaces[old.revision] {
			w.replaces[old.revision] = true
			maps.Copy(w.replaces, old.replaces)
		}
	}
	c.add(w, m)
}

// add appends a write, and notes by how much it may have raised or lowered what it replaces.
func (c *mergedCell) add(w write, m mark) {
	w.span, w.isNumber = spanIn(w.text)
	if m.span != nil {
		w.span, w.isNumber, w.text = *m.span, true, form.FormatNumber(m.span.Value)
	}
	if c.bounded && w.isNumber {
		before := c.spanOf(filter(c.writes, func(old write) bool { return w.replaces[old.revision] }))
		if seen := c.seenBy(w.revision); w.isCount() && !slices.ContainsFunc(seen, write.isCount) {
			for _, typed := range filter(seen, func(old write) bool { return !w.replaces[old.revision] }) {
				before = before.Max(damages.Exact(typed.listed)) // Its author knew of these.
			}
		}
		if w.ambiguous {
			w.span.Low, w.span.High = min(0, w.span.Low), max(w.span.High, before.High)
		}
		w.listed = m.listed
		w.rise, w.fall = max(0, w.span.High-before.Low), max(0, max(before.High, m.listed)-w.span.Low)
	}
	c.writes = append(c.writes, w)
}

// span returns the cell's number and its range.
func (c *mergedCell) span() damages.Span {
	s := c.spanOf(c.writes)
	if people := c.doubted(); people > 0 {
		s.Low = max(0, s.Low-people)
	}
	return s
}

// spanOf returns what some writes say together. Each current one bounds the truth: that is at most its number plus all
// rises that it doesn't include, and at least its number less all such falls.
func (c *mergedCell) spanOf(writes []write) (s damages.Span) {
	var live []write
	for _, w := range c.current(writes) {
		if w.isNumber && !slices.ContainsFunc(live, w.sameCount) {
			live = append(live, w)
		}
	}
	if len(live) == 0 {
		return s
	}
	s = live[0].span
	for _, w := range live {
		s = s.Max(w.span)
	}
	agree := !slices.ContainsFunc(live, func(w write) bool { return w.span != s || w.isCount() })
	if len(live) == 1 || !c.bounded || agree && !c.topic.isCasualty() {
		return s
	}
	low, high, sum := 0.0, math.Inf(1), 0.0
	for _, w := range live {
		least, most, counted := w.span.Low, w.span.High, []write{w}
		for _, other := range writes {
			if other.revision != w.revision && !w.replaces[other.revision] &&
				!slices.ContainsFunc(counted, other.sameCount) {
				least, most, counted = least-other.fall, most+other.rise, append(counted, other)
			}
		}
		low, high, sum = max(low, least), min(high, most), sum+w.span.High
	}
	if typed := filter(live, write.isTyped); len(typed) > 1 {
		for _, w := range typed { // The smaller number may be the better informed one.
			low = min(low, w.span.Low)
		}
	}
	return rounded(damages.Span{Value: s.Value, Low: min(low, s.Low), High: max(s.High, min(high, sum))})
}

// typedApart returns what a draft's number and the sent one say together, if each changed the same earlier number
// without knowing of the other.
func typedApart(before, draft, sent damages.Span) damages.Span {
	c := &mergedCell{bounded: true, topic: topicDead}
	first := &revision{}
	c.add(write{revision: first, author: byHand}, mark{span: &before})
	for _, s := range []damages.Span{draft, sent} {
		c.add(write{revision: &revision{}, author: byHand, replaces: map[*revision]bool{first: true}}, mark{span: &s})
	}
	return c.span()
}

// ranges returns the cells that aren't settled.
func (m *merged) ranges() ranges {
	all := ranges{}
	for _, c := range m.cells {
		if s := c.span(); s.IsRange() {
			all[c.ref] = s
		}
	}
	return all
}
