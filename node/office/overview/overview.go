// Package overview presents figures for leaders: compared with the previous period and the target, broken down into
// their parts, and with any data that is known to be missing. Both the page and `vungxa kpi` use it.
package overview

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Records is what an overview needs of the engine.
type Records interface {
	Figures() *figures.Figures
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// Desk computes the figures for one request.
type Desk struct {
	Figures *figures.Figures
	Pack    *schema.Pack
	Clock   tally.Clock
	// Contacts are a province's communes, by code. Without them, a [Reach] has no [Coverage].
	Contacts map[string]Contact
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)

	source   Records
	machines []Machine
	lists    portallists.Reach
	short    map[tally.Range]map[string]bool // see shortUnits
	targets  []target
	unread   uint64
	known    *procedures.List // made on first use
}

// Open returns a desk for one request, or figures.ErrCounting until the records have been counted.
func Open(records Records, pack *schema.Pack, machines []Machine) (d *Desk, err error) {
	d = &Desk{Figures: records.Figures(), Pack: pack, source: records, machines: machines}
	d.short = map[tally.Range]map[string]bool{}
	if d.Clock, err = d.Figures.Clock(); err != nil {
		return nil, err
	}
	state, err := d.Figures.State(nil)
	if err != nil {
		return nil, err
	}
	d.unread = state.Unread
	if d.lists, err = portallists.ReadReach(records, pack, time.UnixMilli(d.Clock.NowMS)); err != nil {
		return nil, err
	}
	return d, d.readTargets(records)
}

// Question selects the period and the records for which figures are computed.
type Question struct {
	Period  string `json:"period" query:"period" maxLength:"24" doc:"2026-11-05, 2026-W45, 2026-11, 2026-Q4, 2026-H2, 2026, or FIRST..LAST. Absent: this month. recent: this month or, in its first ten days, the last 30 days."`
	Commune string `json:"commune" query:"commune" maxLength:"16" doc:"A commune's code, with those merged into it. Absent: all that are here."`
	By      string `json:"by" query:"by" enum:"hamlet,department,kind,officer,sector" doc:"The dimension by which a figure is split."`
	Key     string `json:"key" query:"key" maxLength:"300" doc:"Only records with this value of the dimension; a hyphen for those without one."`
}

// NoKey is the key of the records that have no value in a dimension.
const NoKey = "-"

// Query validates a question and converts it to a query for figures.
func (d *Desk) Query(ask Question) (q figures.Query, err error) {
	q = figures.Query{Range: d.Clock.Today().Month(), By: ask.By}
	if ask.Period == "recent" {
		q.Range = recent(d.Clock.Today())
	} else if ask.Period != "" {
		if q.Range, err = tally.ParseRange(ask.Period); err != nil {
			return q, node.Errorf(node.Invalid, "%[1]q không phải một kỳ. Hãy viết 2026-11-05, 2026-W45, 2026-11, 2026-Q4, 2026-H2, 2026, hoặc ĐẦU..CUỐI.", "%[2]v", ask.Period, err)
		}
	}
	if ask.By != "" && d.Figures.Summed() {
		return q, node.Errorf(node.Invalid, "Trung ương chỉ có tổng của từng tỉnh, không chia nhỏ hơn được.", "the centre has only each province's sums, and can't split them further")
	}
	if q, err = d.groupSectors(q); err != nil {
		return q, err
	}
	if ask.Key == NoKey {
		q.Keys = []string{""}
	} else if ask.Key != "" {
		q.Keys = []string{ask.Key}
	}
	if ask.Commune == "" {
		return d.Within(q, nil), nil
	}
	members := d.Pack.Successors.Communes.Members(ask.Commune)
	if !slices.ContainsFunc(d.machines, func(m Machine) bool { return slices.Contains(members, m.Commune) }) {
		err = level.Errorf(node.NotFound, "Máy này không có số liệu của {xã} %q.",
			"this machine has no figures of the {commune} %q", ask.Commune)
		if d.Figures.Summed() {
			err = level.Centre.Select(err)
		}
		return q, err
	}
	return d.Within(q, members), nil
}

// recent returns the period with which a leader's pages open. That is this month, unless it has only just begun: its
// first days may all be holidays, and have too little finished work for a share or a ranking.
func recent(today tally.Day) tally.Range {
	const firstDays, lastDays = 10, 30
	if month := today.Month(); today >= month.From+firstDays {
		return month
	}
	return tally.Range{From: today + 1 - lastDays, To: today}
}

