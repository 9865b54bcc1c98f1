package reports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/damages"
)

// CoversCasualties reports whether an office has sent a disaster report that covers an entry of its list of affected
// households. The report must have counted, at some time, as many casualties as that disaster's whole list has, since
// a smaller number may be about other people. It checks no rights.
func (d *Desk) CoversCasualties(ctx context.Context, entry crdt.RecordID) (bool, error) {
	records, readable := d.Engine.(damages.Records)
	all, err := d.disasters()
	if err != nil || !readable {
		return false, err
	}
	all = filter(all, func(r *report) bool { return r.disaster && len(r.parts) > 0 && len(r.own().answers) > 0 })
	all = filter(all, func(r *report) bool { // A report on livestock must not draw entries away from the right one.
		asked, failed := d.askedIn(ctx, r)
		err = cmp.Or(err, failed)
		return slices.ContainsFunc(asked, topic.isCasualty)
	})
	if err != nil {
		return false, err
	}
	for _, r := range slices.Backward(all) {
		var disasters []damages.Disaster
		for _, other := range all {
			// A report on a province's own form may have no first day.
			day := cmp.Or(other.from, d.at(other.own().answers[0].atMS).Format(time.DateOnly))
			disasters = append(disasters, damages.Disaster{ID: other.id, FirstDay: day, Wanted: other == r})
		}
		list, err := damages.Read(ctx, records, d.Pack(), r.own().scope, disasters)
		if err != nil {
			return false, err
		}
		// A report that was last sent before the entry's day is about an earlier disaster.
		day, listed := list.DayOf(entry)
		if !listed || d.at(r.own().latest().atMS).Format(time.DateOnly) < day {
			continue
		}
		m, err := d.merge(ctx, r, r.own())
		if isUnreadable(err) {
			continue
		} else if err != nil {
			return false, err
		}
		if m.hasCounted(list) {
			return true, nil
		}
	}
	return false, nil
}

// hasCounted reports whether the report has, or one of its answers had, a list's casualties. A missing person may be
// reported as dead, and an injured one as either.
func (m *merged) hasCounted(list damages.List) bool {
	totals := list.Totals()
	dead, missing, injured := totals["D8"].Value, totals["D9"].Value, totals["D10"].Value
	covers := func(t Toll) bool {
		return t.Dead.High >= dead && t.Dead.High+t.Missing.High >= dead+missing &&
			t.Dead.High+t.Missing.High+t.Injured.High >= dead+missing+injured
	}
	return covers(m.toll()) || slices.ContainsFunc(m.history, func(v *revision) bool {
		one := []*revision{v}
		return covers(Toll{m.peak(topicDead, one), m.peak(topicMissing, one), m.peak(topicInjured, one)})
	})
}
