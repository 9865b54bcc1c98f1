package reports

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// keepEarlierGroups files together the threads that an earlier release showed its officers as one report, unless a
// person has decided otherwise. That release wrote a commune's running totals under the first ID of nearTime, so taking
// its threads apart would count the same people twice. Nothing here joins two communes, or two disasters that this
// release has begun and answered.
func (f *folder) keepEarlierGroups() {
	file := func(id, under string) {
		if f.filed[id] == "" && !f.separate[pairKey(id, under)] && !slices.Contains(f.path(under), id) {
			f.filed[id] = under
		}
	}
	for rest := f.sorted(); len(rest) > 0; {
		first, _ := eventOf(rest[0].id)
		end, _ := slices.BinarySearchFunc(rest, first.Add(nearTime).Format(eventID), func(t *thread, last string) int {
			if t.id <= last {
				return -1
			}
			return 1
		})
		group := rest[:max(end, 1)]
		rest = rest[len(group):]
		main := group[max(0, slices.IndexFunc(group, (*thread).wasRequestedEarlier))]
		for _, t := range group {
			if t.earlier && (main.earlier || len(t.answers) == 0 && !t.wasRequestedEarlier()) {
				file(t.id, main.id)
			}
		}
	}
	for _, t := range f.sorted() {
		for _, a := range filter(t.answers, func(a answer) bool { return a.covers == "" }) {
			for _, id := range f.coveredBy(a) {
				if f.threads[id].request != nil && t.request == nil {
					file(t.id, id) // It goes on answering the request.
				} else {
					file(id, t.id)
				}
			}
		}
	}
}

func (t *thread) wasRequestedEarlier() bool {
	return t.request != nil && !requests.Kind.Has(t.request.Values)
}

// continuedByNumber is coveredBy for a release that didn't name what it saw. If the answer before this one isn't under
// the same ID, it is under one that began a little later.
func (f *folder) continuedByNumber(a answer) (ids []string) {
	hasPrevious := func(t *thread) bool {
		return slices.ContainsFunc(t.answers, func(other answer) bool { return other.number == a.number-1 })
	}
	if a.seen != "" || a.number == 1 || hasPrevious(f.threads[a.report]) {
		return nil
	}
	began, _ := eventOf(a.report)
	for _, t := range filter(f.sorted(), hasPrevious) {
		if a.report < t.id && t.id <= began.Add(nearTime).Format(eventID) {
			ids = append(ids, t.id)
		}
	}
	return ids
}

// closedBeforeAlarms reports whether a commune had sent all its answers with a release that knew no acknowledgements,
// and the province closed the report afterwards. An upgrade must not alert anybody to those.
func (d *Desk) closedBeforeAlarms(ctx context.Context, r *report, p *part) (bool, error) {
	if !r.closed || p.requestID == (crdt.RecordID{}) || !p.latest().beforeAlarms {
		return false, nil
	}
	request, err := d.Engine.Get(ctx, requests.Name(), p.requestID)
	if err != nil {
		return false, err
	}
	isNews := func(a answer) bool { return !a.beforeAlarms || a.atMS > request.UpdatedMS }
	return !requests.Kind.Has(request.Values) && !slices.ContainsFunc(p.answers, isNews), nil
}

// hiddenFrom returns the disasters that an earlier release may have shown as a part of the report that was answered.
// Its officer can't answer them anywhere else, so her numbers may be about any of them.
func (f *folder) hiddenFrom(a answer) (ids []string) {
	if a.covers != "" {
		return nil
	}
	began, _ := eventOf(a.report)
	last := began.Add(nearTime).Format(eventID)
	for _, t := range f.threads {
		if a.report < t.id && t.id <= last && 0 < t.offeredMS && t.offeredMS < a.atMS {
			ids = append(ids, t.id)
		}
	}
	return ids
}
