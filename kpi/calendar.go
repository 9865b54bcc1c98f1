package kpi

import (
	"fmt"
	"time"
)

// Calendar maps instants to Gregorian months in a time zone with a fixed offset.
type Calendar struct {
	OffsetMinutes int // east of UTC; less than a day
}

// Month returns the month that i lies in; ok is false when i is missing.
func (c Calendar) Month(i Instant) (m Month, ok bool) {
	if !i.known {
		return 0, false
	}
	year, month, _ := time.UnixMilli(i.ms + int64(c.OffsetMinutes)*60_000).UTC().Date()
	return MonthOf(year, month), true
}

// Month is a month of a year, counted from January of year 0, so that months
// compare and step as numbers do.
type Month int

// MonthOf returns the given month of the year.
func MonthOf(year int, month time.Month) Month { return Month(12*year + int(month) - 1) }

// ParseMonth reads a month written as 2026-11.
func ParseMonth(s string) (Month, error) {
	t, err := time.Parse("2006-01", s)
	if err != nil {
		return 0, fmt.Errorf("kpi: month %q: write year and month as 2026-11: %w", s, err)
	}
	return MonthOf(t.Year(), t.Month()), nil
}

// String writes the month as 2026-11.
func (m Month) String() string { return fmt.Sprintf("%04d-%02d", int(m)/12, int(m)%12+1) }
