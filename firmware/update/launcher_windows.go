package update

import (
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

// mine is true: the directory lies in the officer's own profile.
func mine(string) bool { return true }

// unseen keeps a program from opening a console.
func unseen(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW}
}
