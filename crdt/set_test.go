package crdt

import (
	"slices"
	"testing"
)

// sameAsElem encodes a record's id as an element of the SameAs set: a CBOR byte string of 16 bytes.
func sameAsElem(id RecordID) []byte { return append([]byte{0x50}, id[:]...) }

func TestARemovedElementIsForgottenOnlyBelowTheFloor(t *testing.T) {
	a := newDesk(t, 0, "A")
	a.write(aTime, "một")
	elem := sameAsElem(RecordID{4})
	a.save(aTime+2, a.record.Put(SameAs, elem, true, nil))
	if got := (Reader{}).Set(a.record.Sets[SameAs], nil); !slices.Equal(got, []string{string(elem)}) {
		t.Errorf("the same as %q", got)
	}
	if a.record.Compact([]Pos{{a.log, 2}}); len(a.record.Sets[SameAs]) != 1 {
		t.Error("what is in the set is forgotten")
	}
	a.save(aTime+3, a.record.Put(SameAs, elem, false, nil))
	if a.record.Compact([]Pos{{a.log, 2}}); len(a.record.Sets[SameAs]) != 1 {
		t.Error("forgotten before everyone knows")
	}
	if got := (Reader{}).Set(a.record.Sets[SameAs], nil); len(got) != 0 {
		t.Errorf("still the same as %q", got)
	}
	if a.record.Compact([]Pos{{a.log, 3}}); len(a.record.Sets) != 0 {
		t.Error("what was taken out is kept past the floor")
	}
}
