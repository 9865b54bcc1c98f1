package fleet

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Machine is a summary of a machine's heartbeats and contacts. It is stored as JSON, so that later versions can add to
// it.
type Machine struct {
	Held     Spans    `json:"held"`     // numbers of the heartbeats received
	Last     Heard    `json:"last"`     // the newest; its Number is 0 if none
	Troubles Troubles `json:"troubles"` // of the newest
	CutsMin  []uint64 `json:"cuts_min"` // when the latest power cuts were reported
	Days     []Day    `json:"days"`     // days with heartbeats, in order; at most KeepDays
	Touched  Hours    `json:"touched"`  // hours with a contact
	TouchMS  int64    `json:"touch_ms"` // the last contact
	FirstMS  int64    `json:"first_ms"` // the first contact

	ByesMin   []uint64 `json:"byes_min,omitempty"`   // when it said its latest goodbyes
	UpdatedMS int64    `json:"updated_ms,omitempty"` // when it first reported another version than before

	// The first and the last contact that showed a second machine with its keys.
	CopiedSinceMS int64 `json:"copied_since_ms,omitempty"`
	CopiedMS      int64 `json:"copied_ms,omitempty"`

	// CodesSinceMS says when each bit of Last.Codes was first reported, by the bit's value.
	CodesSinceMS map[uint64]int64 `json:"codes_since_ms,omitempty"`

	// Checkpoints are the newest that it is known to hold. Members note them only after a revocation.
	Checkpoints map[crdt.Scope]crdt.Cite `json:"checkpoints,omitempty"`
}

// A machine gets TroublePower if it has powerCuts power cuts within powerDays days.
const (
	powerCuts = 3
	powerDays = 7
)

// Take adds a verified run of heartbeats. It returns the updated machine and the heartbeats that are new. direct is
// whether the machine delivered the run itself.
func (m Machine) Take(r *Run, now time.Time, direct bool) (Machine, []Heard) {
	held, fresh := m.Held.Add(r.From, r.To())
	if !fresh {
		return m, nil
	}
	m.Days = slices.Clone(m.Days)
	nowMin := uint64(now.Unix() / 60)
	var news []Heard
	for i, b := range r.Beats {
		h := Heard{Beat: b, Number: r.From + uint64(i), GotMin: nowMin}
		if m.Held.has(h.Number) {
			continue
		}
		if h.Number == r.To() && (direct || h.impossible()) {
			h.Direct, h.AheadMin = true, int64(h.AtMin+r.AgoMin)-int64(nowMin)
		}
		news = append(news, h)
		m.Days = withDay(m.Days, h.Dated().Beat)
		if h.Number > m.Last.Number {
			m.follow(h)
		}
	}
	m.Held = held
	return m, news
}

// follow updates the machine's summary (power cuts, version, shutdowns, clock error) with its newest heartbeat.
func (m *Machine) follow(h Heard) {
	if m.Last.Number > 0 && h.Cuts > m.Last.Cuts {
		m.CutsMin = keepLast(m.CutsMin, h.GotMin, powerCuts)
	}
	if m.Last.Number > 0 && h.Version != m.Last.Version {
		m.UpdatedMS = msOf(h.GotMin)
	}
	if h.Bye == 1 {
		m.ByesMin = keepLast(m.ByesMin, h.AtMin, byesKept)
	}
	if !h.Direct && !m.Last.impossible() {
		h.AheadMin = m.Last.AheadMin // a relayed heartbeat can't show a small clock error, so keep the last
	}
	m.Troubles, m.CodesSinceMS, m.Last = m.Troubles.Then(h), codesSince(m.CodesSinceMS, h), h
}

func codesSince(before map[uint64]int64, h Heard) map[uint64]int64 {
	if h.Codes == 0 {
		return nil
	}
	since := map[uint64]int64{}
	for bit := uint64(1); bit != 0; bit <<= 1 {
		if h.Codes&bit != 0 {
			since[bit] = cmp.Or(before[bit], msOf(h.GotMin))
		}
	}
	return since
}

func keepLast(all []uint64, next uint64, most int) []uint64 {
	return append(slices.Clone(all[max(0, len(all)+1-most):]), next)
}

// A shutdown is routine if over byesRoutine of the last byesKept were within byesNearMin minutes of its time of day.
const (
	byesKept    = 10
	byesRoutine = 3
	byesNearMin = 90
)

// RoutineBye reports whether the machine is usually switched off at the hour of its last goodbye.
// Such a goodbye doesn't explain why it stayed off.
func (m Machine) RoutineBye() bool {
	near := 0
	for _, at := range m.ByesMin {
		if apart := (at + dayMin - m.Last.AtMin%dayMin) % dayMin; min(apart, dayMin-apart) <= byesNearMin {
			near++
		}
	}
	return near > byesRoutine // the last one is among them
}

func (s Spans) has(n uint64) bool {
	return slices.ContainsFunc(s, func(x Span) bool { return x.First <= n && n <= x.Last })
}

// Gone records that the machine no longer has some missing heartbeats, so that they aren't requested again.
func (m Machine) Gone(g Gone) Machine {
	if first, last := m.Held.Gap(); first != 0 && g.First >= first && g.Last <= last {
		m.Held, _ = m.Held.Add(g.First, g.Last)
	}
	return m
}

// Touch records a contact with the machine. It reports whether the change is worth storing, which is once an hour.
func (m *Machine) Touch(now time.Time) bool {
	if m.FirstMS == 0 {
		m.FirstMS = now.UnixMilli()
	}
	m.TouchMS = max(m.TouchMS, now.UnixMilli())
	return m.Touched.Mark(now)
}

// Needs returns the machine's troubles as of now, including repeated power cuts.
func (m Machine) Needs(now time.Time) Troubles {
	out := maps.Clone(m.Troubles)
	delete(out, TroubleBackup) // An earlier release has stored it.
	if len(m.CutsMin) == powerCuts && msOf(m.CutsMin[0]) > now.AddDate(0, 0, -powerDays).UnixMilli() {
		if out == nil {
			out = Troubles{}
		}
		out[TroublePower] = msOf(m.CutsMin[powerCuts-1])
	}
	if m.isCopied() {
		if out == nil {
			out = Troubles{}
		}
		out[TroubleCopied] = m.CopiedSinceMS
	}
	return out
}

// FarewellMS returns when the machine's goodbye arrived, in Unix milliseconds. It returns 0 if the last heartbeat
// wasn't a goodbye, or the machine has connected since.
func (m Machine) FarewellMS() int64 {
	if m.Last.Bye == 0 || m.TouchMS > msOf(m.Last.GotMin+2) {
		return 0
	}
	return msOf(m.Last.GotMin)
}
