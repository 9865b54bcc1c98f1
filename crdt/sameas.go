package crdt

import (
	"bytes"
	"slices"
)

// Same returns the group of records that people have marked as duplicates of id, including id, sorted. The first is the
// group's id. edges returns the ids in a record's SameAs set. One save makes both records of a pair name each other,
// and the pair counts only while both do. So every member yields the same group, and removing either direction undoes
// the pair.
func Same(id RecordID, edges func(RecordID) []RecordID) []RecordID {
	named := map[RecordID]map[RecordID]bool{}
	names := func(id RecordID) map[RecordID]bool {
		if named[id] == nil {
			named[id] = map[RecordID]bool{}
			for _, other := range edges(id) {
				named[id][other] = true
			}
		}
		return named[id]
	}
	group, in := []RecordID{id}, map[RecordID]bool{id: true}
	for i := 0; i < len(group); i++ {
		for other := range names(group[i]) {
			if !in[other] && names(other)[group[i]] {
				group, in[other] = append(group, other), true
			}
		}
	}
	slices.SortFunc(group, func(a, b RecordID) int { return bytes.Compare(a[:], b[:]) })
	return group
}

// SameAsElem encodes a record's id as an element of the SameAs set: a CBOR byte string of 16 bytes.
func SameAsElem(id RecordID) []byte { return append([]byte{0x50}, id[:]...) }

// ParseSameAs decodes an element of the SameAs set into the duplicate record's id. It returns false if it is malformed.
func ParseSameAs(elem []byte) (RecordID, bool) {
	if !isRecordID(elem) {
		return RecordID{}, false
	}
	return RecordID(elem[1:]), true
}

// Group reads one field of several duplicate records, as if all their visible writes were in one cell. priors is nil,
// or has each cell's [Reader.Prior].
func (rd Reader) Group(cells []Cell, priors []func() []Write, p Policy) Reading {
	var all Reading
	for i, c := range cells {
		rd.Prior = nil
		if priors != nil {
			rd.Prior = priors[i]
		}
		r := rd.Cell(c, p)
		all.Siblings = append(all.Siblings, r.Siblings...)
		all.Hidden = append(all.Hidden, r.Hidden...)
		all.Lost = union(all.Lost, r.Lost)
		all.Waiting = append(all.Waiting, r.Waiting...)
	}
	rd.order(all.Siblings, p)
	all.Conflict = rd.differ(all.Siblings)
	all.Review = all.waits(p)
	all.Provisional = len(all.Siblings) > 0 && all.Siblings[0].Provisional
	return all
}
