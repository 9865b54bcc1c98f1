package tally

import "iter"

// Split yields a measure's values in some ascending ranges, for each wanted key that a dimension has in a scope.
// Records without a key are under "", and with a negative dimension all are. It reuses the slice of values.
func (t *Table) Split(
	m *Measure, in []Range, scope string, dimension int, wanted func(key string) bool,
) iter.Seq2[string, []int64] {
	return func(yield func(string, []int64) bool) {
		b := t.books[bookKey{scope, m.Register.ID}]
		if b == nil {
			return
		}
		var groups map[string][]series
		if dimension >= 0 {
			groups = b.By[dimension]
		}
		rest, values, needsRest := make([]int64, len(in)), make([]int64, len(in)), wanted("")
		m.sumEach(rest, b.Total[m.Index], in)
		for key, group := range groups {
			isWanted := wanted(key)
			if !isWanted && !needsRest {
				continue
			}
			m.sumEach(values, group[m.Index], in)
			for i, n := range values {
				rest[i] -= n
			}
			if isWanted && !yield(key, values) {
				return
			}
		}
		if needsRest {
			yield("", rest)
		}
	}
}

// sumEach sets values to those of a series in some ascending ranges. Most series of a split have few steps, so it
// searches only for the first, and walks from there.
func (m *Measure) sumEach(values []int64, s series, in []Range) {
	if clear(values); len(s) == 0 || len(in) == 0 {
		return
	}
	s = s[s.find(int32(m.read(in[0]).From)):]
	for i, r := range in {
		for len(s) > 0 && Day(keyOf(s[0])) < m.read(r).From {
			s = s[1:]
		}
		n := 0
		for ; n < len(s) && Day(keyOf(s[n])) <= r.To; n++ {
			values[i] += sumOf(s[n])
		}
		if m.Stock && i+1 < len(in) { // It is the sum of all steps so far.
			values[i+1], s = values[i], s[n:]
		}
	}
}
