//go:build unix

package protection

import (
	"io/fs"
	"syscall"
)

// isUnlinked reports whether an open file has no name any more, not even in someone's copy by hard links.
func isUnlinked(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && stat.Nlink == 0
}
