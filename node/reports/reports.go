// Package reports lets a province request a workbook of figures from its communes, and lets them answer. Templates,
// requests and answers are records in each commune's scope, so they travel over any connection or by USB drive. Package
// form interprets the workbook, and package sources fills it in.
package reports

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/savetime"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/reports/sources"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
)

// Engine is what reports need of a node's records.
type Engine interface {
	sources.Records
	EachPlaced(collection string, f func(engine.Placed) error) error
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	Draft(officer, key string) (form []byte, atMS int64, err error)
	PutDraft(officer, key string, form []byte) error
	Figures() *figures.Figures
	Position() uint64
}

// ScopedRecords reads one commune's records at a province. *engine.Engine implements it.
type ScopedRecords interface {
	EachInScope(*schema.Collection, crdt.Scope, func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
}

// Desk manages the reports of one node. SaveIn is set at a province, and Office at an office.
type Desk struct {
	Engine Engine
	Pack   func() *schema.Pack
	Now    func() time.Time
	Office string
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Scoped ScopedRecords // for a preview's trial numbers; without it there are none
	// Unconfirmed, unless nil, returns the communes that a restored province may have asked, by the report's ID.
	Unconfirmed func(collection string) (map[string][]crdt.Scope, error)
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)
	// Centre is set beside SaveIn at the centre, where provinces take the place of communes.
	Centre bool

	editing sync.Mutex // held from reading a draft to writing it
	kept    cache
	trials  sync.Map // trialRecords by collection
}

// report is a requested report with each commune's part. An office knows only its own part.
type report struct {
	id, title       string
	template, marks string
	ties            string   // empty if the request is built in, or older than ties
	off             []string // the keys of the lines whose sums are switched off
	series          string
	from, to        string
	askedMS         int64 // 0: a commune began it
	disaster        bool
	closed          bool
	fromCentre      bool
	aliases         []string
	parts           map[crdt.Scope]*part
	draw            func() ([]byte, error) // makes the template of a periodic report; nil for all others
}

// part holds one commune's state in a requested report, such as its deadline and its answers.
type part struct {
	answeredMS int64 // of the latest answer that isn't dated in the future; 0 if there is none

	scope             crdt.Scope
	dueMS, remindedMS int64
	arrived           bool
	unconfirmed       bool     // the commune has no request, but may have been meant to get one
	answers           []answer // the oldest first
}

// answer is one submission. It is never changed, and readers merge it with the commune's others.
type answer struct {
	id           crdt.RecordID
	number, atMS int64
	final        bool
	undecided    int64 // how many of its records waited for a decision
}

func (p *part) latest() answer {
	if len(p.answers) == 0 {
		return answer{}
	}
	return p.answers[len(p.answers)-1]
}

func (r *report) part(scope crdt.Scope, dueMS int64) *part {
	if r.parts[scope] == nil {
		r.parts[scope] = &part{scope: scope, dueMS: dueMS}
	}
	return r.parts[scope]
}

// own returns this office's part of the report. At a province, it returns the first commune's.
func (r *report) own() *part { return r.parts[slices.Min(slices.Collect(maps.Keys(r.parts)))] }

func (r *report) class() crdt.Class {
	if r.disaster {
		return crdt.ClassUrgent
	}
	return crdt.ClassRecords
}

func (d *Desk) now() time.Time { return d.Now().In(d.Pack().Zone()) }

func (d *Desk) at(ms int64) time.Time { return time.UnixMilli(ms).In(d.Pack().Zone()) }

// requested puts a report together from its requests, without the answers.
func requested(copies []engine.Placed) *report {
	// A commune that the centre's request was taken back from has a closed copy without the centre's mark.
	if slices.ContainsFunc(copies, func(c engine.Placed) bool { return requests.FromCentre.Get(c.Values) }) {
		copies = slices.DeleteFunc(copies, func(c engine.Placed) bool {
			return requests.Closed.Get(c.Values) && !requests.FromCentre.Get(c.Values)
		})
	}
	v := copies[0].Values
	r := &report{
		id: requests.Report.Get(v), title: requests.Title.Get(v), template: requests.Template.Get(v),
		marks: joined(requests.Marks.Get(v)), series: requests.Series.Get(v), from: requests.From.Get(v),
		to: requests.To.Get(v), disaster: requests.Disaster.Get(v), askedMS: copies[0].MadeMS,
		ties:   joined(requests.Ties.Get(v)),
		closed: downlink.Withdrawn(copies, requests.Closed), parts: map[crdt.Scope]*part{},
	}
	r.off = switchedOff(copies)
	for _, record := range copies {
		p := r.part(record.Scope, requests.DueMS.Get(record.Values))
		r.fromCentre = r.fromCentre || requests.FromCentre.Get(record.Values)
		p.remindedMS, p.arrived = requests.RemindedMS.Get(record.Values), record.Arrived
	}
	return r
}

