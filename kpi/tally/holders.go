package tally

import "iter"

// Holding is a time during which a record had another officer than the one in its keys. It begins where the one
// before it ends.
type Holding struct {
	Officer string // empty if nobody had the record
	UntilMS int64
}

// KeysAt returns the keys under which a measure counts the row in a range. A stock counts for whoever held the record
// at the range's end, and a flow for whoever held it at the end of the month in which it happened.
func (r *Row) KeysAt(m *Measure, in Range, c Clock) [len(Dimensions)]string {
	keys, asOf := r.KeysIn(m), c.AsOf(in)
	for officer, part := range r.byOfficer(m, m.span(r), c) {
		if keys[officerDimension] = officer; asOf < part.until {
			break
		}
	}
	return keys
}

// byOfficer yields the parts of a span in order, each with the officer for whom it counts.
func (r *Row) byOfficer(m *Measure, s span, c Clock) iter.Seq2[string, span] {
	return func(yield func(string, span) bool) {
		earlier := r.Earlier
		if m.ByDeadline && m.Stock && r.Answering != nil {
			earlier = r.Answering
		} else if m.ByDeadline && r.DelayedBy != "" {
			earlier = nil
		}
		for _, h := range earlier {
			switch {
			case h.UntilMS <= s.beginMS() || !m.Stock && h.UntilMS <= c.end(c.day(s.beginMS()).Month().To):
			case !m.Stock || h.UntilMS >= s.until:
				yield(h.Officer, s)
				return
			default:
				part := s
				part.until, s.date, s.from = h.UntilMS, h.UntilMS, h.UntilMS
				if !yield(h.Officer, part) {
					return
				}
			}
		}
		yield(r.KeysIn(m)[officerDimension], s)
	}
}

// addByOfficer adds a span to the sums of the officers for whom it counts.
func (t *Table) addByOfficer(b *book, r *Row, m *Measure, s span, sign int64) {
	if !t.split || s.amount == 0 {
		return
	}
	for officer, part := range r.byOfficer(m, s, t.clock) {
		if officer != "" {
			t.addSteps(&b.group(officerDimension, officer)[m.Index], part, sign)
		}
	}
}
