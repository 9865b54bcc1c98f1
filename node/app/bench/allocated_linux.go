package bench

import (
	"os"
	"syscall"
)

// allocated returns the bytes that a file occupies on disk, excluding holes.
func allocated(info os.FileInfo) float64 {
	if s, ok := info.Sys().(*syscall.Stat_t); ok {
		return float64(s.Blocks) * 512
	}
	return float64(info.Size())
}
