package hamletforms

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/derived"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/subset"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/people/damages"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/schema"
)

// Dangers lists the dangers and casualties that hamlets have sent, until a petition or a disaster report covers them or
// their forms are returned. It shows nothing that anybody has typed, so that it needs no right to a register.
type Dangers struct {
	part.Env
	// Covers reports whether a commune has sent a disaster report that covers an entry of its affected households.
	Covers func(ctx context.Context, scope crdt.Scope, entry crdt.RecordID) (bool, error)

	covered sync.Map // the IDs of the entries for which Covers was true, so that old disasters are read only once
}

// HamletDanger adds up a hamlet's uncovered forms.
type HamletDanger struct {
	Commune    string    `json:"commune"`
	Office     string    `json:"office"`
	Hamlet     string    `json:"hamlet"`
	Summary    node.Text `json:"summary"`
	ReceivedMS int64     `json:"received_ms" doc:"When the province received the latest of them."`
	Waiting    bool      `json:"waiting" doc:"Some aren't entered yet. Otherwise they lack only the disaster report."`
	// Latest is the hamlet's newest urgent form in any state, so it changes only when another one arrives.
	Latest crdt.RecordID `json:"-"`
}

// HamletDangers has the newest first.
type HamletDangers struct {
	Hamlets []HamletDanger `json:"hamlets" nullable:"false"`
}

// urgentForm is what is kept of a form with a danger or a casualty.
type urgentForm struct {
	Scope                  crdt.Scope
	Hamlet, Danger         string
	Dead, Missing, Injured int64
	ReceivedMS             int64
	State, Record          string
}

// Routes returns the route of the dangers.
func (d *Dangers) Routes() []route.Route {
	op := route.Get("/hamlet-dangers", schema.Figures, "hamlet-dangers",
		"The dangers and casualties from hamlets' phones that no petition or disaster report covers.").
		With(route.Policy{Impersonal: true})
	return route.Group(route.TagReports, route.Office|route.Province,
		route.New(op, func(ctx context.Context, _ route.Caller, _ *struct{}) (HamletDangers, error) {
			all, err := d.List(ctx)
			return HamletDangers{all}, err
		}))
}

// List returns a row for each hamlet that has uncovered forms, the newest first.
func (d *Dangers) List(ctx context.Context) ([]HamletDanger, error) {
	table, err := derived.Table(derived.Of(d.Unfiltered), "urgent hamlet forms", []string{Collection}, d.readUrgent)
	if err != nil {
		return nil, err
	}
	type place struct {
		scope  crdt.Scope
		hamlet string
	}
	ids := derived.InOrder(table)
	slices.SortStableFunc(ids, func(a, b crdt.RecordID) int {
		return cmp.Compare(table[b].ReceivedMS, table[a].ReceivedMS)
	})
	var places []place
	latest, uncovered := map[place]crdt.RecordID{}, map[place][]urgentForm{}
	for _, id := range ids {
		form := table[id]
		at := place{form.Scope, form.Hamlet}
		if _, known := latest[at]; !known {
			latest[at] = id
		}
		if form, err = d.uncoveredPart(ctx, form); err != nil {
			return nil, err
		} else if !form.isUrgent() {
			continue
		}
		if uncovered[at] = append(uncovered[at], form); len(uncovered[at]) == 1 {
			places = append(places, at)
		}
	}
	rows, pack := []HamletDanger{}, d.Pack()
	for _, at := range places {
		commune, all := downlink.CommuneOf(at.scope), uncovered[at]
		rows = append(rows, HamletDanger{
			Commune: commune, Office: overview.OfficeName(pack, commune),
			Hamlet:  pack.Successors.HamletsIn(commune).Name(at.hamlet, at.hamlet),
			Summary: summarizeUrgent(all), ReceivedMS: all[0].ReceivedMS, Latest: latest[at],
			Waiting: slices.ContainsFunc(all, func(f urgentForm) bool { return f.State == stateWaiting }),
		})
	}
	return rows, nil
}

