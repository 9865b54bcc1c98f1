package heartbeat

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/sync/fleet"
)

// This file keeps this machine's own wrong time out of what it knows about the others.

// sameError is how closely two measurements of a clock agree. Heartbeats count in minutes.
const sameError = 5 * time.Minute

// repairTimes makes permanent what Machines shows, so that a false contact doesn't count when its day comes. It waits
// while the time is in doubt, because the records may then be right. The caller holds mu.
func (k *Keeper) repairTimes() {
	if k.cfg.Clock.Doubted() {
		return
	}
	now, periods := k.cfg.Now(), k.cfg.Clock.Periods()
	for d, m := range k.machines {
		if repair(m, now, periods) {
			k.changed(d)
		}
	}
}

// repair removes the effects of this machine's wrong time from a record, and reports whether there were any. It leaves
// copies of the record unchanged.
func repair(m *fleet.Machine, now time.Time, periods []clock.Period) bool {
	got, ahead := timeOf(m.Last.GotMin), time.Duration(m.Last.AheadMin)*time.Minute
	ourFault := ahead.Abs() > sameError && slices.ContainsFunc(periods, func(p clock.Period) bool {
		within := !got.Before(p.From.Truncate(time.Minute)) && !got.After(p.Until)
		return within && (p.Estimated && p.Held || (ahead-p.Error).Abs() <= sameError)
	})
	if ourFault {
		forgetClockError(m)
	}
	return dropFuture(m, now) || ourFault
}

func forgetClockError(m *fleet.Machine) {
	m.Last.AheadMin = 0
	if _, blamed := m.Troubles[fleet.TroubleClock]; blamed && m.Last.TimeHeld == 0 {
		m.Troubles = maps.Clone(m.Troubles)
		delete(m.Troubles, fleet.TroubleClock)
	}
}

// dropFuture replaces a contact in the future by the latest one that can be true, and reports whether there was one.
func dropFuture(m *fleet.Machine, now time.Time) bool {
	limit := now.Add(maxAhead)
	if m.TouchMS <= limit.UnixMilli() && m.Last.GotMin <= minutes(limit) {
		return false
	}
	var past fleet.Hours
	evidence := []time.Time{time.UnixMilli(m.TouchMS), time.UnixMilli(m.FirstMS), timeOf(m.Last.GotMin)}
	m.Touched.Each(func(hour time.Time) {
		if !hour.After(now) {
			past.Mark(hour)
			evidence = append(evidence, hour)
		}
	})
	for _, day := range m.Days { // These are by the other machine's clock, so a leap here has left them alone.
		evidence = append(evidence, timeOf(day.AtMin))
	}
	evidence = slices.DeleteFunc(evidence, func(t time.Time) bool { return t.After(now) || !clock.IsPossible(t) })
	last := now
	if len(evidence) > 0 {
		last = slices.MaxFunc(evidence, time.Time.Compare)
	}

	lastMS := last.UnixMilli()
	m.Touched, m.TouchMS = past, min(m.TouchMS, lastMS)
	m.FirstMS, m.UpdatedMS = min(m.FirstMS, lastMS), min(m.UpdatedMS, lastMS)
	if m.CopiedMS > lastMS {
		m.CopiedSinceMS, m.CopiedMS = 0, 0
	}
	m.CutsMin = slices.DeleteFunc(slices.Clone(m.CutsMin), func(at uint64) bool { return at > minutes(now) })
	m.Troubles = maps.Clone(m.Troubles)
	for trouble, sinceMS := range m.Troubles {
		m.Troubles[trouble] = min(sinceMS, lastMS)
	}
	if m.Last.GotMin > minutes(now) {
		m.Last.GotMin = minutes(last)
		forgetClockError(m)
	}
	return true
}

// touch records a contact, and reports whether the record is worth storing. The caller holds mu.
func (k *Keeper) touch(m *fleet.Machine) bool {
	now := k.cfg.Now()
	repaired := !k.cfg.Clock.Doubted() && dropFuture(m, now)
	return m.Touch(now) || repaired
}

// wasCorrected moves the time of this start along with a correction, and reports whether there was one since the last
// call. The caller holds mu.
func (k *Keeper) wasCorrected(now time.Time) bool {
	began := now.Round(0).Add(k.beganElapsed - k.cfg.Clock.Elapsed())
	if began.Sub(k.began).Abs() <= sameError {
		return false
	}
	k.began = began
	return true
}

// isOld reports whether a heartbeat of a minute is due for deletion.
func (k *Keeper) isOld(minute uint64) bool {
	return k.cfg.Clock.Age(timeOf(minute+1)) >= fleet.KeepDays*24*time.Hour
}

func timeOf(minute uint64) time.Time { return time.Unix(int64(minute)*60, 0) }
