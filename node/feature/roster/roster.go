// Package roster has the one rule for when a machine was last heard, and for whether it may hold work that isn't here.
//
// Package lastseen applies it, and lists the machines that count: those that an office has admitted, unless they are
// revoked, blocked or marked as spare. Figures, reports, books and score sheets take that list. It says nothing about
// trust, which follows from certificates alone.
package roster

import (
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
)

const (
	// clockSlack is how far ahead a contact may be dated. A later one comes from a wrong clock, and proves nothing.
	clockSlack = time.Hour
	// recently is how long a machine may be unheard without being pointed out, while a period is still running.
	recently = time.Hour
)

// LastHeard returns when a machine was last heard, in Unix milliseconds, or 0 if it never was. A heartbeat or a save
// counts too, if it came through another machine or on a USB drive.
func LastHeard(held engine.Device, heartbeats fleet.Machine, now time.Time) (lastMS int64) {
	heartbeatMS := int64(min(heartbeats.Last.Dated().AtMin, heartbeats.Last.GotMin)) * time.Minute.Milliseconds()
	for _, ms := range []*int64{&heartbeats.TouchMS, &heartbeatMS, held.LastHeardMS, held.NewestEntryMS} {
		if ms != nil && *ms <= now.Add(clockSlack).UnixMilli() {
			lastMS = max(lastMS, *ms)
		}
	}
	return min(lastMS, now.UnixMilli())
}

// AllLastHeard returns [LastHeard] for every machine from which something has come.
func AllLastHeard(held []engine.Device, heartbeats map[crdt.Device]fleet.Machine, now time.Time) map[crdt.Device]int64 {
	all := map[crdt.Device]int64{}
	for device, machine := range heartbeats {
		all[device] = LastHeard(engine.Device{}, machine, now)
	}
	for _, machine := range held {
		all[machine.Device] = LastHeard(machine, heartbeats[machine.Device], now)
	}
	return all
}

// CompleteUntil returns the time up to which all of a machine's saves have arrived. It ignores the last contact,
// because a USB drive or a laptop counts as a contact when it arrives, although its data may be days old.
func CompleteUntil(held engine.Device, last fleet.Heard, connected bool, now time.Time) (untilMS int64) {
	if newest := held.NewestEntryMS; newest != nil && *newest <= now.UnixMilli() { // Otherwise its clock is wrong.
		untilMS = *newest
	}
	heartbeatMin := min(last.AtMin, last.GotMin)
	if last.Direct { // It came without delay, so the machine's clock doesn't matter.
		heartbeatMin = last.GotMin
	}
	switch {
	case last.Saves > held.Entries:
		return untilMS
	case connected:
		return now.UnixMilli()
	}
	return max(untilMS, int64(heartbeatMin)*time.Minute.Milliseconds())
}

// Colleague is another machine of the office that counts.
type Colleague struct {
	Name    string `json:"name"`
	HeardMS int64  `json:"heard_ms" doc:"0: never."`
	// BehindMS is how long before HeardMS its saves cease to be complete here.
	BehindMS int64 `json:"-"`
}

// IsUnheard reports whether the machine may hold work of a period that ends at a moment, which may be in the future.
func (c Colleague) IsUnheard(end, now time.Time) bool {
	since, heard := end, time.UnixMilli(c.HeardMS-c.BehindMS)
	if now.Before(end) {
		since = now.Add(-recently)
	}
	return heard.Before(since) || heard.After(now.Add(clockSlack))
}

// Unheard returns the colleagues that may hold work of a period.
func Unheard(colleagues []Colleague, end, now time.Time) (unheard []Colleague) {
	for _, c := range colleagues {
		if c.IsUnheard(end, now) {
			unheard = append(unheard, c)
		}
	}
	return unheard
}
