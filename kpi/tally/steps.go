package tally

// Steps returns by how much a measure changes on each day, over some scopes together. They are
// all that Sum needs, for any range.
func (t *Table) Steps(m *Measure, scopes []string) map[Day]int64 {
	steps := map[Day]int64{}
	for _, scope := range scopes {
		if b := t.books[bookKey{scope, m.Register.ID}]; b != nil {
			for _, e := range b.Total[m.Index] {
				steps[Day(keyOf(e))] += sumOf(e)
			}
		}
	}
	return steps
}

// AddStep takes in a step of another table, whose records aren't here.
func (t *Table) AddStep(m *Measure, scope string, day Day, n int64) {
	t.book(&Row{Register: m.Register, Scope: scope}).Total[m.Index].add(int32(day), n)
}
