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
		sort.Sort(&sorter[T]{items, compare})
	}
}

// Stable sorts items in ascending order, and keeps equal items in their original order.
func Stable[T any](items []T, compare func(a, b T) int) {
	if len(items) > 1 {
		sort.Stable(&sorter[T]{items, compare})
	}
}

// Sorted collects a sequence into a new slice, in ascending order.
func Sorted[T any](sequence iter.Seq[T], compare func(a, b T) int) []T {
	items := slices.Collect(sequence)
	Sort(items, compare)
	return items
}

type sorter[T any] struct {
	items   []T
	compare func(a, b T) int
}

func (s *sorter[T]) Len() int           { return len(s.items) }
func (s *sorter[T]) Less(i, j int) bool { return s.compare(s.items[i], s.items[j]) < 0 }
func (s *sorter[T]) Swap(i, j int)      { s.items[i], s.items[j] = s.items[j], s.items[i] }
