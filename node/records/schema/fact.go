package schema

import (
	"slices"
	"time"
)

// This file and deadline.go read a record's stored dates. Readers don't judge them, but ask node/records/facts.

// Fact returns when a record was received, resolved and due, in Unix milliseconds, as the figures use them. Each is nil
// if its field is empty or the collection has none, and due also while the office waits for the citizen.
func (c *Collection) Fact(values map[string]any) (received, resolved, due *int64) {
	if c.KPI == nil {
		return nil, nil, nil
	}
	received, _ = c.span(c.KPI.Received, values)
	resolved, _ = c.span(c.KPI.Resolved, values)
	_, due = c.span(c.KPI.Due, values)
	if c.Awaits(values) {
		due = nil
	}
	return received, resolved, due
}

// Closed reports whether the record's status is one that counts as finished.
func (c *Collection) Closed(values map[string]any) bool {
	status, _ := values[c.StatusField].(string)
	return c.KPI != nil && slices.Contains(c.KPI.Closed, status)
}

// EverOpen reports whether a record counts as open work until it is resolved. One without a date of receipt does so in
// every earlier period, unless it may never have been received: it was only prepared, or it was dropped. One that is
// closed without a date was never seen open, and the entry of a book is finished as it is made.
func (c *Collection) EverOpen(values map[string]any) bool {
	received, resolved, _ := c.Fact(values)
	switch {
	case c.KPI == nil, resolved == nil && c.Closed(values):
		return false
	case received != nil:
		return true
	}
	_, dropped := c.Dropped(values)
	isBook := c.KPI.Received != "" && c.KPI.Received == c.KPI.Resolved
	return !dropped && !isBook && !c.IsPrepared(values)
}

// Waiting reports whether a record's dates show that the office is waiting for the citizen.
func (c *Collection) Waiting(values map[string]any) bool {
	if c.KPI == nil {
		return false
	}
	since, _ := c.span(c.KPI.Waits, values)
	until, _ := c.span(c.KPI.Complete, values)
	return since != nil && (until == nil || *until < *since)
}

// Pausing returns the statuses in which the office waits for the citizen.
func (c *Collection) Pausing() (statuses []string) {
	for _, m := range c.Moves {
		if m.Clock == ClockPause {
			statuses = append(statuses, m.To)
		}
	}
	return statuses
}

// Awaits reports whether the office is waiting for the citizen, by the record's dates (see Waiting) or by its status.
func (c *Collection) Awaits(values map[string]any) bool {
	status, _ := values[c.StatusField].(string)
	pauses := func(m *Move) bool { return m.Clock == ClockPause && m.To == status }
	return c.Waiting(values) || slices.ContainsFunc(c.Moves, pauses)
}

// Moment returns a date or datetime field's value in Unix milliseconds, or nil if it is empty. For a day without an
// hour that is its last millisecond.
func (c *Collection) Moment(field string, values map[string]any) *int64 {
	_, last := c.span(field, values)
	return last
}

// span gives the first and last millisecond of a date, or of a deadline without an hour, in
// office time. Any other datetime it gives twice.
func (c *Collection) span(field string, values map[string]any) (first, last *int64) {
	switch v := values[field].(type) {
	case int64:
		if c.IsDeadline(field) && c.isMidnight(v) {
			return &v, new(v + dayMS - 1)
		}
		return &v, &v
	case string:
		t, err := time.ParseInLocation(time.DateOnly, v, c.office)
		if err != nil {
			return nil, nil
		}
		from, to := t.UnixMilli(), t.AddDate(0, 0, 1).UnixMilli()-1
		return &from, &to
	}
	return nil, nil
}
