//go:build unix

package home

import "syscall"

// SameDisk says whether two paths, which are there, lie on one file system.
func SameDisk(a, b string) bool {
	var x, y syscall.Stat_t
	return syscall.Stat(a, &x) == nil && syscall.Stat(b, &y) == nil && x.Dev == y.Dev
}
