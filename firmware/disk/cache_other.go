//go:build !linux

package disk

import "os"

func uncache(*os.File) error { return nil }
