package clock

import "time"

// HasExpired reports whether a credential that was made at one time and lasts until another has ended, by now or before
// the time was last set back.
//
// Once the time has caught up with made again, the credential looks like a new one. So its owner should ask whenever
// the clock has changed, and store the answer.
func (c *Clock) HasExpired(made, until time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.read()
	if now.After(until) {
		return true
	}
	for i := len(c.state.Periods) - 1; i > 0; i-- {
		from, to := c.state.Periods[i-1].Until, c.state.Periods[i].From
		if from.Sub(to) <= Tolerance {
			continue
		}
		if now.Sub(to) > time.Minute {
			now = now.Add(peerTolerance) // It may just have been made on a machine that is a little ahead.
		}
		return from.After(until) && (made.Before(to.Truncate(time.Millisecond)) || made.After(now))
	}
	return false
}
