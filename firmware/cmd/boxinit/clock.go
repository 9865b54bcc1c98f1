//go:build linux

package main

import (
	"errors"
	"net"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/internal/boxclock"
)

const clockSocket = "/run/clock"

// serveClock lets the node's user set the clock, so that the node needs neither a capability nor the clock's device.
// The node decides when a step is allowed.
func (b *box) serveClock() error {
	l, err := net.Listen("unix", clockSocket)
	if err != nil {
		return err
	}
	if err := errors.Join(os.Chmod(clockSocket, 0o600), chown(clockSocket, officer, officer)); err != nil {
		return errors.Join(err, l.Close())
	}
	go func() { b.fail(boxclock.Serve(l, b.setSystemClock)) }()
	return nil
}

// setSystemClock also sets the hardware clock. A failure of that is only shown, since the system's time has moved.
func (b *box) setSystemClock(t time.Time) error {
	b.settingClock.Lock()
	defer b.settingClock.Unlock()
	at := unix.NsecToTimeval(t.UnixNano())
	if err := unix.Settimeofday(&at); err != nil {
		return err
	}
	b.fail(tool("", "hwclock", "-u", "-w"))
	b.say("Đồng hồ đã được đặt là %s.", "The clock has been set to %s.", t.In(vietnam).Format(clockLayout))
	return nil
}

// setClock is the menu's choice. An office's node takes the time first, as a person's answer, so that the audit log
// has it and the page doesn't ask again. The node ignores a difference of a few minutes, which is then set here.
func (b *box) setClock() {
	typed := b.ask("Ngày giờ Việt Nam, ví dụ 25/12/2026 14:30:", "Date and time in Vietnam, such as 25/12/2026 14:30:")
	now, err := time.ParseInLocation("2/1/2006 15:04", typed, vietnam)
	if err != nil {
		b.say("Không đọc được ngày giờ đó.", "That is no date and time.")
		return
	}
	if hasOffice() && !b.result(&struct{}{}, b.admission(), keyed("clock", "--set="+typed)...) {
		return
	}
	if time.Since(now).Abs() > 30*time.Second {
		b.fail(b.setSystemClock(now))
	}
}
