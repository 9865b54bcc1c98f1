//go:build unix

package update

import (
	"os"
	"os/exec"
	"syscall"
)

// mine reports whether a directory belongs to this process's user.
func mine(dir string) bool {
	info, err := os.Stat(dir)
	if err != nil {
		return false
	}
	s, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(s.Uid) == os.Geteuid()
}

func unseen(*exec.Cmd) {}
