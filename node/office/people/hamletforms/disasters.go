package hamletforms

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file finds the disaster that a form belongs to, and that disaster's households.

const (
	// disasterDays is how long after its first day a disaster is still proposed.
	disasterDays = 30
	// fittingDays is how far a head's day may be from a disaster's first without a question.
	fittingDays = 3
	// waitingDays is the longest that a form is believed to have waited on a phone.
	waitingDays = 90
)

var (
	errOtherDay = node.Errorf(node.Conflict,
		"Ngày trên phiếu không khớp với đợt thiên tai. Hãy xem lại ngày; nếu là đợt mới, hãy báo đợt đó trước.",
		"the form's day doesn't fit the disaster; check the day, and first report a disaster that is new")
	errTwoDisasters = node.Errorf(node.Conflict, "Phiếu này có thể thuộc đợt thiên tai khác. Hãy xem lại ngày.",
		"the form may belong to another disaster; check the day")
)

// disaster is a report with its households. Without a report it has those that were entered for the weeks around a day.
type disaster struct {
	damages.Disaster
	report string
	list   damages.List
	homes  map[crdt.RecordID]*damages.Household // by entry; nil until one is looked for
}

// lists reads each disaster's households once.
type lists struct {
	part.Env
	ctx    context.Context
	desk   *reports.Desk
	events []reports.Report     // the latest first; nil until they are read
	read   map[string]*disaster // by report, or by day
}

func newLists(ctx context.Context, env part.Env, desk *reports.Desk) *lists {
	return &lists{Env: env, ctx: ctx, desk: desk, read: map[string]*disaster{}}
}

// daysAfter returns "" for a text that is no day.
func daysAfter(day string, n int) string {
	if date, err := time.Parse(time.DateOnly, day); err == nil {
		return date.AddDate(0, 0, n).Format(time.DateOnly)
	}
	return ""
}

// between returns the disasters that began from one day to another, the latest first. A closed one takes late forms.
func (l *lists) between(from, to string) ([]reports.Report, error) {
	if l.events == nil {
		all, err := l.desk.List()
		if err != nil {
			return nil, err
		}
		isOther := func(r reports.Report) bool { return r.BeganMS == 0 }
		l.events = slices.DeleteFunc(append([]reports.Report{}, all...), isOther)
		slices.SortFunc(l.events, func(a, b reports.Report) int { return cmp.Compare(b.BeganMS, a.BeganMS) })
	}
	isOutside := func(r reports.Report) bool { return r.From < from || r.From > to }
	return slices.DeleteFunc(slices.Clone(l.events), isOutside), nil
}

// on returns the last disaster that had begun by a day.
func (l *lists) on(day string) (*disaster, error) {
	begun, err := l.between(daysAfter(day, -disasterDays), day)
	if err != nil || len(begun) == 0 {
		d, failed := l.of("", day)
		return d, cmp.Or(err, failed)
	}
	return l.of(begun[0].ID, day)
}

func (l *lists) of(report, day string) (d *disaster, err error) {
	if d = l.read[cmp.Or(report, day)]; d != nil {
		return d, nil
	}
	if d = (&disaster{report: report}); report != "" {
		d.list, d.Disaster, err = l.desk.Households(l.ctx, report)
	} else {
		around := []damages.Disaster{{FirstDay: daysAfter(day, 1-disasterDays), Wanted: true}, {FirstDay: day, Wanted: true}}
		d.list, err = damages.Read(l.ctx, l.Unfiltered, l.Pack(), l.Scope, around)
	}
	if err == nil {
		l.read[cmp.Or(report, day)] = d
	}
	return d, err
}

// householdOf returns the household of an entry. For a deleted one it returns that of one of the other IDs, or of the
// same name, or nil.
func (l *lists) householdOf(entry engine.Held, ids []crdt.RecordID) (*damages.Household, error) {
	day := damageDay.Get(entry.Values)
	near, err := l.between(daysAfter(day, -disasterDays), daysAfter(day, fittingDays))
	if err != nil {
		return nil, err
	}
	if !entry.Deleted {
		ids = ids[:1]
	}
	for _, r := range append(near, reports.Report{}) {
		d, err := l.of(r.ID, day)
		if err != nil {
			return nil, err
		}
		if d.homes == nil {
			d.homes = d.list.ByEntry()
		}
		for _, id := range ids {
			if home := d.homes[id]; home != nil {
				return home, nil
			}
		}
	}
	d, err := l.on(day)
	if err != nil || !entry.Deleted {
		return nil, err
	}
	return d.list.Find(l.Pack(), entry.Values), nil
}

func (s *Service) dayAt(ms int64) string {
	return time.UnixMilli(ms).In(s.Pack().Zone()).Format(time.DateOnly)
}

// isCredible reports whether a form can be about a day.
func (v *visit) isCredible(f received, day string) bool {
	receipt := v.dayAt(forms.Received.Get(f.values))
	return day <= receipt && day >= daysAfter(receipt, -waitingDays)
}

// isNear reports whether a head's day fits a disaster's first.
func isNear(said, first string) bool {
	return first >= daysAfter(said, -fittingDays) && first <= daysAfter(said, fittingDays)
}

// dayFor returns the day by which a form's disaster is chosen, and why an officer has to check it, if she has to. said
// is the head's day, which a form of 1.3.0 lacks, and given is the officer's.
func (v *visit) dayFor(f received, said, given string) (day string, doubt, err error) {
	receipt := v.dayAt(forms.Received.Get(f.values))
	written := v.dayAt(forms.Written.Get(f.values))
	if !v.isCredible(f, written) {
		written = receipt
	}
	if day = written; v.isCredible(f, said) {
		day = said
	}
	fits := func(first string) bool { return said == "" && first <= written || said != "" && isNear(said, first) }
	if given != "" {
		if !fits(given) {
			doubt = errOtherDay
		}
		return given, doubt, nil
	}
	possible, err := v.lists.between(daysAfter(day, -disasterDays), receipt)
	fitting := slices.DeleteFunc(slices.Clone(possible), func(r reports.Report) bool { return !fits(r.From) })
	thatDay := slices.DeleteFunc(slices.Clone(fitting), func(r reports.Report) bool { return r.From != said })
	switch {
	case said != "" && said != day, len(possible) > 0 && len(fitting) == 0:
		doubt = errOtherDay
	case said == "" && len(possible) > 1, len(fitting) > 1 && len(thatDay) != 1:
		doubt = errTwoDisasters
	case len(fitting) == 1:
		day = fitting[0].From
	}
	return day, doubt, err
}
