package reports

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// This file puts disasters together from the records that name them, and from people's decisions on where they belong.

// nearTime is how close two disasters must have begun for a merge to be proposed.
const nearTime = 72 * time.Hour

// thread is all that one commune's scope has under one disaster's ID. It is merged and moved as a whole.
type thread struct {
	id, kind  string
	request   *engine.Placed
	answers   []answer
	notices   []notice // at the centre
	begun     bool     // the commune has begun it
	offeredMS int64    // when it was first requested or begun; 0 if that isn't known
	earlier   bool     // an earlier release has begun or requested it
}

// folder has one commune's threads, and the decisions about them.
type folder struct {
	threads    map[string]*thread
	filed      map[string]string // the disaster into which one was merged; its own ID after an undo
	moved      map[string]string // likewise, for a single thread
	byProvince map[string]bool   // the merges that the province has made
	separate   map[string]bool   // by pairKey
	threadOf   map[string]string // the ID under which each answer was saved, by its own

	lastFiling int64 // its number, if all disasters were read
}

// disasterIndex collects the records of all disasters on the built-in form.
type disasterIndex struct {
	folders map[crdt.Scope]*folder
	kinds   map[string][]string // by ID
}

func (x *disasterIndex) folder(scope crdt.Scope) *folder {
	if x.folders[scope] == nil {
		x.folders[scope] = &folder{
			threads: map[string]*thread{}, filed: map[string]string{}, separate: map[string]bool{},
			threadOf: map[string]string{}, moved: map[string]string{}, byProvince: map[string]bool{},
		}
	}
	return x.folders[scope]
}

// thread returns nil unless the ID is that of a disaster.
func (x *disasterIndex) thread(scope crdt.Scope, id, kind string) *thread {
	if _, is := eventOf(id); !is {
		return nil
	}
	threads := x.folder(scope).threads
	t := cmp.Or(threads[id], &thread{id: id})
	if threads[id] = t; kindNames[kind] != "" {
		t.kind, x.kinds[id] = kind, append(x.kinds[id], kind)
	}
	return t
}

// addRequest takes a request if it is about a disaster, and reports whether it did.
func (x *disasterIndex) addRequest(record engine.Placed) bool {
	t := x.thread(record.Scope, requests.Report.Get(record.Values), requests.Kind.Get(record.Values))
	if t != nil {
		t.request, t.earlier, t.offeredMS = &record, !requests.Kind.Has(record.Values), record.MadeMS
	}
	return t != nil
}

// addAnswer is like addRequest. An answer without a number only begins a disaster.
func (x *disasterIndex) addAnswer(record engine.Placed) bool {
	t := x.thread(record.Scope, answers.Report.Get(record.Values), answers.Kind.Get(record.Values))
	if a := readAnswer(record); t != nil && a.number > 0 {
		t.answers, x.folder(record.Scope).threadOf[a.id.String()] = append(t.answers, a), t.id
	} else if t != nil {
		t.begun, t.earlier = true, t.earlier || !answers.Kind.Has(record.Values)
		t.offeredMS = min(cmp.Or(t.offeredMS, record.MadeMS), record.MadeMS)
	}
	return t != nil
}

// addFilings applies the decisions in the order of their numbers. Of two with the same number, the province's stands.
func (x *disasterIndex) addFilings(from fields.Records) error {
	own, errOwn := filings.List(from)
	above, errAbove := provinceFilings.List(from)
	all := append(own, above...)
	slices.SortStableFunc(all, func(a, b engine.Placed) int {
		return cmp.Compare(filings.Number.Get(a.Values), filings.Number.Get(b.Values))
	})
	for _, record := range all {
		f, id, other := x.folder(record.Scope), filings.Report.Get(record.Values), filings.Other.Get(record.Values)
		f.lastFiling = filings.Number.Get(record.Values)
		x.kinds[other] = append(x.kinds[other], filings.Kind.Get(record.Values))
		switch _, isDisaster := eventOf(other); {
		case !isDisaster:
		case filings.Separate.Get(record.Values):
			f.separate[pairKey(id, other)] = true
		case filings.Moved.Get(record.Values):
			f.moved[id] = other
		default:
			f.filed[id], f.byProvince[id] = other, record.ID == provinceFilings.IDOf(record.Scope, id)
		}
	}
	return cmp.Or(errOwn, errAbove)
}

func pairKey(a, b string) string { return min(a, b) + " " + max(a, b) }

// path returns an ID and those that it was merged into in turn. The last is the disaster that it counts for. If two
// machines have merged in opposite directions, that is the earliest in their circle.
func (f *folder) path(id string) (path []string) {
	for !slices.Contains(path, id) {
		path, id = append(path, id), cmp.Or(f.filed[id], id)
	}
	earliest := slices.Min(path[slices.Index(path, id):])
	return path[:slices.Index(path, earliest)+1]
}

// pathOf is like path for a thread, which may have been moved first.
func (f *folder) pathOf(id string) []string { return f.path(cmp.Or(f.moved[id], id)) }

func (f *folder) isMoved(t *thread) bool { return f.pathOf(t.id)[0] != t.id }

// resolve returns the disaster that a thread counts for.
func (f *folder) resolve(id string) string {
	path := f.pathOf(id)
	return path[len(path)-1]
}

func (f *folder) sorted() []*thread {
	return slices.SortedFunc(maps.Values(f.threads), func(a, b *thread) int { return cmp.Compare(a.id, b.id) })
}

