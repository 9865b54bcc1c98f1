//go:build unix

package clock

import (
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

// linuxBootTime is CLOCK_BOOTTIME, which package unix declares only on some systems.
const linuxBootTime = 7

// Uptime returns how long ago the operating system started, including sleep.
func Uptime() time.Duration {
	id := int32(unix.CLOCK_MONOTONIC) // On macOS this one counts sleep.
	if runtime.GOOS == "linux" {
		id = linuxBootTime
	}
	var t unix.Timespec
	if err := unix.ClockGettime(id, &t); err != nil {
		panic(err) // Every kernel that runs Go has this clock.
	}
	return time.Duration(t.Nano())
}
