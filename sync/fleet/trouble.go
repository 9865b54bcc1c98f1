package fleet

import "time"

// Trouble is a problem with a machine that needs a person's attention.
type Trouble string

// The troubles, the most urgent first.
const (
	TroubleDisk    Trouble = "disk"    // it is nearly full
	TroubleDamage  Trouble = "damage"  // its store is damaged
	TroubleRefused Trouble = "refused" // another machine refuses its saves
	TroubleFiles   Trouble = "files"   // attachments have vanished from it
	TroubleClock   Trouble = "clock"   // it is wrong or in doubt
	TroublePower   Trouble = "power"   // repeated power cuts
	TroubleBackup  Trouble = "backup"  // the newest is old; it is judged for a whole office, and not for a machine
)

// Troubles maps each of a machine's current troubles to when it began.
type Troubles map[Trouble]int64 // ms

// Heard is a received heartbeat, with its number and how it arrived.
type Heard struct {
	Beat
	Number uint64
	GotMin uint64 // when it came, in minutes since 1970
	// AheadMin is how far the machine's clock was ahead of the receiver's. Direct is set if that was measured on this
	// heartbeat: the machine delivered it right after signing it, or its time was impossible.
	AheadMin int64
	Direct   bool
}

// Late reports whether the heartbeat arrived more than two hours after it was measured.
func (h Heard) Late() bool { return h.GotMin > h.AtMin+lateMin }

const lateMin = 120

// earliestMin is the start of 2024. No heartbeat is older, so an earlier time means a clock without a battery.
const earliestMin = 28_401_120

// impossible reports whether the heartbeat's time is wrong, however long it was in transit.
func (h Heard) impossible() bool { return h.AtMin < earliestMin || h.AtMin > h.GotMin+lateMin }

// Dated returns the heartbeat with an impossible time replaced by the time of its arrival.
func (h Heard) Dated() Heard {
	if h.impossible() {
		h.AtMin = h.GotMin
	}
	return h
}

// BackupTime returns when the machine's newest backup was made, to a day, or false if it has none.
func (h Heard) BackupTime() (time.Time, bool) {
	return time.UnixMilli(msOf(h.Dated().AtMin)).Add(-time.Duration(h.BackupDay-1) * 24 * time.Hour), h.BackupDay > 0
}

// FilesWaitAt reports whether the heartbeat says that files wait, and its allowance may not have renewed since.
func (h Heard) FilesWaitAt(now time.Time) bool {
	const longestMonth = 31 * 24 * time.Hour
	return h.FilesWait == 1 && now.Sub(time.UnixMilli(msOf(h.GotMin))) <= longestMonth
}

// bounds defines a trouble by a value read from heartbeats: it begins at or above begin, and ends at or below end.
type bounds struct {
	trouble    Trouble
	value      func(Heard) int64
	begin, end int64
}

var allBounds = []bounds{
	{TroubleDisk, func(h Heard) int64 { return int64(h.Full) }, 90, 85},
	{TroubleDamage, func(h Heard) int64 { return int64(h.Damaged) }, 1, 0},
	{TroubleRefused, func(h Heard) int64 { return int64(h.Refused) }, 1, 0},
	{TroubleFiles, func(h Heard) int64 { return int64(h.LostFiles) }, 1, 0},
	{TroubleClock, func(h Heard) int64 { return max(h.AheadMin, -h.AheadMin, 15*int64(min(h.TimeHeld, 1))) }, 15, 5},
}

// Then returns a machine's troubles after its next heartbeat.
func (t Troubles) Then(h Heard) Troubles {
	out := Troubles{}
	for name, since := range t {
		out[name] = since
	}
	for _, b := range allBounds {
		value := b.value(h)
		if _, there := out[b.trouble]; !there && value >= b.begin {
			out[b.trouble] = msOf(h.GotMin)
		} else if value <= b.end {
			delete(out, b.trouble)
		}
	}
	return out
}

func msOf(min uint64) int64 { return int64(min) * time.Minute.Milliseconds() }
