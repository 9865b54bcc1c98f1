package delta_test

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/firmware/update/delta"
)

func roundTrip(t rapid.TB, from, to []byte) []byte {
	d, err := delta.Make(from, to)
	if err != nil {
		t.Fatal(err)
	}
	var got bytes.Buffer
	if err := delta.Apply(&got, int64(len(to)), bytes.NewReader(from), bytes.NewReader(d)); err != nil || !bytes.Equal(got.Bytes(), to) {
		t.Fatalf("%d bytes came of the delta, and %v; want the %d that it was made for", got.Len(), err, len(to))
	}
	return d
}

func TestAnyFileComesBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		stretches := rapid.SliceOfN(rapid.SliceOfN(rapid.ByteRange(0, 3), 0, 120), 1, 6).Draw(t, "stretches")
		file := func(name string) []byte {
			return slices.Concat(rapid.SliceOfN(rapid.SampledFrom(stretches), 0, 8).Draw(t, name)...)
		}
		from, to := file("from"), file("to")
		for i := 0; i < len(to); i += rapid.IntRange(1, 200).Draw(t, "gap") {
			to[i]++
		}
		roundTrip(t, from, to)
	})
}

// Something is put into a program, and every 40th byte after it is an address that changes with that.
func TestMovedCodeCostsLittle(t *testing.T) {
	from := make([]byte, 400_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(from)
	to := slices.Concat(from[:1000], []byte("something new"), from[1000:])
	for i := 2000; i+4 < len(to); i += 40 {
		binary.LittleEndian.PutUint32(to[i:], binary.LittleEndian.Uint32(to[i:])+13)
	}
	if d := roundTrip(t, from, to); len(d) > len(to)/100 {
		t.Errorf("the delta has %d bytes; want at most a hundredth of %d", len(d), len(to))
	}
}

type counter struct{ n int64 }

func (c *counter) Write(b []byte) (int, error) { c.n += int64(len(b)); return len(b), nil }

func FuzzApply(f *testing.F) {
	from := bytes.Repeat([]byte("an older program, "), 20)
	d := roundTrip(f, from, append([]byte("newer: "), from...))
	f.Add(d)
	f.Add(d[:len(d)-5])
	f.Fuzz(func(t *testing.T, d []byte) {
		var c counter
		size := int64(len(from) + 7)
		if err := delta.Apply(&c, size, bytes.NewReader(from), bytes.NewReader(d)); c.n > size || err == nil && c.n != size {
			t.Errorf("%d bytes were written, and %v; want %d", c.n, err, size)
		}
	})
}
