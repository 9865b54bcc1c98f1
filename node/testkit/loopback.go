package testkit

import (
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
)

var loopbacks atomic.Int32

// Loopback returns a loopback address that differs from the last 3,999, and from those of other test processes. An
// office's machine stores the first free port from 8790 up. On an address of its own, no other test takes that port
// while the machine is down. Not every system has more than one such address, so only Linux gets them.
func Loopback() string {
	if runtime.GOOS != "linux" {
		return "127.0.0.1"
	}
	pid, n := os.Getpid(), int(loopbacks.Add(1))
	return fmt.Sprintf("127.%d.%d.%d", 1+pid/16%250, pid%16*16+n/250%16, 1+n%250)
}
