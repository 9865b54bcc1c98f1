package datadir

import "github.com/vungxa/vungxa/node/base/system/volumes"

// SameDisk reports whether two existing paths lie on one file system or share a physical disk.
func SameDisk(a, b string) bool { return volumes.SameDisk(a, b) }
