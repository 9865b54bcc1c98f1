//go:build !linux

package bench

import (
	"context"
	"errors"
)

// Sync always fails on this platform, because the sync benchmark needs Linux network namespaces.
func Sync(context.Context, SyncOptions, Report) error {
	return errors.New("this measurement needs Linux, with root and network namespaces")
}
