package clock

import "time"

const vietnamOffset = 7 * time.Hour

// zoneShift returns how far the hour that a machine displays is ahead of Vietnam's. Whoever sets such a clock by hand
// makes it wrong by that much. UTC counts as no zone: it is what a machine has when nobody reads the hour from it.
func zoneShift(system time.Time) time.Duration {
	name, seconds := system.Zone()
	if name == "UTC" {
		return 0
	}
	return time.Duration(seconds)*time.Second - vietnamOffset
}

// UnconfirmedZone returns how far the system's time zone is ahead of Vietnam's, until a person has once given the time
// under a foreign zone. That is a reason to ask her, but no doubt: a time service keeps a clock right in any zone.
func (c *Clock) UnconfirmedZone() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cfg.Uptime == nil || c.isServer || c.state.ZoneAnswered {
		return 0
	}
	return zoneShift(c.cfg.System())
}
