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
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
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
	Revision(collection string) uint64
	ReadingRevision(collection string) uint64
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
	// Colleagues, unless nil, returns the office's other machines that count.
	Colleagues func() ([]roster.Colleague, error)
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)
	// Centre is set beside SaveIn at the centre, where provinces take the place of communes.
	Centre bool
	// Unguarded is needed if Engine hides records from its caller. The affected households are counted through it.
	Unguarded Engine
	// Roll, unless nil, is what households and residents are counted in, for a caller of whom SeesPeople holds.
	Roll       func() (*households.Roll, error)
	SeesPeople func(context.Context) bool
	// Replies, unless nil, returns what the hamlets were asked for a report and have answered, the oldest first.
	Replies func(report string) ([]Replies, error)
	// Sees, unless nil, reports whether the caller may see a record. It needs Unguarded.
	Sees func(ctx context.Context, collection string, values map[string]any) bool

	uplink    bool       // It reads the centre's requests as they were sent, whatever the centre has merged since.
	editing   sync.Mutex // held from reading a draft to writing it
	kept      cache
	questions cache    // small enough to stay when kept is cleared
	trials    sync.Map // trialRecords by collection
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
	began           time.Time // of a disaster on the built-in form
	kinds           []string  // likewise
	aliases         []string  // the disasters that were merged into it
	parts           map[crdt.Scope]*part
	draw            func() ([]byte, error) // makes the template of a periodic report; nil for all others
	source          *FormSource            // of an own form that was made of an attachment
}

// part holds one commune's state in a requested report, such as its deadline and its answers.
type part struct {
	answeredMS int64 // of the latest answer that isn't dated in the future; 0 if there is none

	scope             crdt.Scope
	dueMS, remindedMS int64
	requestID         crdt.RecordID
	arrived           bool
	unconfirmed       bool     // the commune has no request, but may have been meant to get one
	answers           []answer // the oldest first

	// Only a disaster has these.
	folder     *folder
	threads    []*thread
	unasked    bool     // a province has only sent notices
	ownNotices []notice // those about a form of the centre's own
}

// answer is one submission. Only an erasure changes it, and readers merge it with the commune's others.
type answer struct {
	id           crdt.RecordID
	number, atMS int64
	final        bool
	undecided    int64 // how many of its records waited for a decision
	noChannel    int64 // how many dossiers it left out of the cells by channel
	leftOut      int64 // how many rows of the portal's lists it lacked

	shortSources string // the lines of encodeShortSources
	unknownLines string // see unknownPart
	isCounted    bool   // it says how its cells were counted, as release 1.2.0 was the first to do

	erasedCells  string // its cells if they may have been erased, so that what is cached by answers follows
	report       string // the ID under which it was saved
	seen, covers string // IDs of answers and of disasters, separated by spaces
	basis        string
	recount      bool
	isTotal      bool
	outdated     bool // of a total
	beforeAlarms bool // its release knew no alarms, and marked no cells
	ambiguous    bool // it was sent for disasters that have been separated since
}

func readAnswer(record engine.Placed) answer {
	v := record.Values
	return answer{
		id: record.ID, number: answers.Number.Get(v), atMS: record.MadeMS, final: answers.Final.Get(v),
		noChannel: max(answers.NoChannel.Get(v), 0),
		undecided: max(answers.Undecided.Get(v), 0), report: answers.Report.Get(v), seen: joined(answers.Seen.Get(v)),
		covers: strings.Join(answers.Covers.Get(v), " "), basis: answers.Basis.Get(v), recount: answers.Recount.Get(v),
		outdated: answers.Outdated.Get(v), beforeAlarms: !answers.Changed.Has(v) && !answers.Covers.Has(v),
		isTotal: answers.Asked.Has(v), leftOut: max(answers.LeftOut.Get(v), 0),
		shortSources: strings.Join(answers.ShortSources.Get(v), "\n"),
		unknownLines: joined(answers.Unknown.Get(v)), isCounted: answers.Counting.Has(v),
		erasedCells: ifErased(answers.Cells.Get(v)),
	}
}

// compareAnswers orders by number first, as a clock may be wrong.
func compareAnswers(a, b answer) int {
	return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.atMS, b.atMS), bytes.Compare(a.id[:], b.id[:]))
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
		p.remindedMS, p.arrived, p.requestID = requests.RemindedMS.Get(record.Values), record.Arrived, record.ID
	}
	return r
}

