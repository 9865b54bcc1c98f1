package crdt

import "slices"

// Lists of positions are sorted by log and name each log once.

func find(ps []Pos, l LogID) (int, bool) {
	return slices.BinarySearchFunc(ps, l, func(p Pos, l LogID) int { return p.Log.Compare(l) })
}

// seqOf returns the seq that ps has for a log, or 0 if it has none.
func seqOf(ps []Pos, l LogID) uint64 {
	if i, ok := find(ps, l); ok {
		return ps[i].Seq
	}
	return 0
}

// Covers reports whether ps, which is sorted by log, reaches p or beyond.
func Covers(ps []Pos, p Pos) bool { return seqOf(ps, p.Log) >= p.Seq }

// union returns the larger seq of a and b for each log, sorted by log.
func union(a, b []Pos) []Pos {
	out := slices.Clone(a)
	for _, p := range b {
		switch i, ok := find(out, p.Log); {
		case !ok:
			out = slices.Insert(out, i, p)
		case out[i].Seq < p.Seq:
			out[i].Seq = p.Seq
		}
	}
	return out
}
