package tally

import (
	"slices"
	"strings"
)

// A change is written as varints and texts: the scope and the register, and then each span that goes or comes, with
// its measure. The list of spans ends in a zero.

// kindMark parts a register's ID from the record's kind, in one text, so that changes without a kind stay readable.
const kindMark = "\x00"

// AppendChange appends to b an encoding of how one record's change affects the sums, for [Table.Replay] on a table that
// keeps sums at most by kind. It has only the kind, times and amounts, and nothing that names a record or a person.
func AppendChange(b []byte, before, after *Row) []byte {
	w := writer{out: b}
	for _, part := range before.parts() {
		w.move(part, part, nil)
	}
	for _, part := range after.parts() {
		w.move(part, nil, part)
	}
	if before != nil && after != nil && before.Register == after.Register && before.Scope == after.Scope &&
		before.Keys[kindDimension] == after.Keys[kindDimension] {
		w.move(after, before, after)
		return w.out
	}
	if before != nil {
		w.move(before, before, nil)
	}
	if after != nil {
		w.move(after, nil, after)
	}
	return w.out
}

func (w *writer) move(of, before, after *Row) {
	w.text(of.Scope)
	w.text(of.Register.ID + kindMark + of.Keys[kindDimension])
	var date int64 // Most spans of a record have the same.
	write := func(measure int64, s span) {
		if s.amount == 0 {
			return
		}
		lasts := s.until - s.beginMS()
		if s.until == never {
			lasts = 0
		}
		w.numbers(measure, s.date-date, s.from-s.date, lasts, s.amount)
		date = s.date
	}
	for i, m := range of.Register.Measures {
		if was, is := m.span(before), m.span(after); was != is {
			write(-int64(i+1), was)
			write(int64(i+1), is)
		}
	}
	w.numbers(0)
}

// Replay applies changes that [AppendChange] encoded with the same registers. After an error the table is unusable.
func (t *Table) Replay(changes []byte, registers []*Register) error {
	r := reader{rest: changes, into: t}
	for len(r.rest) > 0 && !r.bad {
		scope := r.text()
		id, kind, _ := strings.Cut(r.text(), kindMark)
		i := slices.IndexFunc(registers, func(r *Register) bool { return r.ID == id })
		if i < 0 || t.split {
			return errState
		}
		b, measures := t.book(&Row{Scope: scope, Register: registers[i]}), registers[i].Measures
		groups := t.appendGroups(nil, b, [len(Dimensions)]string{kindDimension: kind})
		var s span
		for measure := r.number(); measure != 0 && !r.bad; measure = r.number() {
			sign := int64(1)
			if measure < 0 {
				sign, measure = -1, -measure
			}
			if measure < 1 || measure > int64(len(measures)) {
				return errState
			}
			s.date += r.number()
			s.from, s.until = s.date+r.number(), never
			if lasts := r.number(); lasts != 0 {
				s.until = s.beginMS() + lasts
			}
			s.amount = r.number()
			t.add(b, groups, measures[measure-1], s, sign)
		}
	}
	if r.bad {
		return errState
	}
	return nil
}
