// Package kpitest counts the monthly figures from scratch, as a reference for tests. It shares no counting and no date
// arithmetic with the code that keeps them up to date.
package kpitest

import (
	"time"

	"github.com/vungxa/vungxa/kpi"
)

// Row is a record as a person would read it from a sheet. Its dates are in Unix milliseconds, and nil is an empty cell.
type Row struct {
	Received, Resolved *int64
	Due                *int64 // the last moment that is still on time
	Closed             bool   // it is done, even if Resolved is nil
}

// Recount returns one office's figures for a month as of now, in the time zone of now. It asks of every row the
// questions that a clerk with the register on the table would ask.
func Recount(rows []Row, month kpi.Month, now time.Time) kpi.Figures {
	first := time.Date(0, time.January+time.Month(month), 1, 0, 0, 0, 0, now.Location())
	if now.Before(first) {
		return kpi.Figures{Month: month, Lacking: 1}
	}
	next := first.AddDate(0, 1, 0).UnixMilli()
	seen := min(now.UnixMilli(), next-1)
	happened := func(ms *int64) bool { return ms != nil && *ms <= seen }
	thisMonth := func(ms *int64) bool { return happened(ms) && *ms >= first.UnixMilli() }

	values := make([]kpi.Figure, len(kpi.Definitions()))
	for _, r := range rows {
		if r.Received == nil {
			values[kpi.Undated].Num++
		}
		if thisMonth(r.Received) {
			values[kpi.Received].Num++
		}
		if thisMonth(r.Resolved) {
			values[kpi.Resolved].Num++
			if r.Due != nil {
				values[kpi.OnTime].Den++
				if *r.Resolved <= *r.Due {
					values[kpi.OnTime].Num++
				}
			}
		}
		ended := happened(r.Resolved) || r.Closed && r.Resolved == nil
		if (r.Received == nil || happened(r.Received)) && !ended {
			values[kpi.Open].Num++
			if r.Due != nil && *r.Due < min(now.UnixMilli(), next) {
				values[kpi.Overdue].Num++
			}
		}
	}
	return kpi.Figures{Month: month, AsOf: kpi.At(seen), Covered: 1, Values: values}
}
