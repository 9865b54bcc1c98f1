package crdt

import "time"

// Stamp is a hybrid logical clock reading: 48 bits of milliseconds since the
// Unix epoch, then a 16-bit counter.
type Stamp uint64

// MaxAhead bounds how far other devices' stamps can push a clock past its own best time, so that one device whose clock
// says 2099 can't drag the others along.
const MaxAhead = 5 * time.Minute

// maxMillis is the largest time a Stamp can hold (the year 10889).
const maxMillis = 1<<48 - 1

// StampAt returns the first stamp of a millisecond. Times outside the range of a Stamp are clamped.
func StampAt(ms int64) Stamp {
	return Stamp(min(max(ms, 0), maxMillis)) << 16
}

// Millis returns the stamp's time in milliseconds since the Unix epoch.
func (s Stamp) Millis() int64 { return int64(s >> 16) }

// Clock is a hybrid logical clock. The zero Clock is ready to use. Both fields must be kept across restarts.
type Clock struct {
	Last Stamp // the newest stamp issued or absorbed
	Own  int64 // the device's best own time: its newest reading, in milliseconds
}

// Next returns a stamp that is later than all earlier ones, and not before nowMillis. A wall clock that is set back or
// stands still only costs accuracy.
func (c *Clock) Next(nowMillis int64) Stamp {
	c.Own = max(c.Own, nowMillis)
	if now := StampAt(nowMillis); now > c.Last {
		c.Last = now
	} else if c.Last < 1<<64-1 {
		c.Last++
	}
	return c.Last
}

// Absorb advances the clock to another device's stamp, so that later stamps follow it. It never goes more than MaxAhead
// past the device's own best time, however many stamps arrive and however wrong they are.
func (c *Clock) Absorb(foreign Stamp, nowMillis int64) {
	c.Own = max(c.Own, nowMillis)
	bound := StampAt(min(c.Own, maxMillis) + MaxAhead.Milliseconds())
	c.Last = max(c.Last, min(foreign, bound))
}

// Trust advances the clock to a time that has certainly passed, such as the newest witness time or the program's build
// date. Later stamps follow it.
func (c *Clock) Trust(millis int64) {
	c.Own = max(c.Own, millis)
	c.Last = max(c.Last, StampAt(millis))
}
