package deadline

import "time"

// Works reports whether the office is open at a time, or within a margin before or after it.
func (c *Calendar) Works(t time.Time, margin time.Duration) bool {
	t = t.In(c.Zone)
	for _, s := range c.open(t) {
		if !t.Before(c.at(t, s.From).Add(-margin)) && t.Before(c.at(t, s.To).Add(margin)) {
			return true
		}
	}
	return false
}
