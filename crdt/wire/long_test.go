package wire

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
)

// ofSize returns a segment whose entries don't compress, and take exactly size bytes as an array.
func ofSize(t *testing.T, size int) *Segment {
	t.Helper()
	s, random := &Segment{First: 1}, rand.NewChaCha8([32]byte{})
	s.Log.Scope = "c/1"
	const each = 100_000
	for left := size - 1; left > 0; { // The array's head has one byte, and that of each entry five.
		n := each
		if left < 2*each {
			n = left
		}
		entry := make([]byte, n-5)
		_, _ = random.Read(entry) // It never fails.
		s.Entries, left = append(s.Entries, entry), left-n
	}
	if got := len(must(Marshal(s.Entries))); got != size {
		t.Fatalf("the entries have %d bytes; want %d", got, size)
	}
	s.Seal.Seq = s.Last()
	return s
}

func TestSegmentsAreLongFromOneByteOverTheOrdinaryLimit(t *testing.T) {
	for size, coding := range map[int]uint{229_376: codingEntries, 229_377: codingLong, 2 << 20: codingLong} {
		s := ofSize(t, size)
		encoded, err := EncodeSegment(s)
		if err != nil {
			t.Fatalf("%d bytes: %v", size, err)
		}
		var w wireSegment
		back, err := DecodeSegment(encoded)
		if err := errors.Join(err, Unmarshal(encoded, len(encoded), &w)); err != nil {
			t.Fatalf("%d bytes: %v", size, err)
		}
		if w.Coding != coding || s.IsLong() != (coding == codingLong) ||
			!slices.EqualFunc(back.Entries, s.Entries, bytes.Equal) {
			t.Errorf("%d bytes: coding %d, want %d; or the entries differ", size, w.Coding, coding)
		}
	}
	if _, err := EncodeSegment(ofSize(t, 2<<20+1)); err == nil {
		t.Error("a segment over the long limit was encoded")
	}
}

func TestACodingMustFitTheSegmentsSize(t *testing.T) {
	for name, c := range map[string]struct {
		size   int
		coding uint
	}{
		"short entries in the long coding":    {229_376, codingLong},
		"long entries in the ordinary coding": {229_377, codingEntries},
		"entries over the long limit":         {2<<20 + 1, codingLong},
	} {
		s := ofSize(t, c.size)
		b := &body{seal: must(Marshal(s.Seal)), coding: c.coding,
			bytes: must(compressQuickly(must(Marshal(s.Entries))))}
		if _, err := DecodeSegment(must(s.encode(b))); !errors.Is(err, ErrFormat) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
