package reports

import (
	"slices"

	"github.com/vungxa/vungxa/node/office/reports/form"
)

// This file works out what a disaster's numbers will be once a draft is sent, by the rules that every reader applies.

// cellAt returns the merged cell of an input, or an empty one.
func (m *merged) cellAt(in *form.Input) *mergedCell {
	if c := m.byRef[in.Ref]; c != nil {
		return c
	}
	return newCell(cellKey{ref: in.Ref}, in, true)
}

// next returns an answer that has seen all that were sent, and has no values yet.
func (m *merged) next(l listCount) *revision {
	v := &revision{
		answer: answer{covers: "draft", basis: l.basis}, list: l.version, saw: map[*revision]bool{}, parents: m.heads,
		cells: map[cellKey]*form.Input{}, values: form.Values{}, changed: form.Values{},
	}
	for _, earlier := range m.history {
		v.saw[earlier] = true
	}
	return v
}

// after returns the cell as it is once the next answer has given it a value.
func (c *mergedCell) after(next *revision, in *form.Input, value string, m mark) *mergedCell {
	next.cells[c.key], next.values[in.Ref], next.changed[in.Ref] = in, value, m.encode(value)
	result := *c
	result.writes = slices.Clone(c.writes)
	result.apply(next)
	return &result
}

// markNumbers decides how the draft changes each number of a disaster, and which ranges that leaves.
func (w *filling) markNumbers() {
	next := w.sent.next(w.list)
	w.marks, w.pending = map[form.Ref]mark{}, map[form.Ref]*mergedCell{}
	for _, in := range filter(w.inputs, func(in *form.Input) bool { return in.Kind == form.Number }) {
		c, shown := w.sent.cellAt(in), w.cells[in.Ref]
		_, isTyped := w.typed[in.Ref]
		m := w.list.follow(c, w.taken[in.Ref] == c.typedDigest())
		if isTyped {
			m = w.typedMark(c, shown.Value)
		}
		result := c.after(next, in, shown.Value, m)
		w.marks[in.Ref], w.pending[in.Ref] = m, result
		if m.span != nil {
			w.values[in.Ref] = result.value(result.live(), "")
		}
		if !isTyped && slices.ContainsFunc(result.live(), write.isCount) {
			shown.Value, shown.Origin = w.values[in.Ref], fromRegister
		}
	}
	if w.list.basis != "" {
		w.markMissing(next)
	}
}

// typedMark returns the mark of a number in the draft. Typing settles only the range that the officer had before her.
func (w *filling) typedMark(c *mergedCell, text string) mark {
	saw, entered := w.saw[c.ref]
	if !entered { // It was copied along with its row, or typed with an earlier release.
		saw.Sent, _ = spanIn(w.typedOver[c.ref])
	}
	m, sent := mark{kind: markTyped, listed: saw.Listed}, c.spanOf(c.writes)
	n, isNumber := spanIn(text)
	unchanged := text == w.sent.values[c.ref]
	switch {
	case !entered && unchanged && text == w.typedOver[c.ref]:
		return mark{}
	case c.topic.isCasualty() && isNumber && saw.Sent != sent:
		m.span = new(typedApart(saw.Sent, n, sent))
	case unchanged && !c.disputed() && w.list.follow(c, false).kind == "":
		return mark{}
	}
	return m
}

func (w *filling) ranges() ranges {
	all := ranges{}
	for ref, c := range w.pending {
		if s := c.span(); s.IsRange() {
			all[ref] = s
		}
	}
	return all
}

// listDiffers reports whether taking the list's numbers would change what the page shows.
func (w *filling) listDiffers() bool {
	next := w.sent.next(w.list)
	return slices.ContainsFunc(filter(w.inputs, w.mayTake), func(in *form.Input) bool {
		c := w.sent.cellAt(in)
		shown := c
		if w.editing {
			shown = w.pending[in.Ref]
		}
		return c.after(next, in, w.sent.values[in.Ref], w.list.follow(c, true)).span() != shown.span()
	})
}

// hasUnreported reports whether the list has dead or missing people that no answer has told of.
func (l listCount) hasUnreported(sent *merged) bool {
	return slices.ContainsFunc(sent.form.Inputs(nil), func(in *form.Input) bool {
		c := sent.cellAt(in)
		count, _ := l.of(c)
		return c.topic.isUrgent() && count.High > c.span().High
	})
}