// read returns the reports of some requests and answers by their IDs.
func (d *Desk) read(records fields.Records) (map[string]*report, error) {
	index := &disasterIndex{folders: map[crdt.Scope]*folder{}, kinds: map[string][]string{}}
	asked, err := requests.List(records)
	if err != nil {
		return nil, err
	}
	byID := map[string]*report{}
	for _, copies := range downlink.Group(slices.DeleteFunc(asked, index.addRequest), requests.Report.Get) {
		r := requested(copies)
		byID[r.id] = r
	}
	if err := d.addUnconfirmed(byID); err != nil {
		return nil, err
	}
	// The answers are large, so they are read one at a time.
	err = records.EachPlaced(answersCollection, func(x engine.Placed) error {
		if r := byID[answers.Report.Get(x.Values)]; !index.addAnswer(x) && r != nil && r.parts[x.Scope] != nil {
			p := r.parts[x.Scope]
			if a := readAnswer(x); a.number > 0 {
				p.answers = append(p.answers, a)
			}
			p.arrived = p.arrived || p.remindedMS == 0
		}
		return nil
	})
	if err == nil && !d.uplink {
		err = index.addFilings(records)
	}
	if err == nil && d.Centre {
		err = d.addNotices(index, byID)
	}
	disasters := d.disastersOf(index)
	maps.Copy(byID, disasters)
	return byID, cmp.Or(err, d.addUnconfirmed(disasters))
}

// reportsIn is like read, but sorts the reports and their answers, and allows for wrong clocks.
func (d *Desk) reportsIn(records fields.Records) ([]*report, error) {
	byID, err := d.read(records)
	nowMS := d.Now().UnixMilli()
	horizonMS := savetime.Horizon(nowMS)
	all := slices.SortedFunc(maps.Values(byID), func(a, b *report) int { return cmp.Compare(a.id, b.id) })
	distinguishTitles(all)
	for _, r := range all {
		for _, p := range r.parts {
			slices.SortFunc(p.answers, compareAnswers)
			for i, a := range p.answers {
				if a.recount && i > 0 { // Only a person reopens a report.
					p.answers[i].final = p.answers[i-1].final
				}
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
	if len(byID) == 0 {
		return nil
	}
	unconfirmed, err := d.unconfirmed()
	for id, r := range byID {
		for _, scope := range unconfirmed[id] {
			r.part(scope, r.own().dueMS).unconfirmed = true
		}
	}
	return err
}

func (d *Desk) unconfirmed() (map[string][]crdt.Scope, error) {
	if d.Unconfirmed == nil {
		return nil, nil
	}
	return d.Unconfirmed(requests.Name())
}

var errNoReport = node.Errorf(node.NotFound, "Không có báo cáo này trên máy này.", "there is no such report on this machine")

func (d *Desk) find(id string) (*report, error) {
	if strings.HasPrefix(id, ownPrefix) {
		return d.findOwn(id)
	}
	if r, err := d.periodic(id); r != nil || err != nil {
		return r, err
	}
	all, err := d.related(id)
	if err != nil {
		return nil, err
	}
	if r := holderOf(all, id); r != nil {
		return r, nil
	}
	return nil, errNoReport
}

func findIn(all []*report, id string) *report {
	for _, r := range all {
		if r.id == id || slices.Contains(r.aliases, id) {
			return r
		}
	}
	return nil
}

// due is when a commune's next answer is due; 0 if none is.
func (r *report) due(p *part) int64 {
	switch last := p.latest(); {
	case r.closed || p.unasked || last.final || last.number > 0 && !r.disaster:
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
	BeganMS    int64  `json:"began_ms,omitempty" doc:"Of a disaster on the built-in form."`

	Own    bool        `json:"own,omitempty" doc:"The office's form, which isn't sent. Removing closes it."`
	Source *FormSource `json:"source,omitempty"`

	HamletNews bool `json:"hamlet_news,omitempty" doc:"In a list: the hamlets have other numbers than were sent."`

	Approval string `json:"approval,omitempty" enum:"approved,outdated" doc:"In the list: of its total for the centre."`
}

func (d *Desk) summary(r *report) Report {
	s := Report{ID: r.id, Title: r.title, From: r.from, To: r.to, Disaster: r.disaster, Closed: r.closed, AskedMS: r.askedMS, Communes: len(r.parts)}
	s.FromCentre, s.Households = r.fromCentre, r.countsHouseholds()
	s.Own, s.Source = r.isOwn(), r.source
	if r.isEvent() {
		s.BeganMS = r.began.UnixMilli()
	}
	for _, p := range r.parts {
		if due := r.due(p); due > 0 {
			s.DueMS = min(cmp.Or(s.DueMS, due), due)
		}
		s.SentMS, s.Answered = max(s.SentMS, p.lastNewsMS()), s.Answered+min(len(p.answers), 1)
		if d.owes(r, p) {
			if s.Missing++; p.remindedMS > p.answeredMS {
				s.RemindedMS = max(s.RemindedMS, p.remindedMS)
			}
		}
	}
	return s
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
