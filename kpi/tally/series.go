package tally

import "slices"

// series holds sums by key, in order. To keep years of an office's data within a few megabytes, an entry is one uint64:
// the key, then a signed sum of sumBits. A larger sum continues in further entries with the same key.
type series []uint64

const (
	sumBits = 37
	sumMax  = 1<<(sumBits-1) - 1
)

func entry(key int32, sum int64) uint64 { return uint64(key)<<sumBits | uint64(sum)&(1<<sumBits-1) }
func keyOf(e uint64) int32              { return int32(e >> sumBits) }
func sumOf(e uint64) int64              { return int64(e<<(64-sumBits)) >> (64 - sumBits) }

func (s series) find(key int32) int {
	i, _ := slices.BinarySearch(s, entry(max(key, 0), 0))
	return i
}

func (s *series) add(key int32, n int64) {
	from := s.find(key)
	to := from
	for ; to < len(*s) && keyOf((*s)[to]) == key; to++ {
		n += sumOf((*s)[to])
	}
	entries := make([]uint64, 0, 1)
	for n != 0 {
		part := max(-sumMax, min(n, sumMax))
		entries, n = append(entries, entry(key, part)), n-part
	}
	if from == to && len(*s) == cap(*s) { // append would leave up to half of it unused
		*s = append(make(series, 0, len(*s)+len(*s)/8+2), *s...)
	}
	*s = slices.Replace(*s, from, to, entries...)
}

func (s series) within(r Range) series { return s[s.find(int32(r.From)):s.find(int32(r.To)+1)] }

func (s series) sum(r Range) (sum int64) {
	for _, e := range s.within(r) {
		sum += sumOf(e)
	}
	return sum
}
