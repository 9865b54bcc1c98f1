package ocr

import (
	"fmt"
	"os/exec"

	"golang.org/x/sys/unix"
)

// startLimited starts a child that has bounded memory, and can write no file and no core dump.
func startLimited(cmd *exec.Cmd) (release func(), err error) {
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	for resource, most := range map[int]uint64{unix.RLIMIT_AS: maxMemory, unix.RLIMIT_CPU: uint64(maxTime.Seconds()), unix.RLIMIT_FSIZE: 0, unix.RLIMIT_CORE: 0} {
		if err := unix.Prlimit(cmd.Process.Pid, resource, &unix.Rlimit{Cur: most, Max: most}, nil); err != nil {
			return nil, fmt.Errorf("set limits: %w", err)
		}
	}
	return func() {}, nil
}
