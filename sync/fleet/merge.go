package fleet

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Received is a run of heartbeats with when and how it reached the province.
type Received struct {
	Run    *Run
	GotMin uint64 // when it arrived, in minutes since 1970
	Direct bool   // the machine delivered it itself
}

// Merge combines what two members of a province know of one machine. runs are the machine's heartbeats
// that either of them holds, in order. Members that merge each other's results end with the same value.
//
// What follows from heartbeats depends on the order in which they came, so it can't be combined field by
// field. The version with the longer history is taken whole, and then takes in the heartbeats that it lacks.
func Merge(a, b Machine, runs []Received) Machine {
	if compareHistory(a, b) < 0 {
		a, b = b, a
	}
	for _, r := range runs {
		a, _ = a.Take(r.Run, time.UnixMilli(msOf(r.GotMin)), r.Direct)
	}
	if b.Last.Number > a.Last.Number { // its run has expired
		a.follow(b.Last)
	}
	if a.Last.Number == b.Last.Number && a.Last.Codes == 0 { // An older member drops the codes.
		a.Last.Codes, a.CodesSinceMS = b.Last.Codes, b.CodesSinceMS
	}
	if a.Last.Number == b.Last.Number { // It drops the checklist too.
		a.Last.Readiness = cmp.Or(a.Last.Readiness, b.Last.Readiness)
		a.Last.OpenItems = cmp.Or(a.Last.OpenItems, b.Last.OpenItems)
	}
	for _, s := range b.Held {
		a.Held, _ = a.Held.Add(s.First, s.Last)
	}
	return a.WithContacts(b)
}

// compareHistory orders two hub members' summaries of one machine, so that Merge can prefer the longer history. It is a
// total order, so that all members prefer the same one.
func compareHistory(a, b Machine) int {
	order := cmp.Or(
		cmp.Compare(cmp.Or(b.FirstMS, math.MaxInt64), cmp.Or(a.FirstMS, math.MaxInt64)),
		cmp.Compare(a.Held.count(), b.Held.count()),
		Earlier(a.Last, b.Last),
	)
	if order != 0 {
		return order
	}
	return bytes.Compare(a.history(), b.history())
}

// Earlier is positive if a heartbeat reached the province before another copy of it, and negative if after.
// Within one minute, the copy that the machine itself brought counts as the first.
func Earlier(a, b Heard) int {
	switch {
	case a.GotMin != b.GotMin || a.Direct == b.Direct:
		return cmp.Compare(b.GotMin, a.GotMin)
	case a.Direct:
		return 1
	}
	return -1
}

// history returns the machine's summary as JSON without its contact times and checkpoints, to break ties in Merge.
func (m Machine) history() []byte {
	m.Touched, m.TouchMS, m.FirstMS, m.Checkpoints = Hours{}, 0, 0, nil
	m.CopiedSinceMS, m.CopiedMS = 0, 0
	b, _ := json.Marshal(m) // it is plain data
	return b
}

func (s Spans) count() (n uint64) {
	for _, x := range s {
		n += x.Last - x.First + 1
	}
	return n
}

// WithContacts returns m with the contact times and checkpoints added from other, another hub member's summary of it.
func (m Machine) WithContacts(other Machine) Machine {
	m.Touched, m.TouchMS = m.Touched.With(other.Touched), max(m.TouchMS, other.TouchMS)
	if m.FirstMS == 0 || other.FirstMS != 0 && other.FirstMS < m.FirstMS {
		m.FirstMS = other.FirstMS
	}
	m.mergeCopy(other)
	for scope, at := range other.Checkpoints {
		m.HoldsCheckpoint(scope, at)
	}
	return m
}

// HoldsCheckpoint records that the machine has a checkpoint, and reports whether it is newer than the last.
func (m *Machine) HoldsCheckpoint(scope crdt.Scope, at crdt.Cite) bool {
	if at.Compare(m.Checkpoints[scope]) <= 0 {
		return false
	}
	next := map[crdt.Scope]crdt.Cite{} // copies of the machine share the old map
	maps.Copy(next, m.Checkpoints)
	next[scope], m.Checkpoints = at, next
	return true
}