func (d *Desk) all() ([]*report, error) {
	asked, err := requests.List(d.Engine)
	if err != nil {
		return nil, err
	}
	byID := map[string]*report{}
	for _, copies := range downlink.Group(asked, requests.Report.Get) {
		r := requested(copies)
		byID[r.id] = r
	}
	if err := d.addUnconfirmed(byID); err != nil {
		return nil, err
	}
	// The answers are large, so they are read one at a time.
	err = d.Engine.EachPlaced(answersCollection, func(x engine.Placed) error {
		id := answers.Report.Get(x.Values)
		began, event := eventOf(id)
		if byID[id] == nil && event {
			byID[id] = d.event(began)
		}
		if r := byID[id]; r != nil && (event || r.parts[x.Scope] != nil) {
			p := r.part(x.Scope, began.Add(disasterEvery).UnixMilli())
			if n := answers.Number.Get(x.Values); n > 0 {
				final, undecided := answers.Final.Get(x.Values), max(answers.Undecided.Get(x.Values), 0)
				p.answers = append(p.answers, answer{x.ID, n, x.MadeMS, final, undecided})
			}
			p.arrived = p.arrived || p.remindedMS == 0
		}
		return nil
	})
	nowMS := d.Now().UnixMilli()
	horizonMS := savetime.Horizon(nowMS)
	all := mergeEvents(slices.SortedFunc(maps.Values(byID), func(a, b *report) int { return cmp.Compare(a.id, b.id) }))
	for _, r := range all {
		for _, p := range r.parts { // by number first, as a clock may be wrong
			slices.SortFunc(p.answers, func(a, b answer) int {
				return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.atMS, b.atMS), bytes.Compare(a.id[:], b.id[:]))
			})
			for _, a := range p.answers {
				if a.atMS <= horizonMS {
					p.answeredMS = a.atMS
				}
			}
			if r.disaster && p.dueMS > horizonMS+disasterEvery.Milliseconds() { // It was begun under a wrong clock.
				p.dueMS = nowMS
			}
		}
	}
	return all, err
}

// addUnconfirmed counts the communes as missing whose requests a restored province may have lost.
func (d *Desk) addUnconfirmed(byID map[string]*report) error {
	if d.Unconfirmed == nil {
		return nil
	}
	unconfirmed, err := d.Unconfirmed(requests.Name())
	for id, r := range byID {
		for _, scope := range unconfirmed[id] {
			r.part(scope, r.own().dueMS).unconfirmed = true
		}
	}
	return err
}

var errNoReport = node.Errorf(node.NotFound, "Không có báo cáo này trên máy này.", "there is no such report on this machine")

func (d *Desk) find(id string) (*report, error) {
	if r, err := d.periodic(id); r != nil || err != nil {
		return r, err
	}
	all, err := d.all()
	if err != nil {
		return nil, err
	}
	for _, r := range all {
		if r.id == id || slices.Contains(r.aliases, id) {
			return r, nil
		}
	}
	return nil, errNoReport
}

// due is when a commune's next answer is due; 0 if none is.
func (r *report) due(p *part) int64 {
	switch last := p.latest(); {
	case r.closed || last.final || last.number > 0 && !r.disaster:
		return 0
	case p.answeredMS > 0:
		return p.answeredMS + disasterEvery.Milliseconds()
	}
	return p.dueMS
}

// owes reports whether a commune has yet to answer: at all, or for today in a disaster.
func (d *Desk) owes(r *report, p *part) bool {
	return r.due(p) > 0 && d.at(p.latest().atMS).Format(time.DateOnly) != d.now().Format(time.DateOnly)
}

// Report is the summary of a report in the list of reports.
type Report struct {
	ID         string `json:"id"`
	Title      string `json:"title"`
	From       string `json:"from" doc:"The period's first day."`
	To         string `json:"to"`
	Disaster   bool   `json:"disaster" doc:"It is sent daily, ahead of everything else."`
	Closed     bool   `json:"closed"`
	AskedMS    int64  `json:"asked_ms" doc:"0: a commune began it."`
	DueMS      int64  `json:"due_ms" doc:"Of the next answer; 0: none is due."`
	RemindedMS int64  `json:"reminded_ms" doc:"0: no reminder is unanswered."`
	SentMS     int64  `json:"sent_ms" doc:"Of the latest answer; 0: none."`
	Communes   int    `json:"communes"`
	Answered   int    `json:"answered" doc:"Communes that have answered at least once."`
	Missing    int    `json:"missing" doc:"Communes that owe an answer; at an office, 0 or 1."`
	FromCentre bool   `json:"from_centre,omitempty" doc:"The province has passed it on from the centre."`
	Households bool   `json:"households,omitempty" doc:"An office's list of affected households offers it numbers."`

	Approval string `json:"approval,omitempty" enum:"approved,outdated" doc:"In the list: of its total for the centre."`
}

func (d *Desk) summary(r *report) Report {
	s := Report{ID: r.id, Title: r.title, From: r.from, To: r.to, Disaster: r.disaster, Closed: r.closed, AskedMS: r.askedMS, Communes: len(r.parts)}
	s.FromCentre, s.Households = r.fromCentre, r.countsHouseholds()
	for _, p := range r.parts {
		if due := r.due(p); due > 0 {
			s.DueMS = min(cmp.Or(s.DueMS, due), due)
		}
		s.SentMS, s.Answered = max(s.SentMS, p.latest().atMS), s.Answered+min(len(p.answers), 1)
		if d.owes(r, p) {
			if s.Missing++; p.remindedMS > p.answeredMS {
				s.RemindedMS = max(s.RemindedMS, p.remindedMS)
			}
		}
	}
	return s
}

// List is all reports: running disasters, then what is due by its deadline, then the newest.
func (d *Desk) List() ([]Report, error) {
	all, err := d.all()
	if err != nil {
		return nil, err
	}
	approved, err := d.latestApprovals()
	list := make([]Report, len(all))
	for i, r := range all {
		list[i] = d.summary(r)
		list[i].Approval = r.approvalState(approved)
	}
	rank := func(r Report) int {
		return slices.Index([]bool{r.DueMS > 0 && r.Disaster, r.DueMS > 0, true}, true)
	}
	slices.SortStableFunc(list, func(a, b Report) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.DueMS, b.DueMS), cmp.Compare(max(b.SentMS, b.AskedMS), max(a.SentMS, a.AskedMS)))
	})
	return list, err
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