// disastersOf returns a report for each disaster that a thread counts for.
func (d *Desk) disastersOf(x *disasterIndex) map[string]*report {
	byID, aliasOf := map[string]*report{}, map[string]*report{}
	for _, scope := range slices.Sorted(maps.Keys(x.folders)) {
		f := x.folders[scope]
		f.keepEarlierGroups()
		for _, t := range f.sorted() {
			id := f.resolve(t.id)
			if byID[id] == nil {
				byID[id] = d.event(id, x.kinds[id]...)
			}
			r := byID[id]
			p := r.part(scope, r.began.Add(disasterEvery).UnixMilli())
			p.folder, p.threads = f, append(p.threads, t)
			for _, alias := range f.pathOf(t.id) {
				if aliasOf[alias] == nil || f.byProvince[alias] {
					aliasOf[alias] = r
				}
			}
		}
		f.distributeAnswers(scope, byID)
	}
	for _, alias := range slices.Sorted(maps.Keys(aliasOf)) {
		if r := aliasOf[alias]; byID[alias] == nil {
			r.aliases = append(r.aliases, alias)
		}
	}
	for _, r := range byID {
		r.applyRequests()
	}
	return byID
}

// distributeAnswers gives each answer to its disaster. One that was sent for several threads which have been separated
// again goes to all of theirs, since nobody knows which one its news was about.
func (f *folder) distributeAnswers(scope crdt.Scope, byID map[string]*report) {
	for _, t := range f.threads {
		for _, a := range t.answers {
			disasters := map[string]bool{f.resolve(t.id): true}
			for _, id := range append(f.coveredBy(a), f.hiddenFrom(a)...) {
				disasters[f.resolve(id)] = true
			}
			if a.isTotal { // A total stays with the request that it answers.
				disasters = map[string]bool{f.resolve(t.id): true}
			}
			a.ambiguous = len(disasters) > 1
			for id := range disasters {
				p := byID[id].parts[scope]
				p.answers = append(p.answers, a)
			}
		}
	}
}

// coveredBy returns the IDs of the threads whose answers an answer continues.
func (f *folder) coveredBy(a answer) (ids []string) {
	if a.covers != "" {
		return filter(strings.Fields(a.covers), func(id string) bool { return f.threads[id] != nil })
	}
	for seen := range strings.FieldsSeq(a.seen) { // An earlier release names only the answers.
		if id, known := f.threadOf[seen]; known {
			ids = append(ids, id)
		}
	}
	return append(ids, f.continuedByNumber(a)...)
}

// applyRequests takes a disaster's deadlines and state from its requests. In each commune the disaster's own request
// counts, or else that of one which was merged into it.
func (r *report) applyRequests() {
	var copies []engine.Placed
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		var chosen *engine.Placed
		for _, t := range r.parts[scope].threads {
			if t.request != nil && (chosen == nil || t.id == r.id) {
				chosen = t.request
			}
			if t.request != nil && slices.Contains(r.ids(), t.id) && requests.FromCentre.Get(t.request.Values) {
				r.fromCentre = true
			}
		}
		if chosen != nil {
			copies = append(copies, *chosen)
		}
	}
	asked := &report{}
	if len(copies) > 0 {
		asked = requested(copies)
	}
	isOwn := func(request engine.Placed) bool { return requests.Report.Get(request.Values) == r.id }
	r.askedMS = asked.askedMS
	r.closed = asked.closed && (slices.ContainsFunc(copies, isOwn) || len(copies) == len(r.parts))
	for scope, p := range r.parts {
		active := len(p.answers) > 0 || slices.ContainsFunc(p.threads, (*thread).isUsed)
		if request := asked.parts[scope]; request != nil {
			p.requestID = request.requestID
			p.dueMS, p.remindedMS, p.arrived = request.dueMS, request.remindedMS, request.arrived
		} else if p.unasked = !active; p.unasked && len(p.notices()) == 0 && len(r.parts) > 1 {
			delete(r.parts, scope) // The centre's request was taken back from this commune.
		}
		p.arrived = p.arrived || active && p.remindedMS == 0
	}
}

func (t *thread) isUsed() bool { return t.begun || len(t.answers) > 0 }

// answeredIDs returns the threads that a commune's next answer is for. It is saved under the first. A moved report
// keeps its answers to itself, so that undoing the move takes them along.
func (r *report) answeredIDs() []string {
	var answered, others []string
	p := r.own()
	for _, t := range p.threads {
		if len(t.answers) > 0 {
			answered = append(answered, t.id)
		} else {
			others = append(others, t.id)
		}
	}
	switch {
	case len(p.threads) == 0:
		return []string{r.id}
	case len(answered) > 0 && slices.ContainsFunc(p.threads, p.folder.isMoved):
		return answered
	}
	return append(answered, others...)
}

// holderOf is like findIn, and also finds the disaster to which the last report with that ID was moved.
func holderOf(all []*report, id string) *report {
	if r := findIn(all, id); r != nil {
		return r
	}
	for _, r := range all {
		for _, p := range r.parts {
			if slices.ContainsFunc(p.threads, func(t *thread) bool { return t.id == id }) {
				return r
			}
		}
	}
	return nil
}

// mayBe reports whether two disasters began near each other, and nobody has said that they are two.
func (r *report) mayBe(other *report) bool {
	if r == other || !r.isEvent() || !other.isEvent() || r.began.Sub(other.began).Abs() > nearTime {
		return false
	}
	return !r.isSeparateFrom(other) && !other.isSeparateFrom(r)
}

func (r *report) isSeparateFrom(other *report) bool {
	own, others := r.ids(), other.ids()
	for _, p := range r.parts {
		if p.folder == nil {
			continue
		}
		for key := range p.folder.separate {
			a, b, _ := strings.Cut(key, " ")
			if slices.Contains(own, a) && slices.Contains(others, b) ||
				slices.Contains(own, b) && slices.Contains(others, a) {
				return true
			}
		}
	}
	return false
}

// near returns the disasters for which a merge with this one is proposed.
func (r *report) near(all []*report) []*report { return filter(all, r.mayBe) }
