package clock

import (
	"slices"
	"time"
)

// maxLeaps is how many corrections postpone a deletion. A PC without a battery has one every morning.
const maxLeaps = 32

// leap is a stretch of the calendar that a correction skipped.
type leap struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

// Age returns how old something dated t is, for deciding whether to delete it. Time that a correction skipped
// doesn't count, and while the clock is in doubt everything is new.
func (c *Clock) Age(t time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	age := c.read().Sub(t)
	if c.doubt() != "" {
		return 0
	}
	for _, l := range c.state.Leaps {
		age -= max(0, min(l.To.Sub(l.From), l.To.Sub(t)))
	}
	return max(0, age)
}

// noteLeap records that the node's time moves to t. A move back takes back the leaps beyond t.
func (s *state) noteLeap(t time.Time) {
	for i := range s.Leaps {
		if s.Leaps[i].To.After(t) {
			s.Leaps[i].To = t
		}
	}
	s.Leaps = slices.DeleteFunc(append(s.Leaps, leap{s.Time, t}), func(l leap) bool {
		return l.To.Sub(l.From) <= Tolerance
	})
	s.Leaps = s.Leaps[max(0, len(s.Leaps)-maxLeaps):]
}

// Steady is Elapsed as a time, for code that measures timeouts with one. It is no date, and must not be stored.
func (c *Clock) Steady() time.Time {
	if c.cfg.Uptime == nil {
		return c.cfg.System()
	}
	return time.Unix(0, 0).Add(c.cfg.Uptime())
}
