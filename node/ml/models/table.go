package models

import (
	"iter"
	"maps"
	"slices"
	"sort"
	"strings"
)

// Uint reads a little-endian number of any width.
func Uint(s string) (n int) {
	for i := range len(s) {
		n |= int(s[i]) << (8 * i)
	}
	return n
}

// AppendUint writes a little-endian number in so many bytes.
func AppendUint(b []byte, n, width int) []byte {
	for i := range width {
		b = append(b, byte(n>>(8*i)))
	}
	return b
}

// Table is a sorted map that is searched in place. It holds the offset of each row and of
// the end, three bytes each, then the rows: a key, a zero byte, a value.
type Table string

// NewTable encodes a map whose keys have no zero byte.
func NewTable(rows map[string][]byte) Table {
	var offsets, body []byte
	first := 3 * (len(rows) + 1)
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		offsets = AppendUint(offsets, first+len(body), 3)
		body = append(append(body, key+"\x00"...), rows[key]...)
	}
	return Table(append(AppendUint(offsets, first+len(body), 3), body...))
}

func (t Table) offset(i int) int { return Uint(string(t[3*i : 3*i+3])) }

func (t Table) row(i int) string { return string(t[t.offset(i):t.offset(i+1)]) }

// Get returns a key's value, or "" if there is none.
func (t Table) Get(key string) string {
	for _, value := range t.WithPrefix(key + "\x00") {
		return value
	}
	return ""
}

// WithPrefix yields the keys that begin with a prefix, in order, and their values.
func (t Table) WithPrefix(prefix string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		n := t.offset(0)/3 - 1
		for i := sort.Search(n, func(i int) bool { return t.row(i) >= prefix }); i < n && strings.HasPrefix(t.row(i), prefix); i++ {
			if key, value, _ := strings.Cut(t.row(i), "\x00"); !yield(key, value) {
				return
			}
		}
	}
}
