package store

import (
	"errors"

	"github.com/vungxa/vungxa/node"
)

// This file recognises the errors of a store that takes no writes for now, as on a full disk.
// A node keeps showing records in that state, so much of its own bookkeeping may fail without being a fault.

// IsReadOnly reports whether a write failed only because the store or its disk takes nothing now.
func IsReadOnly(err error) bool {
	if DiskFull(err) {
		return true
	}
	for cause := (*node.Error)(nil); errors.As(err, &cause); err = cause.Err {
		if cause.Code == node.ReadOnly {
			return true
		}
	}
	return false
}

// IgnoreReadOnly returns nil for such an error, and any other error unchanged.
func IgnoreReadOnly(err error) error {
	if IsReadOnly(err) {
		return nil
	}
	return err
}