func (f urgentForm) isUrgent() bool { return f.Danger != "" || f.Dead+f.Missing+f.Injured > 0 }

func (d *Dangers) readUrgent(only []crdt.RecordID, add func(crdt.RecordID, urgentForm)) error {
	var records fields.Records = d.Unfiltered
	if only != nil {
		records = fields.Candidates{Of: d.Unfiltered, Subsets: []subset.Subset{subset.Named{IDs: only}}}
	}
	return records.EachPlaced(Collection, func(record engine.Placed) error {
		v := record.Values
		form := urgentForm{
			Scope: record.Scope, Hamlet: forms.Hamlet.Get(v), Danger: forms.Danger.Get(v),
			Dead: forms.Dead.Get(v), Missing: forms.Missing.Get(v), Injured: forms.Injured.Get(v),
			ReceivedMS: forms.Received.Get(v), State: stateOf(v), Record: forms.Record.Get(v),
		}
		// Nobody could enter or return a form that was erased while it waited.
		if form.isUrgent() && (form.State != stateWaiting || !isErased(v)) {
			add(record.ID, form)
		}
		return nil
	})
}

// uncoveredPart returns what is still to be shown of a form. Once it is entered, the officer's numbers count.
func (d *Dangers) uncoveredPart(ctx context.Context, form urgentForm) (urgentForm, error) {
	if form.State == stateWaiting {
		return form, nil
	}
	id, unreadable := crdt.ParseRecordID(form.Record)
	if _, covered := d.covered.Load(id); covered || unreadable != nil || form.Danger != "" {
		return urgentForm{}, nil
	}
	register, _ := d.Pack().Collection(damages.Collection)
	entry, err := d.Unfiltered.GetHeld(register, id)
	if node.CodeOf(err) == node.NotFound { // Another machine of the office has written it, and it is on its way.
		return form, nil
	} else if err != nil || entry.Deleted || entry.Scope != form.Scope {
		return urgentForm{}, err
	}
	v := entry.Values // It has these fields under the same names.
	form.Dead, form.Missing, form.Injured = forms.Dead.Get(v), forms.Missing.Get(v), forms.Injured.Get(v)
	if !form.isUrgent() {
		return form, nil
	}
	if covered, err := d.Covers(ctx, form.Scope, id); err != nil || !covered {
		return form, err
	}
	d.covered.Store(id, true)
	return urgentForm{}, nil
}

// summarizeUrgent returns a text such as "1 người mất tích, sạt lở".
func summarizeUrgent(all []urgentForm) node.Text {
	var sum urgentForm
	var dangers []string
	for _, form := range all {
		sum.Dead, sum.Missing, sum.Injured = sum.Dead+form.Dead, sum.Missing+form.Missing, sum.Injured+form.Injured
		if form.Danger != "" && !slices.Contains(dangers, form.Danger) {
			dangers = append(dangers, form.Danger)
		}
	}
	var vi, en []string
	count := func(n int64, inVietnamese, inEnglish string) {
		if n > 0 {
			vi, en = append(vi, fmt.Sprint(n, " ", inVietnamese)), append(en, fmt.Sprint(n, " ", inEnglish))
		}
	}
	count(sum.Dead, "người chết", "dead")
	count(sum.Missing, "người mất tích", "missing")
	count(sum.Injured, "người bị thương", "injured")
	for _, code := range dangers {
		vi, en = append(vi, strings.ToLower(DangerLabel(code))), append(en, cmp.Or(dangersInEnglish[code], "a danger"))
	}
	return node.Text{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
}

var dangersInEnglish = map[string]string{
	"landslide": "a landslide", "flood": "a flood", "fire": "a fire", "road": "a broken road or bridge",
	"power": "a fallen power line", "disease": "an epidemic",
}
