package fleet

import "time"

// State is the province's assessment of whether an office is connecting as expected.
type State string

// The states of an office.
const (
	Well      State = "well"
	Due       State = "due"       // it is expected now
	Late      State = "late"      // overdue, but within its allowed silence
	Explained State = "explained" // missing for a known reason
	Silent    State = "silent"    // silent for longer than allowed, without a known reason
	CutOff    State = "cut"       // revoked by the province
	New       State = "new"       // it hasn't connected yet, or joined too recently to judge
)

// Known is what the province knows of an office's contacts.
type Known struct {
	Joined time.Time // when it joined the province
	Last   time.Time // its last contact; zero if none
	Cut    time.Time // when its last machine was revoked; zero if it wasn't
	// Reason is the time from which its silence is explained; zero if it isn't.
	Reason time.Time
	// Set is whether the office has a contract of its own, entered by a person or derived from its history.
	Set bool
	// DaysOff are public holidays, as "2026-09-02". Nobody is expected on them.
	DaysOff map[string]bool
	// Touched is the hours in which the office connected, and Ran those in which the province's server ran.
	Touched, Ran Hours
}

// Standing is an office's State and the time when it began. It depends only on the last contact and the contract, so a
// flapping connection doesn't change it within a day.
type Standing struct {
	State State
	Since time.Time
}

// newDays is how long an office counts as new while all goes well.
const newDays = 7

// Judge returns an office's state under the contract, in the time zone of now.
func (c Contract) Judge(k Known, now time.Time) Standing {
	if !k.Cut.IsZero() {
		return Standing{CutOff, k.Cut}
	}
	last := k.Last.In(now.Location())
	if k.Last.IsZero() {
		last = k.Joined.In(now.Location())
	}
	if !k.Reason.IsZero() {
		return Standing{Explained, k.Reason}
	}
	s := c.judge(k, last, now)
	fresh := !k.Set && now.Before(k.Joined.AddDate(0, 0, newDays))
	if s.State != Silent && (fresh || k.Last.IsZero()) {
		return Standing{New, k.Joined}
	}
	return s
}

func (c Contract) judge(k Known, last, now time.Time) Standing {
	silent := c.silentFrom(k, last, now)
	from, to, ok := c.nextChance(k, last, now)
	if ok && to.After(silent) {
		silent = to // it isn't silent before its next expected hours have passed
	}
	switch {
	case !now.Before(silent):
		return Standing{Silent, silent}
	case !ok || now.Before(from):
		return Standing{Well, last}
	case now.Before(to):
		return Standing{Due, from}
	}
	return Standing{Late, to}
}

// excused reports whether the office couldn't connect on a day: it was a holiday, or the province's server was down
// during the office's hours.
func (c Contract) excused(k Known, day, now time.Time) bool {
	from, to := hourOf(day)+int64(c.From), hourOf(day)+int64(c.To)
	return k.DaysOff[day.Format(time.DateOnly)] || to <= hourOf(now) && hoursOn(k.Ran, from-1, to-1) == 0
}

// nextChance returns the next hours in which the office is expected to connect, skipping holidays and server downtime.
func (c Contract) nextChance(k Known, last, now time.Time) (from, to time.Time, ok bool) {
	from, to, ok = c.Next(last)
	for ok && c.excused(k, dateOf(from), now) {
		from, to, ok = c.Next(from)
	}
	return from, to, ok
}

// silentFrom returns when an office last heard at last begins to count as silent. An excused day, such as a holiday,
// extends its allowance up to the next day on which it is expected.
func (c Contract) silentFrom(k Known, last, now time.Time) time.Time {
	end, paused := last.Add(time.Duration(c.SilentHours)*time.Hour), false
	for day := dateOf(last).AddDate(0, 0, 1); day.Before(end); day = day.AddDate(0, 0, 1) {
		if c.Days == 0 || c.on(day) {
			paused = c.excused(k, day, now)
		}
		if paused {
			end = end.AddDate(0, 0, 1)
		}
	}
	return end
}

// Deadline returns the time by which an office that was reachable at after should have connected again.
func (c Contract) Deadline(k Known, after, now time.Time) time.Time {
	after = after.In(now.Location())
	if _, to, ok := c.nextChance(k, after, now); ok {
		return to
	}
	return c.silentFrom(k, after, now)
}

// Dropped reports whether the office broke off more than two hours ago, at a time when it
// usually stays connected. Alone that means nothing, but it dates an outage long before anyone is late.
func (k Known) Dropped(now time.Time) bool {
	return !k.Last.IsZero() && k.Touched.steadyAfter(k.Last) && hoursOn(k.Ran, hourOf(k.Last), hourOf(now)) > 2
}
