package reports

import (
	"slices"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// A typed number names nobody, so the people that were typed as missing may be among the dead who are listed later.
// This file keeps the missing a range from then on, until an officer types them again or chooses the list's number.

// The cells of the built-in form, which never changes.
const deadCell, missingCell = "D8", "D9"

func inputAt(inputs []*form.Input, cell string) *form.Input {
	return inputs[slices.IndexFunc(inputs, func(in *form.Input) bool { return in.Cell() == cell })]
}

// doubt is an answer's word that some of the typed missing may be dead. It is no write, so it can neither raise the
// number nor contradict an officer who has settled it meanwhile.
type doubt struct {
	*revision
	people float64
}

// addDoubt replaces the doubts that its answer saw, or that come from the same entries.
func (c *mergedCell) addDoubt(v *revision, m mark) {
	c.doubts = filter(c.doubts, func(old doubt) bool { return !v.saw[old.revision] && old.basis != v.basis })
	d := doubt{revision: v}
	if m.span != nil {
		d.people = max(0, c.spanSeenBy(v).Low-m.span.Low)
	}
	c.doubts = append(c.doubts, d)
}

// spanSeenBy returns what the cell's writes said to an answer's author once she had sent it.
func (c *mergedCell) spanSeenBy(v *revision) damages.Span {
	return c.spanOf(filter(c.writes, func(w write) bool { return w.revision == v || v.saw[w.revision] }))
}

// doubted returns how many of the missing may be dead. Machines that were apart may have listed different people.
func (c *mergedCell) doubted() (people float64) {
	for _, d := range c.doubts {
		if slices.ContainsFunc(c.live(), func(w write) bool { return w.isTyped() && d.saw[w.revision] }) {
			people += d.people
		}
	}
	return people
}

// rise returns by how many the list has raised the dead, from a number before.
func (l listCount) rise(dead *mergedCell, before damages.Span) float64 {
	if l.totals[deadCell].High <= before.Value && !slices.ContainsFunc(dead.live(), write.isCount) {
		return 0
	}
	now := dead.span()
	return max(0, now.Value-before.Value, now.High-before.High)
}

// lowered returns the range of the typed missing after a rise in deaths. It doesn't begin below the list's number.
func (l listCount) lowered(typed damages.Span, rise float64) damages.Span {
	typed.Low = min(typed.Low, max(typed.Low-rise, l.totals[missingCell].Low))
	return typed
}

// doubtMissing returns the mark that brings the range of the sent missing up to date, or none.
func (l listCount) doubtMissing(missing, dead *mergedCell) mark {
	m, rise := mark{kind: markDoubted}, 0.0
	for _, typed := range filter(missing.live(), write.isTyped) {
		before := dead.spanSeenBy(typed.revision)
		for _, w := range filter(dead.writes, write.isTyped) {
			if w.saw[typed.revision] && w.isNumber && w.listed <= before.Value {
				before = w.span // An officer has changed the dead, and not the list.
			}
		}
		rise, m.listed = max(rise, l.rise(dead, before)), max(m.listed, typed.listed)
	}
	if m.span = new(l.lowered(missing.spanOf(missing.writes), rise)); *m.span == missing.span() {
		return mark{}
	}
	return m
}

// noteDead keeps, beside the missing in a draft, the dead that the officer knew of. typed is what she has just typed.
func (w *filling) noteDead(typed form.Values) {
	dead, missing := inputAt(w.inputs, deadCell).Ref, inputAt(w.inputs, missingCell).Ref
	saw := w.saw[missing]
	if _, ok := typed[missing]; ok {
		saw.Dead = new(w.pending[dead].span())
	} else if saw.Dead == nil || w.list.totals[deadCell].High > saw.Dead.Value {
		return
	}
	if n, isNumber := spanIn(w.typed[dead]); isNumber {
		saw.Dead = &n
	}
	w.saw[missing] = saw
}

// markMissing revises the mark of the missing in a draft whose other numbers are marked.
func (w *filling) markMissing(next *revision) {
	in, dead := inputAt(w.inputs, missingCell), w.pending[inputAt(w.inputs, deadCell).Ref]
	c, m, saw := w.sent.cellAt(in), w.marks[in.Ref], w.saw[in.Ref]
	if m.kind == "" && (!w.sent.isAheadOf(w.list) || w.marks[dead.ref].isCount()) {
		m = w.list.doubtMissing(c, dead)
	}
	if _, isTyped := spanIn(w.typed[in.Ref]); isTyped && saw.Dead != nil && m.kind != "" {
		typed := w.pending[in.Ref].span()
		if m.kind == markDoubted { // She has confirmed the number that was sent.
			m = mark{kind: markTyped, listed: saw.Listed}
		}
		if open := w.list.lowered(typed, w.list.rise(dead, *saw.Dead)); open != typed {
			m.span = &open
		}
	}
	if m != w.marks[in.Ref] {
		w.marks[in.Ref], w.pending[in.Ref] = m, c.after(next, in, w.values[in.Ref], m)
	}
}
