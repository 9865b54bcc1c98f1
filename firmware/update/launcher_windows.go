package update

import (
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

// mine reports whether a directory belongs to this user. On Windows it always does: it is in the officer's own profile.
func mine(string) bool { return true }

// unseen keeps a program from opening a console.
func unseen(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW}
}
