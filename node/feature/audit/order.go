package audit

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
)

type event struct {
	Act
	stamp   crdt.Stamp
	filedMS int64 // its place among other machines' events
}

// newestFirst orders each machine's events by their stamps, and interleaves the machines by time. Stamps can't do that
// too, because they stay in the future after a leap.
func newestFirst(events []event) (all []Act) {
	slices.SortFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.stamp, b.stamp), slices.Compare(a.Record[:], b.Record[:]))
	})
	// After a setback, an event is filed with the one before it.
	previous := map[string]int64{}
	for i, e := range events {
		if back := previous[e.Where] - e.AtMS; back < 0 || back > clock.MaxDowntime.Milliseconds() {
			previous[e.Where] = e.AtMS
		}
		events[i].filedMS = previous[e.Where]
	}
	// A longer way back ends a leap, whose events are filed with the one after them.
	slices.Reverse(events)
	for i, e := range events {
		previous[e.Where] = min(previous[e.Where], e.filedMS)
		events[i].filedMS = previous[e.Where]
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(b.filedMS, a.filedMS) })
	for _, e := range events {
		all = append(all, e.Act)
	}
	return all
}
