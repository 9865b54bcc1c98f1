//go:build !linux

package store

import "os"

// preallocate extends a file to size and allocates its blocks.
func preallocate(f *os.File, size int64) error { return writeZeros(f, size) }

const sparseFiles = false

// back would allocate a sparse file's blocks. It does nothing here, because files aren't sparse on this platform.
func back(*os.File, int64) error { return nil }

// syncData makes a file's content durable.
func syncData(f *os.File) error { return f.Sync() }
