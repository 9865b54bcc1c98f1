//go:build !windows

package store

import "os"

func openShared(name string) (*os.File, error) { return os.Open(name) }
