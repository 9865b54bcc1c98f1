package clock

import (
	"time"

	"golang.org/x/sys/windows"
)

// Uptime returns how long ago the operating system started, including sleep and hibernation.
func Uptime() time.Duration { return windows.DurationSinceBoot() }
