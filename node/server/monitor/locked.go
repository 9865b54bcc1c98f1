package monitor

import (
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// lockedMain returns a need if m is a main machine that a PC has seen locked since it last ran.
//
// The times of the heartbeats decide, and not the main machine's last contact. A PC that calls in its place delivers
// what that machine wrote before it was locked, which counts as a contact too.
func (o *office) lockedMain(m *Machine) (need officestatus.OfficeNeed, locked bool) {
	if m.Role != "box" || m.Connected || o.hasNewerMain(m) {
		return need, false
	}
	var seenMS int64
	for _, pc := range o.alive {
		if pc.Role != "box" && pc.Last.MainLocked == 1 {
			seenMS = max(seenMS, measuredMS(pc.Last))
		}
	}
	ranMS := measuredMS(m.Last)
	// Heartbeats count in minutes. Within the same one, a goodbye came before the lock, and any other after it.
	if seenMS == 0 || ranMS > seenMS || ranMS == seenMS && m.Last.Bye == 0 {
		return need, false
	}
	need = officestatus.OfficeNeed{Kind: string(trouble.Locked), SinceMS: ranMS, LastMS: seenMS}
	if ranMS == 0 {
		need.SinceMS = seenMS
	}
	return need, true
}

// hasNewerMain reports whether another main machine has run since m did, as after m broke and was replaced.
func (o *office) hasNewerMain(m *Machine) bool {
	for _, other := range o.alive {
		if other != m && other.Role == "box" && (other.Connected || measuredMS(other.Last) > measuredMS(m.Last)) {
			return true
		}
	}
	return false
}

// measuredMS returns when a heartbeat was measured, by the province's clock. It returns 0 if there is none.
func measuredMS(h fleet.Heard) int64 {
	if h.Number == 0 {
		return 0
	}
	at := h.Dated().AtMin
	if at == h.AtMin { // A date that was replaced is the province's already.
		at = uint64(max(0, int64(at)-h.AheadMin))
	}
	return minMS(min(at, h.GotMin))
}
