package clock

import "time"

// HasExpired reports whether a credential that was made at one time and lasts until another has ended, by now or before
// the time was set back.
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
	earliest, latest := now, now // The time has stayed between these since the setback in question.
	for i := len(c.state.Periods) - 1; i > 0; i-- {
		from, to := c.state.Periods[i-1].Until, c.state.Periods[i].From
		if from.Sub(to) <= Tolerance {
			continue
		}
		if to.Before(earliest) {
			earliest = to
		}
		var slack time.Duration
		if latest.Sub(to) > time.Minute {
			slack = peerTolerance // It may just have been made on a machine that is a little ahead.
		}
		if from.After(until) && (made.Before(earliest.Truncate(time.Millisecond)) || made.Sub(latest) > slack) {
			return true
		}
		if from.After(latest) {
			latest = from
		}
	}
	return false
}
