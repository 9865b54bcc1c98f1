package crdt

// EachCell calls f with every cell of the record, those of sets too, in no particular order.
func (r *Record) EachCell(f func(Cell)) {
	for _, c := range r.Cells {
		f(c)
	}
	for _, set := range r.Sets {
		for _, c := range set {
			f(c)
		}
	}
}

// EachWrite calls f with every write of the record that isn't superseded, including hidden ones, in no particular
// order. elem is empty outside sets.
func (r *Record) EachWrite(f func(field uint32, elem string, w Write)) {
	for field, c := range r.Cells {
		for _, w := range c.Writes {
			f(field, "", w)
		}
	}
	for field, set := range r.Sets {
		for elem, c := range set {
			for _, w := range c.Writes {
				f(field, elem, w)
			}
		}
	}
}
