package wire

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

// The saves of TestSegmentBytes have positional ids. These are the same saves with the ids that new records get, and
// with the alternative that node/records/engine/DESIGN.md compares them with.
func TestSegmentBytesWithRandomIDs(t *testing.T) {
	randomSeq := func(old crdt.Dot) crdt.Ref {
		return (&crdt.Entry{Log: old.Log}).RandomRef([8]byte(noise(fmt.Sprint(old.Seq))))
	}
	randomBranch := func(old crdt.Dot) crdt.Ref {
		old.Log = crdt.BranchName(old.Log, tagged(fmt.Sprint(old.Seq), nil))
		return crdt.Ref{Dot: old}
	}
	for _, c := range []struct {
		name        string
		rename      func(crdt.Dot) crdt.Ref
		saves, want int
	}{
		{"random seq", randomSeq, 1, 228},
		{"random seq", randomSeq, 300, 3394},
		{"random branch name", randomBranch, 300, 5105},
	} {
		sum := 0
		for seed := range uint64(5) {
			s := newOffice(seed+1, everyWord).saves(t, c.saves, anyField)
			entries := decoded(t, s)
			s.Entries, s.Seal.Hash = nil, entries[0].Prev
			for _, e := range entries {
				e.Prev, e.Ops[0].Record = s.Seal.Hash, c.rename(e.Ops[0].Record.Dot)
				s.Seal.Hash = s.append(t, e).Hash
			}
			b, err := EncodeSegment(s)
			if err != nil {
				t.Fatal(err)
			}
			if back, err := DecodeSegment(b); err != nil || !slices.EqualFunc(back.Entries, s.Entries, slices.Equal) {
				t.Fatalf("%s: the segment doesn't decode to its entries: %v", c.name, err)
			}
			sum += len(b)
		}
		if sum/5 != c.want {
			t.Errorf("%s, %d saves: %d B; want %d", c.name, c.saves, sum/5, c.want)
		}
	}
}
