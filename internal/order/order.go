// Package order sorts slices with one shared copy of the sorting code.
//
// The compiler copies slices.SortFunc and its relatives for every element type, at about 17 KB a copy. Over the whole
// program that comes to megabytes, which every update then carries over a slow link. The functions here give the same
// results, and are a little slower. Use slices.SortFunc only where a profile shows that it matters.
package order

import (
	"iter"
	"slices"
	"sort"
)

// Sort sorts items in ascending order, as slices.SortFunc does.
func Sort[T any](items []T, compare func(a, b T) int) {
	if len(items) > 1 {
		sort.Sort(sorterOf(items, compare))
	}
}

// Stable sorts items in ascending order, and keeps equal items in their original order.
func Stable[T any](items []T, compare func(a, b T) int) {
	if len(items) > 1 {
		sort.Stable(sorterOf(items, compare))
	}
}

// Sorted collects a sequence into a new slice, in ascending order.
func Sorted[T any](sequence iter.Seq[T], compare func(a, b T) int) []T {
	items := slices.Collect(sequence)
	Sort(items, compare)
	return items
}

// sorter isn't generic, because a generic type would have methods and a type descriptor for every element type.
type sorter struct {
	length int
	less   func(i, j int) bool
	swap   func(i, j int)
}

func sorterOf[T any](items []T, compare func(a, b T) int) *sorter {
	return &sorter{
		length: len(items),
		less:   func(i, j int) bool { return compare(items[i], items[j]) < 0 },
		swap:   func(i, j int) { items[i], items[j] = items[j], items[i] },
	}
}

func (s *sorter) Len() int           { return s.length }
func (s *sorter) Less(i, j int) bool { return s.less(i, j) }
func (s *sorter) Swap(i, j int)      { s.swap(i, j) }
