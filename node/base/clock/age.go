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
// doesn't count, and while the clock is in doubt everything is new. An impossible date, which only an earlier
// release can have written, counts as the day on which this clock first ran.
func (c *Clock) Age(t time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !IsPossible(t) && !c.state.FirstRun.IsZero() {
		t = c.state.FirstRun
	}
	age := c.read().Sub(t)
	if c.doubt() != "" {
		return 0
	}
	for _, l := range c.state.Leaps {
		age -= max(0, min(l.To.Sub(l.From), l.To.Sub(t)))
	}
	return max(0, age)
}

// SettlingTime is how long a correction suspends the daily deletions. A PC without a battery has one every morning, so
// they can't wait for a day without.
const SettlingTime = 4 * time.Hour

// IsSettled reports whether the time is trusted, and wasn't corrected just now. Daily deletions that compare no dates,
// and so can't ask Age, wait for that.
func (c *Clock) IsSettled() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.read()
	return c.doubt() == "" && !slices.ContainsFunc(c.state.Periods, func(p Period) bool {
		return !p.Restart && now.Sub(p.From).Abs() < SettlingTime
	})
}

// IsPossible reports whether any release of the program can have run at t.
func IsPossible(t time.Time) bool { return t.Year() >= 2024 }

// Or returns c or, if that is nil, a clock that never doubts now.
func (c *Clock) Or(now func() time.Time) *Clock {
	if c != nil {
		return c
	}
	return &Clock{cfg: Config{System: now}}
}

// noteLeap records that the node's time moves to t. A move back takes back the leaps beyond t.
func (s *state) noteLeap(t time.Time) {
	if s.FirstRun.After(t) {
		s.FirstRun = t
	}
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