// Within narrows a query to some communes, or with nil to none in particular, and notes what
// their machines have not sent.
func (d *Desk) Within(q figures.Query, communes []string) figures.Query {
	if q.Scopes = nil; communes != nil {
		q.Scopes = []string{}
	}
	for _, code := range communes {
		q.Scopes = append(q.Scopes, scopePrefix+code)
	}
	reach := d.Reach(q)
	q.Unsent, q.UnsentIn = reach.Unsent, map[string]int{}
	for _, m := range reach.Missing {
		if n := orZero(m.Unsent); n > 0 {
			q.UnsentIn[scopePrefix+m.Commune] += n
		}
	}
	q.Lacking = map[string][]string{}
	for _, m := range d.machines {
		for id := range strings.FieldsSeq(m.Lacks) {
			q.Lacking[id] = append(q.Lacking[id], scopePrefix+m.Commune)
		}
	}
	q.Unbounded = slices.ContainsFunc(reach.Missing, func(m Machine) bool { return orZero(m.Unsent) > 0 && !m.Single })
	return d.groupSuccessors(q)
}

const scopePrefix = "c/"

// Amount is the value of a figure.
type Amount struct {
	State string   `json:"state" enum:"known,unknown,not_applicable" doc:"Whether there is a value. Neither unknown nor not_applicable means 0."`
	Value *float64 `json:"value" doc:"null unless it is known."`
	Low   *float64 `json:"low" doc:"With high, where the true value lies given the saves that were declared unsent. null: nothing bounds it."`
	High  *float64 `json:"high" doc:"The upper end of the range that begins at low."`
}

// AmountOf returns a value as JSON can hold it.
func AmountOf(v formula.Value) Amount {
	a := Amount{State: v.State.String()}
	if v.State == formula.Known {
		if a.Value = &v.N; v.Bounded() {
			a.Low, a.High = &v.Low, &v.High
		}
	}
	return a
}

// Period is a range of days, both included.
type Period struct {
	From string `json:"from" doc:"Its first day, such as 2026-11-01."`
	To   string `json:"to" doc:"Its last day."`
}

// PeriodOf writes a range's days as 2026-11-05.
func PeriodOf(r tally.Range) Period {
	return Period{max(r.From, 1).String(), max(r.To, 1).String()}
}

// target is a goal for a figure that an office has set in its settings, valid from a given day.
type target struct {
	scope, figure, from string
	made                crdt.Stamp
	value               *float64
	record              crdt.RecordID // zero for the pack's
	basis               string
}

func (d *Desk) readTargets(records Records) error {
	err := records.EachPlaced("targets", func(p engine.Placed) error {
		t := target{scope: string(p.Scope), made: p.Stamp, record: p.ID, basis: fields.Text("CanCu").Get(p.Values)}
		t.figure = fields.Text("ChiSo").Get(p.Values)
		t.from = fields.Text("TuNgay").Get(p.Values)
		if n, ok := fields.Number("MucTieu").Lookup(p.Values); ok {
			t.value = new(float64(n))
		}
		d.targets = append(d.targets, t)
		return nil
	})
	slices.SortStableFunc(d.targets, func(a, b target) int { return cmp.Or(cmp.Compare(b.from, a.from), cmp.Compare(b.made, a.made)) })
	return err
}

// target returns a figure's goal at the end of the query's range: the office's, or else the pack's. One commune's
// target says nothing about another, nor about several together, unless they were merged into it.
func (d *Desk) target(f *schema.Figure, q figures.Query) *float64 {
	if q.Scopes == nil {
		q = d.Within(q, d.Communes())
	}
	return d.targetOn(f, q.Range.To.String(), q.Scopes).value
}

func (d *Desk) targetOn(f *schema.Figure, day string, scopes []string) target {
	for _, id := range []string{f.ID, finishedShare(f.ID)} {
		if own, found := d.ownTarget(id, day, scopes); found {
			return own
		}
	}
	return target{value: f.Target}
}

// Target is a figure's goal, and the setting that gives it.
type Target struct {
	Figure      *schema.Figure
	Value       *float64      // nil if the office has set that it has none
	Record      crdt.RecordID // zero for the pack's
	From, Basis string
}

// TargetsOn returns the goals that apply on a day in the office with a scope, in the order of the pack's figures.
func TargetsOn(records Records, pack *schema.Pack, scope crdt.Scope, day string) (all []Target, err error) {
	d := &Desk{Pack: pack}
	err = d.readTargets(records)
	for _, f := range pack.Figures {
		if t := d.targetOn(f, day, []string{string(scope)}); t.value != nil || t.record != (crdt.RecordID{}) {
			all = append(all, Target{Figure: f, Value: t.value, Record: t.record, From: t.from, Basis: t.basis})
		}
	}
	return all, err
}

// finishedShare returns the share of finished work whose place on the first page a figure has taken, or else id.
func finishedShare(id string) string {
	if register, found := strings.CutSuffix(id, ".punctual"); found {
		return register + ".on_time"
	}
	return id
}

func (d *Desk) ownTarget(id, day string, scopes []string) (own target, found bool) {
	for _, t := range d.targets {
		covered := d.Pack.Successors.Communes.Members(strings.TrimPrefix(t.scope, scopePrefix))
		isOther := func(scope string) bool { return !slices.Contains(covered, strings.TrimPrefix(scope, scopePrefix)) }
		if t.figure == id && t.from <= day && !slices.ContainsFunc(scopes, isOther) {
			return t, true
		}
	}
	return target{}, false
}
