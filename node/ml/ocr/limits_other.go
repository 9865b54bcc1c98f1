//go:build !linux && !windows

package ocr

import "os/exec"

// startLimited starts a child, whose only limit here is its time.
func startLimited(cmd *exec.Cmd) (release func(), err error) { return func() {}, cmd.Start() }
