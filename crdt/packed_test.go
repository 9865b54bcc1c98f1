package crdt

import (
	"math/rand/v2"
	"testing"
)

func TestPackedKeepsNumbersOfEveryWidthAndNeverChanges(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	for width := range 65 {
		base, versions, want := random.Uint64(), []packed{{}}, []uint64{}
		for i := range 2*blockLen + 9 {
			want = append(want, base+random.Uint64()>>(64-width))
			versions = append(versions, versions[i].with(want[i]))
			versions[i].with(base)
		}
		last := versions[len(want)]
		for _, n := range []int{0, 1, blockLen - 1, blockLen, blockLen + 1, 2*blockLen - 1, 2 * blockLen, len(want)} {
			for _, p := range []packed{versions[n].with(7), last.prefix(n).with(7)} {
				for i, number := range append(want[:n:n], 7) {
					if p.Len != n+1 || p.at(i) != number {
						t.Fatalf("width %d: number %d of %d is %d, want %d of %d", width, i, p.Len, p.at(i), number, n+1)
					}
				}
			}
		}
	}
}

func TestPackedTakesOnlyTheBitsInWhichNeighboursDiffer(t *testing.T) {
	var p packed
	for i := range uint64(10 * blockLen) {
		p = p.with(1<<60 + i)
	}
	if want := 10 * (7*blockLen/8 + blockTrailer); len(p.Full) != want {
		t.Errorf("got %d bytes, want %d", len(p.Full), want)
	}
}
