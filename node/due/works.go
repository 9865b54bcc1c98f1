package due

import "time"

// Works says whether a moment lies within the office's day, breaks included, or within a margin around it.
func (c *Calendar) Works(t time.Time, margin time.Duration) bool {
	t = t.In(c.Zone)
	spans := c.open(t)
	return len(spans) > 0 && !t.Before(c.at(t, spans[0].From).Add(-margin)) && t.Before(c.Closing(t).Add(margin))
}
