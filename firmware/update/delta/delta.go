// Package delta encodes a file as its binary difference from an older one.
//
// When a program is rebuilt, most of its code only moves, and the addresses inside it change. So ranges are copied from
// the old file even if they don't match exactly, and the few differing bytes are stored separately, where they compress
// well (C. Percival, "Naive differences of executable code", 2003). A delta against an empty file is the whole file,
// compressed. ../FORMAT.md specifies the format.
package delta

import (
	"bytes"
	"encoding/binary"

	"github.com/klauspost/compress/zstd"
)

const magic = "vxd1"

// The streams of a delta, in their order.
const (
	steps    = iota // where to copy from, how much, and how many new bytes follow
	gaps            // how many copied bytes match before the next that differs
	changes         // what to add to that one
	literals        // the new bytes
	streams
)

// window is the zstd window size of a delta's streams, in bytes, which bounds the memory needed to apply it.
const window = 4 << 20

// Make returns the delta from one file to another. It needs five times the older one's size in memory.
func Make(from, to []byte) ([]byte, error) {
	m := maker{from: from, to: to}
	m.walk(newIndex(from))
	level := zstd.SpeedBestCompression
	if len(to) < 64<<10 {
		level = zstd.SpeedFastest // the best takes longer to set up than to run
	}
	z, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(level), zstd.WithLowerEncoderMem(true), zstd.WithWindowSize(window), zstd.WithEncoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	out := []byte(magic)
	for _, s := range m.out {
		packed := z.EncodeAll(s, nil)
		out = append(binary.BigEndian.AppendUint32(out, uint32(len(packed))), packed...)
	}
	return out, z.Close()
}

type maker struct {
	from, to []byte
	out      [streams][]byte
	done     int // of to
	shift    int // from[i+shift] is what to[i] is compared with
	read     int // where the last copy ended in from
	right    int // copied bytes since the last one that differed
}

// better is how many more bytes a new match in the older file must cover than the current one for Make to switch to it.
const better = 8

func (m *maker) walk(x *index) {
	for i := 0; i < len(m.to); i++ {
		if m.same(i, m.shift) {
			continue
		}
		at, n := x.find(m.to[i:])
		stays := 0
		for k := i; k < i+n && stays+better < n; k++ {
			if m.same(k, m.shift) {
				stays++
			}
		}
		if stays+better < n {
			m.move(i, at-i)
			i += n - 1
		}
	}
	m.step(m.reach(m.done, len(m.to), 1, m.shift), len(m.to))
	m.out[gaps] = binary.AppendUvarint(m.out[gaps], uint64(m.right))
}

func (m *maker) same(i, shift int) bool {
	return i+shift >= 0 && i+shift < len(m.from) && m.from[i+shift] == m.to[i]
}

// reach returns how far to extend a match from byte i of the new file towards end, in direction 1 or -1, so that more
// than half of its bytes equal those of the older file at offset shift.
func (m *maker) reach(i, end, direction, shift int) (best int) {
	for n, score, most := 1, 0, 0; i != end; n, i = n+1, i+direction {
		if score--; m.same(i, shift) {
			score += 2
		}
		if score > most {
			best, most = n, score
		}
	}
	return best
}

// move emits the delta step for the current match, and starts a new match at or before byte i of the new file. shift is
// the new match's offset in the older file, relative to the new one.
func (m *maker) move(i, shift int) {
	copied := m.reach(m.done, i, 1, m.shift)
	m.step(copied, i-m.reach(i-1, m.done+copied-1, -1, shift))
	m.shift = shift
}

// step appends one instruction to the delta: copy copied bytes from the older file, then add literal bytes up to end.
func (m *maker) step(copied, end int) {
	at := m.read
	if copied > 0 {
		at = m.done + m.shift
	}
	s := binary.AppendVarint(m.out[steps], int64(at-m.read))
	m.out[steps] = binary.AppendUvarint(binary.AppendUvarint(s, uint64(copied)), uint64(end-m.done-copied))
	for k, b := range m.to[m.done : m.done+copied] {
		if m.right++; b != m.from[at+k] {
			m.out[gaps] = binary.AppendUvarint(m.out[gaps], uint64(m.right-1))
			m.out[changes], m.right = append(m.out[changes], b-m.from[at+k]), 0
		}
	}
	m.out[literals] = append(m.out[literals], m.to[m.done+copied:end]...)
	m.done, m.read = end, at+copied
}

// A search tries up to places positions that begin with the same keyBytes bytes, and compares up to longest bytes.
const (
	keyBytes = 12
	places   = 48
	longest  = 512
)

// index is a hash chain of a file's positions, by their first bytes. Positions count from 1.
type index struct {
	file         []byte
	last, before []uint32
}

func newIndex(file []byte) *index {
	x := &index{file: file, last: make([]uint32, len(file)/4+1), before: make([]uint32, len(file)+1)}
	for i := 0; i+keyBytes <= len(file); i++ {
		k := x.key(file[i:])
		x.before[i+1], x.last[k] = x.last[k], uint32(i+1)
	}
	return x
}

func (x *index) key(b []byte) uint64 {
	h := (binary.LittleEndian.Uint64(b)*0x9e3779b97f4a7c15 ^ uint64(binary.LittleEndian.Uint32(b[8:]))) * 0xff51afd7ed558ccd
	return (h >> 32) * uint64(len(x.last)) >> 32
}

// find returns the position and length of the longest prefix of b that it finds in the file.
func (x *index) find(b []byte) (at, n int) {
	if len(b) < keyBytes {
		return 0, 0
	}
	b = b[:min(len(b), longest)]
	for p, left := x.last[x.key(b)], places; p != 0 && left > 0 && n < len(b); p, left = x.before[p], left-1 {
		there := x.file[p-1:]
		if !bytes.HasPrefix(there, b[:n+1]) {
			continue
		}
		for at = int(p - 1); n < min(len(b), len(there)) && there[n] == b[n]; {
			n++
		}
	}
	return at, n
}
