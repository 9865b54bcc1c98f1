package fleet

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Machine is what is kept of a machine, beside its beats. It is written as JSON, so that a later
// program may add to it.
type Machine struct {
	Held     Spans    `json:"held"`     // the numbers of the beats that are here
	Last     Heard    `json:"last"`     // the newest; number 0: there is none
	Troubles Troubles `json:"troubles"` // of the newest
	CutsMin  []uint64 `json:"cuts_min"` // when the newest power cuts were told of, in minutes since 1970
	Days     []Day    `json:"days"`     // of the last KeepDays days those of which there are beats, in order
	Touched  Hours    `json:"touched"`  // when it was in touch
	TouchMS  int64    `json:"touch_ms"` // ... the last time
	FirstMS  int64    `json:"first_ms"` // ... and the first

	ByesMin   []uint64 `json:"byes_min,omitempty"`   // when it said its latest goodbyes
	UpdatedMS int64    `json:"updated_ms,omitempty"` // when it first reported another version than before

	// Checkpoints are the newest that it is known to hold. Members note them only after a revocation.
	Checkpoints map[crdt.Scope]crdt.Cite `json:"checkpoints,omitempty"`
}

// A machine whose power went away so often within so many days needs a hand.
const (
	powerCuts = 3
	powerDays = 7
)

// Take takes a verified run in. It gives the machine as it is then, and the beats that are new,
// whose machine brought them itself or not.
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

// follow makes a beat the newest.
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
		h.AheadMin = m.Last.AheadMin // a carried beat can't show a small error, so the last reading stands
	}
	m.Troubles, m.Last = m.Troubles.Then(h), h
}

func keepLast(all []uint64, next uint64, most int) []uint64 {
	return append(slices.Clone(all[max(0, len(all)+1-most):]), next)
}

// A goodbye is routine if so many of those that are kept came at about the same time of day.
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

// Gone notes that a machine hasn't some of its beats any more.
func (m Machine) Gone(g Gone) Machine {
	if first, last := m.Held.Gap(); first != 0 && g.First >= first && g.Last <= last {
		m.Held, _ = m.Held.Add(g.First, g.Last)
	}
	return m
}

// Touch notes that the machine is in touch. It says whether that is worth keeping: once an hour.
func (m *Machine) Touch(now time.Time) bool {
	if m.FirstMS == 0 {
		m.FirstMS = now.UnixMilli()
	}
	m.TouchMS = max(m.TouchMS, now.UnixMilli())
	return m.Touched.Mark(now)
}

// Needs are the machine's troubles at a time.
func (m Machine) Needs(now time.Time) Troubles {
	out := maps.Clone(m.Troubles)
	if len(m.CutsMin) == powerCuts && msOf(m.CutsMin[0]) > now.AddDate(0, 0, -powerDays).UnixMilli() {
		if out == nil {
			out = Troubles{}
		}
		out[TroublePower] = msOf(m.CutsMin[powerCuts-1])
	}
	return out
}

// FarewellMS is when the machine said that it stops, if that is the last that it said; else 0. What
// it does afterwards shows in its being in touch.
func (m Machine) FarewellMS() int64 {
	if m.Last.Bye == 0 || m.TouchMS > msOf(m.Last.GotMin+2) {
		return 0
	}
	return msOf(m.Last.GotMin)
}
