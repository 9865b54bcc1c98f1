package allowance

import (
	"math"
	"slices"
	"time"
)

const (
	lowPercent = 90
	monthsKept = 24
)

// account is an allowance with what has been used of it, as it is stored.
type account struct {
	LimitMB    int     `json:"limit_mb"` // 0: there is no allowance
	RenewalDay int     `json:"renewal_day"`
	Month      month   `json:"month"`
	Others     []month `json:"others"` // that the clock has been in before, the latest last
}

// month is the time from one renewal to the next.
type month struct {
	Start     time.Time `json:"start"`
	UsedBytes int64     `json:"used_bytes"`
	LastSeen  time.Time `json:"last_seen"` // the clock's last reading in this month
}

func (a account) isLow() bool { return a.room() == 0 }

// room returns the bytes that are left for files.
func (a account) room() int {
	if a.LimitMB == 0 {
		return math.MaxInt
	}
	return max(0, a.LimitMB*megabyte*lowPercent/100-int(a.Month.UsedBytes))
}

func lastRenewal(now time.Time, day int) time.Time {
	renewal := time.Date(now.Year(), now.Month(), day, 0, 0, 0, 0, now.Location())
	if renewal.After(now) {
		return renewal.AddDate(0, -1, 0)
	}
	return renewal
}

// turnTo makes the month of now the current one. Time doesn't go back, so a clock that does takes its count along,
// unless the earlier month's is higher. A month that follows in its turn starts empty if its count dates from the
// future: the clock was ahead then, and that traffic belonged to an earlier month.
func (a *account) turnTo(now time.Time) {
	next := month{Start: lastRenewal(now, a.RenewalDay)}
	if next.Start.Equal(a.Month.Start) {
		a.Month.LastSeen = now
		return
	}
	if i := slices.IndexFunc(a.Others, func(m month) bool { return m.Start.Equal(next.Start) }); i >= 0 {
		next = a.Others[i]
		a.Others = slices.Delete(a.Others, i, i+1)
	}
	if next.Start.Before(a.Month.Start) {
		next.UsedBytes = max(next.UsedBytes, a.Month.UsedBytes)
	} else if next.Start.AddDate(0, -1, 0).Equal(a.Month.Start) && now.Before(next.LastSeen) {
		next.UsedBytes = 0
	}
	next.LastSeen = now
	a.Others = append(a.Others[max(0, len(a.Others)+1-monthsKept):], a.Month)
	a.Month = next
}

// with returns the account after a change. What has been used stays, also with another day of renewal.
func (a account) with(change AllowanceChange, now time.Time) account {
	if change.LimitMB == 0 {
		return account{}
	}
	a.LimitMB, a.RenewalDay, a.Month.Start = change.LimitMB, change.RenewalDay, lastRenewal(now, change.RenewalDay)
	if change.UsedMB != nil {
		a.Month.UsedBytes = int64(*change.UsedMB) * megabyte
	}
	return a
}
