package search

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

func TestSortedEqualsAPlainSortForManyAndRepeatedIDs(t *testing.T) {
	for _, n := range []int{0, manyRows - 4, manyRows - 3, 5000} {
		ids := []crdt.RecordID{{0xff, 0xff, 0xff}, {15: 1}, {}} // in the last and the first bucket
		for i := range n {
			hash := sha256.Sum256(fmt.Append(nil, i%3000))
			ids = append(ids, crdt.RecordID(hash[:idBytes]))
		}
		want := slices.Compact(slices.SortedFunc(slices.Values(ids), compareIDs))
		if !slices.Equal(sorted(ids), want) {
			t.Errorf("%d ids are sorted wrongly", len(ids))
		}
	}
}
