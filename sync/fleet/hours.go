package fleet

import (
	"slices"
	"time"
)

// KeepDays is how many days heartbeats and Hours are kept.
const KeepDays = 90

const (
	keepHours = KeepDays * 24
	weekHours = 7 * 24
)

// Hours is a set of hours within the last KeepDays days, as a bitmap.
type Hours struct {
	_     struct{} `cbor:",toarray"`
	First int64    // the hour of the first bit, since 1970, a multiple of 8
	Bits  []byte
}

func hourOf(t time.Time) int64 { return t.Unix() / 3600 }

// Mark adds the hour that contains t, and reports whether it is new.
func (h *Hours) Mark(t time.Time) bool {
	hour := hourOf(t)
	if len(h.Bits) == 0 {
		h.First = hour &^ 7
	}
	if hour < h.First {
		return false // before what is kept, or a clock that went back
	}
	if n := int(hour-h.First)/8 + 1 - len(h.Bits); n > 0 {
		h.Bits = append(h.Bits, make([]byte, min(n, keepHours/8))...)
		if n > keepHours/8 {
			h.First, h.Bits = hour&^7, []byte{0}
		}
	}
	if over := len(h.Bits) - keepHours/8; over > 0 {
		h.First, h.Bits = h.First+int64(over)*8, append([]byte(nil), h.Bits[over:]...)
	}
	at := hour - h.First
	bit := byte(1) << (at % 8)
	fresh := h.Bits[at/8]&bit == 0
	h.Bits[at/8] |= bit
	return fresh
}

// Has reports whether the hour that contains t is marked.
func (h Hours) Has(t time.Time) bool { return h.has(hourOf(t)) }

func (h Hours) has(hour int64) bool {
	at := hour - h.First
	return at >= 0 && at/8 < int64(len(h.Bits)) && h.Bits[at/8]>>(at%8)&1 == 1
}

// Each calls f with the beginning of every marked hour, in order.
func (h Hours) Each(f func(time.Time)) {
	for at := range int64(len(h.Bits)) * 8 {
		if h.has(h.First + at) {
			f(time.Unix((h.First+at)*3600, 0))
		}
	}
}

// With returns the union of two sets of hours.
func (h Hours) With(other Hours) (out Hours) {
	if len(h.Bits) > 0 && (len(other.Bits) == 0 || h.First <= other.First) {
		h, other = other, h
	}
	if len(h.Bits) == 0 { // other begins first
		return Hours{First: other.First, Bits: slices.Clone(other.Bits)}
	}
	end := max(h.end(), other.end())
	out.First = max(other.First, end-keepHours)
	out.Bits = make([]byte, (end-out.First)/8)
	for _, part := range []Hours{h, other} {
		for i, b := range part.Bits {
			if at := (part.First-out.First)/8 + int64(i); at >= 0 {
				out.Bits[at] |= b
			}
		}
	}
	return out
}

func (h Hours) end() int64 { return h.First + int64(len(h.Bits))*8 }

// last returns the last marked hour up to a given one.
func (h Hours) last(until int64) (hour int64, ok bool) {
	for hour = min(until, h.end()-1); hour >= h.First; hour-- {
		if h.has(hour) {
			return hour, true
		}
	}
	return 0, false
}

// steadyAfter reports whether, in most of the previous four weeks, the two hours after t's time of week were marked.
func (h Hours) steadyAfter(t time.Time) bool {
	known, marked := 0, 0
	for hour := hourOf(t) - weekHours; known < 4 && hour >= h.First; hour -= weekHours {
		if known++; h.has(hour+1) && h.has(hour+2) {
			marked++
		}
	}
	return marked*2 > known
}
