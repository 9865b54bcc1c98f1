package tally

// Steps returns by how much a measure changes on each day, over some scopes together. They are
// all that Sum needs, for any range.
func (t *Table) Steps(m *Measure, scopes []string) map[Day]int64 {
	// Ten years of 168 communes are half a million steps, so they are added up in arrays instead of a map.
	const blockDays = 512
	blocks := map[int32]*[blockDays]int64{}
	var block *[blockDays]int64
	var current int32
	for _, scope := range scopes {
		b := t.books[bookKey{scope, m.Register.ID}]
		if b == nil {
			continue
		}
		for _, e := range b.Total[m.Index] {
			day := keyOf(e)
			if block == nil || day/blockDays != current {
				if current = day / blockDays; blocks[current] == nil {
					blocks[current] = new([blockDays]int64)
				}
				block = blocks[current]
			}
			block[day%blockDays] += sumOf(e)
		}
	}
	steps := map[Day]int64{}
	for number, block := range blocks {
		for i, n := range block {
			if n != 0 {
				steps[Day(number*blockDays)+Day(i)] = n
			}
		}
	}
	return steps
}

// HasSteps reports whether a measure changes on any day of a range, in any of some scopes.
func (t *Table) HasSteps(m *Measure, r Range, scopes []string) bool {
	for _, scope := range scopes {
		if b := t.books[bookKey{scope, m.Register.ID}]; b != nil && len(b.Total[m.Index].within(r)) > 0 {
			return true
		}
	}
	return false
}

// AddStep adds n to a measure on a day. It imports a step from another table, whose records aren't available here.
func (t *Table) AddStep(m *Measure, scope string, day Day, n int64) {
	t.book(&Row{Register: m.Register, Scope: scope}).Total[m.Index].add(int32(day), n)
}
