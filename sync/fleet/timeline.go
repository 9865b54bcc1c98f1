package fleet

import (
	"cmp"
	"slices"
)

// Kind is what is known of a machine during a Stretch.
type Kind string

// The kinds of Stretch.
const (
	On      Kind = "on"      // it ran, and said so within two hours
	OnLate  Kind = "on-late" // it ran, and that became known later
	Off     Kind = "off"     // it was off
	Nothing Kind = "nothing" // unknown: heartbeats are missing, or none has come since
)

// Stretch is a period of a machine's timeline with a single Kind. Its times are in minutes since 1970.
type Stretch struct {
	Kind              Kind
	FromMin, UntilMin uint64
}

// silentMin is the longest interval between the heartbeats of a running machine, in minutes.
const silentMin = 25 * 60

// Timeline returns when a machine was on or off, from its first heartbeat until now. touchMin is its last contact.
// Heartbeats count in the order of their numbers, even if the machine's clock went back.
func Timeline(beats []Heard, touchMin, nowMin uint64) (all []Stretch) {
	beats = slices.Clone(beats)
	slices.SortFunc(beats, func(a, b Heard) int { return cmp.Compare(a.Number, b.Number) })
	add := func(kind Kind, from, until uint64) {
		switch last := len(all) - 1; {
		case until <= from:
		case last >= 0 && all[last].Kind == kind && all[last].UntilMin == from:
			all[last].UntilMin = until
		default:
			all = append(all, Stretch{kind, from, until})
		}
	}
	for i, b := range beats {
		at := b.AtMin
		kind := On
		if b.Late() {
			kind = OnLate
		}
		if i == 0 {
			add(kind, max(b.BeganMin(), at-min(at, silentMin)), at)
			continue
		}
		before := beats[i-1]
		from := before.AtMin
		switch {
		case at <= from: // its clock went back
		case b.Number != before.Number+1:
			began := max(from, b.BeganMin(), at-min(at, silentMin))
			add(Nothing, from, began)
			add(kind, began, at)
		case b.Starts == before.Starts:
			add(kind, from, at)
		default:
			began := max(from, b.BeganMin())
			off := max(from, began-min(began, b.OffMin))
			if before.Bye == 1 {
				off = from
			}
			add(kind, from, off)
			add(Off, off, began)
			add(kind, began, at)
		}
	}
	if len(beats) > 0 {
		last := beats[len(beats)-1]
		touchMin = min(touchMin, nowMin)
		if last.Bye == 1 && touchMin <= last.AtMin+2 {
			add(Off, last.AtMin, nowMin)
			return all
		}
		add(On, last.AtMin, touchMin)
		add(Nothing, max(last.AtMin, touchMin), nowMin)
	}
	return all
}
