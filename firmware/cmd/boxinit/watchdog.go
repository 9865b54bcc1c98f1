//go:build linux

package main

import (
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// watchdogSeconds is the hardware watchdog's timeout: the board resets the machine if it isn't fed for this long.
const watchdogSeconds = 30

// started is the base for monotonic time, which setting the clock doesn't affect.
var started = time.Now()

// watchdog has the board reset the machine when the kernel or this program hangs, or when a sign of
// life that was expected doesn't come.
type watchdog struct {
	due  atomic.Int64 // since started; 0: nothing is expected
	name string
}

// expect arms the watchdog: the machine is reset unless expect or rest is called again within the given time.
func (w *watchdog) expect(within time.Duration) { w.due.Store(int64(time.Since(started) + within)) }

func (w *watchdog) rest() { w.due.Store(0) }

func (w *watchdog) start(starved func()) error {
	if _, err := os.Stat("/dev/watchdog0"); err != nil {
		if err := tool("", "modprobe", "softdog"); err != nil {
			return err
		}
	}
	dog, err := unix.Open("/dev/watchdog0", unix.O_WRONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("open the watchdog: %w", err)
	}
	w.name = sysfs("/sys/class/watchdog/watchdog0/identity")
	_ = unix.IoctlSetPointerInt(dog, unix.WDIOC_SETTIMEOUT, watchdogSeconds) // some have a time of their own
	seconds, err := unix.IoctlGetInt(dog, unix.WDIOC_GETTIMEOUT)
	if err != nil || seconds < 1 {
		seconds = 3
	}
	go w.feed(starved, dog, time.Duration(seconds)*time.Second/3)
	return nil
}

func (w *watchdog) feed(starved func(), dog int, every time.Duration) {
	for due := w.due.Load(); due == 0 || time.Since(started) < time.Duration(due); due = w.due.Load() {
		_ = unix.IoctlWatchdogKeepalive(dog) // if this fails, the board resets
		time.Sleep(every)
	}
	go starved() // it may hang too
	time.Sleep(4 * watchdogSeconds * time.Second)
	_ = unix.Reboot(unix.LINUX_REBOOT_CMD_RESTART) // some boards' firmware disarms the watchdog
}
