package crdt

import "slices"

// find returns the index of log l in ps, or where to insert it. Position lists are sorted by log, without duplicates.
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

// union merges two lists of log positions into one, sorted by log, that has the larger seq for each log.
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
