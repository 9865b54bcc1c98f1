package fleet

import "time"

// State is how it stands with an office that belongs to the province.
type State string

// The states, as people are told them.
const (
	Well      State = "well"
	Due       State = "due"       // it is expected now
	Late      State = "late"      // it was expected, and may still be silent
	Explained State = "explained" // missed, and there is a reason
	Silent    State = "silent"    // silent for longer than it may be, without one
	CutOff    State = "cut"       // by the province
	New       State = "new"       // it hasn't been in touch yet, or not for long enough to know it
)

// Known is what the province knows of an office's contacts.
type Known struct {
	Joined time.Time // when it came to the province
	Last   time.Time // when it was last in touch; zero: never
	Cut    time.Time // when its last machine was cut off; zero: it wasn't
	// Reason is since when there is a reason for its silence; zero: there is none.
	Reason time.Time
	// Set: people have said what is expected, or it follows from what the office did.
	Set bool
	// DaysOff are public holidays, as "2026-09-02". Nobody is expected on them.
	DaysOff map[string]bool
	// Touched are the hours in which the office was in touch, and Ran those in which the province ran.
	Touched, Ran Hours
}

// Standing is a state and since when it holds. It follows from the last contact and the
// contract alone, so that a line that comes and goes changes nothing within a day.
type Standing struct {
	State State
	Since time.Time
}

// newDays is how long an office counts as new while all goes well.
const newDays = 7

// Judge says how it stands with an office, in the zone of now.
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
		silent = to // while it may still come in time, nobody asks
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

// excused reports whether the office had no chance on a day: it was a holiday, or the province
// itself was down during the office's hours.
func (c Contract) excused(k Known, day, now time.Time) bool {
	from, to := hourOf(day)+int64(c.From), hourOf(day)+int64(c.To)
	return k.DaysOff[day.Format(time.DateOnly)] || to <= hourOf(now) && hoursOn(k.Ran, from-1, to-1) == 0
}

// nextChance is Next without the excused days.
func (c Contract) nextChance(k Known, last, now time.Time) (from, to time.Time, ok bool) {
	from, to, ok = c.Next(last)
	for ok && c.excused(k, dateOf(from), now) {
		from, to, ok = c.Next(from)
	}
	return from, to, ok
}

// silentFrom is when the allowed silence ends. An excused day extends it up to the office's next day.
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

// Deadline is when an office that could be reached at a given time should have been in touch again.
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
