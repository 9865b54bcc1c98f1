package wire

import "fmt"

// An erasure gives each operation of an entry a key or a commitment, so the entries between two seals can outgrow a
// segment, and only their writer can seal them in shorter runs. Everybody else passes them on as a long segment.

// Limits of a long segment, like those of an ordinary one. An erasure makes entries less than six times as large.
const (
	MaxLongSegment = MaxLongBody + 4<<10
	MaxLongBody    = 2 << 20
	MaxLongEntries = 4 * MaxSegmentEntries
)

// IsLong reports whether a segment exceeds the limits of an ordinary one. Releases up to 1.3.0 can't decode it.
func (s *Segment) IsLong() bool { return !fit(s.Entries, MaxSegmentBody, MaxSegmentEntries) }

// FitLongSegment reports whether entries in carried form can be encoded as one segment at all.
func FitLongSegment(entries [][]byte) bool { return fit(entries, MaxLongBody, MaxLongEntries) }

// fit reports whether entries, as an array of byte strings, keep to a number of bytes and of elements.
func fit(entries [][]byte, maxBytes, maxEntries int) bool {
	size := headSize(len(entries))
	for _, entry := range entries {
		size += headSize(len(entry)) + len(entry)
	}
	return size <= maxBytes && len(entries) <= maxEntries
}

// headSize returns the length of the CBOR head of an array or a string with n elements.
func headSize(n int) int {
	switch {
	case n < 24:
		return 1
	case n < 1<<8:
		return 2
	case n < 1<<16:
		return 3
	}
	return 5
}

// readLong sets a long segment's entries from its body. Entries that would fit an ordinary segment are refused.
func (s *Segment) readLong(body []byte) error {
	array, err := decompress(body, MaxLongBody)
	if err == nil {
		err = Unmarshal(array, MaxLongBody, &s.Entries)
	}
	if err == nil && (!s.IsLong() || !FitLongSegment(s.Entries)) {
		err = fmt.Errorf("%w: a long segment of %d entries and %d bytes", ErrFormat, len(s.Entries), len(array))
	}
	return err
}
