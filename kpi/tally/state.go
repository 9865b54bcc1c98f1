package tally

import (
	"encoding/binary"
	"errors"
	"slices"
)

// writer encodes a Table as varints and texts: the clock, then each book with its groups. A series is its entries, each
// key as the distance from the one before, and then its waiting steps. A step's moment is negative if it counts for the
// day before.
type writer struct {
	out     []byte
	waiting map[*series][]int64 // moments and amounts, in turn
}

func (w *writer) numbers(all ...int64) {
	for _, n := range all {
		w.out = binary.AppendVarint(w.out, n)
	}
}

func (w *writer) text(s string) {
	w.numbers(int64(len(s)))
	w.out = append(w.out, s...)
}

func (w *writer) group(group []series) {
	for i, s := range group {
		w.numbers(int64(len(s)))
		var last int32
		for _, e := range s {
			w.numbers(int64(keyOf(e)-last), sumOf(e))
			last = keyOf(e)
		}
		steps := w.waiting[&group[i]]
		w.numbers(int64(len(steps) / 2))
		w.numbers(steps...)
	}
}

// State encodes the table's clock, sums and future steps as a snapshot that Resume can load.
func (t *Table) State() []byte {
	w := writer{waiting: map[*series][]int64{}}
	for day, steps := range t.waiting {
		for s, n := range steps {
			if day != t.clock.day(s.atMS) {
				s.atMS = -s.atMS
			}
			w.waiting[s.in] = append(w.waiting[s.in], s.atMS, n)
		}
	}
	w.numbers(t.clock.NowMS, int64(len(t.books)))
	for key, b := range t.books {
		w.text(key.scope)
		w.text(key.register)
		w.group(b.Total)
		w.group(b.Places)
		for _, groups := range b.By {
			w.numbers(int64(len(groups)))
			for key, group := range groups {
				w.text(key)
				w.group(group)
			}
		}
	}
	return w.out
}

type reader struct {
	rest []byte
	bad  bool
	into *Table
}

func (r *reader) number() int64 {
	n, size := binary.Varint(r.rest)
	r.bad = r.bad || size <= 0
	r.rest = r.rest[max(size, 0):]
	return n
}

// length reads the count of a list or text. A count above the remaining bytes marks the input as bad, and gives 0.
func (r *reader) length() int {
	n := r.number()
	if r.bad = r.bad || n < 0 || n > int64(len(r.rest)); r.bad {
		return 0
	}
	return int(n)
}

func (r *reader) text() string {
	n := r.length()
	s := string(r.rest[:n])
	r.rest = r.rest[n:]
	return s
}

func (r *reader) group(group []series) {
	for i := range group {
		group[i] = make(series, r.length())
		var key int32
		for j := range group[i] {
			key += int32(r.number())
			group[i][j] = entry(key, r.number())
		}
		for range r.length() {
			at, n := r.number(), r.number()
			day := r.into.clock.day(at)
			if at < 0 {
				at, day = -at, r.into.clock.day(-at-1)
			}
			if r.bad = r.bad || at <= r.into.clock.NowMS; !r.bad {
				r.into.step(step{at, &group[i]}, day, n)
			}
		}
	}
}

var errState = errors.New("tally: the kept state can't be read; count the records again")

// Resume loads a snapshot from [Table.State] into a new table, which must have the same registers, zone and split.
func (t *Table) Resume(state []byte, registers []*Register) error {
	r := reader{rest: state, into: t}
	t.clock.NowMS = r.number()
	for range r.length() {
		scope, id := r.text(), r.text()
		i := slices.IndexFunc(registers, func(r *Register) bool { return r.ID == id })
		if i < 0 {
			return errState
		}
		b := t.book(&Row{Scope: scope, Register: registers[i]})
		r.group(b.Total)
		r.group(b.Places)
		for d := range b.By {
			for range r.length() {
				r.group(b.group(d, r.text()))
			}
		}
	}
	if r.bad || len(r.rest) > 0 {
		return errState
	}
	return nil
}
