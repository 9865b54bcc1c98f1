package wire

import "slices"

// table is a segment's lookup table of repeated values, such as officers or logs, which entries then name by index.
type table[T comparable] struct {
	rows []T
	at   map[T]int
}

func (t *table[T]) add(v T) {
	if _, ok := t.at[v]; ok {
		return
	}
	if t.at == nil {
		t.at = map[T]int{}
	}
	t.at[v] = len(t.rows)
	t.rows = append(t.rows, v)
}

// sort orders the rows and renumbers them. It is used only for writing.
func (t *table[T]) sort(compare func(a, b T) int) {
	slices.SortFunc(t.rows, compare)
	for i, v := range t.rows {
		t.at[v] = i
	}
}

// place writes or reads the value *v in column c as its index in lookup table t, and returns the index.
func place[T comparable](w *walk, c class, t *table[T], v *T) int {
	n := uint64(0)
	if !w.reading {
		n = uint64(t.at[*v])
	}
	if w.num(c, &n); n >= uint64(len(t.rows)) {
		w.fail("a place beyond its table:", n)
		return 0
	}
	*v = t.rows[n]
	return int(n)
}
