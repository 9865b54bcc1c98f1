//go:build !linux

package store

import "os"

// preallocate extends a file to size and allocates its blocks.
func preallocate(f *os.File, size int64) error { return writeZeros(f, size) }

const sparseFiles = false

// back does nothing: where a file isn't sparse, its blocks are there already.
func back(*os.File, int64) error { return nil }
