package kpi

// minMS and maxMS bound the years 1 to 9999 in Unix milliseconds, which RFC 3339 and every calendar library can hold.
const (
	minMS = -62135596800000
	maxMS = 253402300799999
)

// Instant is a moment in milliseconds since 1970-01-01T00:00:00Z, or missing.
// The zero Instant is missing, which is not 1970.
type Instant struct {
	ms    int64
	known bool
}

// At returns the instant ms milliseconds after 1970-01-01T00:00:00Z. Outside the years 1 to 9999 the instant is
// missing, since nobody can have meant such a date.
func At(ms int64) Instant {
	if ms < minMS || ms > maxMS {
		return Instant{}
	}
	return Instant{ms, true}
}

// MS returns the milliseconds since 1970-01-01T00:00:00Z; ok is false, and ms
// means nothing, when the instant is missing.
func (i Instant) MS() (ms int64, ok bool) { return i.ms, i.known }
