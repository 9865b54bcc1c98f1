package hamletforms

import (
	"cmp"
	"context"
	"crypto/subtle"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Dangers lists the dangers and casualties that hamlets have sent, until a petition or a disaster report covers them or
// their forms are returned. It shows nothing that anybody has typed, so that it needs no right to a register.
type Dangers struct {
	part.Env
	Reports *reports.Desk // nil at a province, which doesn't read the lists of households

	names hamletNames
}

// HamletDanger adds up a hamlet's uncovered forms.
type HamletDanger struct {
	Commune    string    `json:"commune"`
	Office     string    `json:"office"`
	Hamlet     string    `json:"hamlet"`
	Summary    node.Text `json:"summary"`
	ReceivedMS int64     `json:"received_ms" doc:"When the province received the latest of them."`
	Waiting    bool      `json:"waiting" doc:"Some aren't entered yet. Otherwise they lack only the disaster report."`
	// Mark changes whenever another urgent form arrives from the hamlet, whatever the clock says, and only then.
	Mark crdt.RecordID `json:"-"`
}

// HamletDangers has the gravest first.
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
	Reported, Unharmed     bool
}

// Part returns the office's loop that notes which forms its disaster reports cover.
func (d *Dangers) Part() part.Part {
	p := part.Part{Name: "hamletforms.dangers"}
	if d.Reports != nil {
		watched := append(reports.Collections(), Collection, damages.Collection)
		p.Loops = []loop.Loop{{Name: "hamletforms.reported", Run: d.NoteReported, Watch: watched}}
	}
	return p
}

// Routes returns the route of the dangers.
func (d *Dangers) Routes() []route.Route {
	op := route.Get("/hamlet-dangers", schema.Figures, "hamlet-dangers",
		"The dangers and casualties from hamlets' phones that no petition or disaster report covers.").
		With(route.Policy{Impersonal: true})
	return route.Group(route.TagReports, route.Office|route.Province,
		route.New(op, func(context.Context, route.Caller, *struct{}) (HamletDangers, error) {
			all, err := d.List()
			return HamletDangers{all}, err
		}))
}

// List returns a row for each hamlet that has uncovered forms: the most dead and missing first, and then the newest.
func (d *Dangers) List() ([]HamletDanger, error) {
	table, err := d.urgentForms()
	if err != nil {
		return nil, err
	}
	ids := derived.InOrder(table)
	slices.SortStableFunc(ids, func(a, b crdt.RecordID) int {
		return cmp.Compare(table[b].ReceivedMS, table[a].ReceivedMS)
	})
	var places []place
	marks, uncovered := map[place]crdt.RecordID{}, map[place][]urgentForm{}
	for _, id := range ids {
		form := table[id]
		at := place{form.Scope, form.Hamlet}
		mark := marks[at]
		subtle.XORBytes(mark[:], mark[:], id[:])
		marks[at] = mark
		if form.State != stateWaiting && !form.awaitsReport() {
			continue
		}
		if uncovered[at] = append(uncovered[at], form); len(uncovered[at]) == 1 {
			places = append(places, at)
		}
	}
	lost := func(at place) (people int64) {
		for _, form := range uncovered[at] {
			people += form.Dead + form.Missing
		}
		return people
	}
	slices.SortStableFunc(places, func(a, b place) int { return cmp.Compare(lost(b), lost(a)) })
	rows, pack := []HamletDanger{}, d.Pack()
	for _, at := range places {
		commune, all := downlink.CommuneOf(at.scope), uncovered[at]
		hamlet, err := d.names.of(d.Env, at)
		if err != nil {
			return nil, err
		}
		rows = append(rows, HamletDanger{
			Commune: commune, Office: overview.OfficeName(pack, commune), Hamlet: hamlet,
			Summary: summarizeUrgent(all), ReceivedMS: all[0].ReceivedMS, Mark: marks[at],
			Waiting: slices.ContainsFunc(all, func(f urgentForm) bool { return f.State == stateWaiting }),
		})
	}
	return rows, nil
}

// awaitsReport reports whether a form's casualties are entered, but not yet reported. An entered danger is a petition.
func (f urgentForm) awaitsReport() bool {
	return f.State == stateEntered && f.Danger == "" && !f.Reported && !f.Unharmed
}

func (d *Dangers) urgentForms() (map[crdt.RecordID]urgentForm, error) {
	return derived.Table(derived.Of(d.Unfiltered), "urgent hamlet forms", []string{Collection}, d.readUrgent)
}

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
			Reported: forms.Reported.Get(v), Unharmed: forms.Unharmed.Get(v),
		}
		if form.Danger != "" || casualties(v) > 0 {
			add(record.ID, form)
		}
		return nil
	})
}

// NoteReported marks the entered forms whose casualties need no further report, and unmarks those that wait again.
func (d *Dangers) NoteReported(ctx context.Context) error {
	table, err := d.urgentForms()
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, id := range derived.InOrder(table) {
		form := table[id]
		reported, unharmed, err := d.cover(ctx, form)
		if err != nil {
			return err
		}
		if reported != form.Reported || unharmed != form.Unharmed {
			changes = append(changes, forms.Update(id, forms.Reported.Set(reported), forms.Unharmed.Set(unharmed)))
		}
	}
	return forms.Save(ctx, d.Unfiltered, program, changes...)
}

// cover returns what a form should say about its casualties. A report covers them for good, whereas an entry that was
// deleted or corrected can be put back.
func (d *Dangers) cover(ctx context.Context, form urgentForm) (reported, unharmed bool, err error) {
	if isEntered := form.State == stateEntered && form.Danger == ""; !isEntered || form.Reported {
		return isEntered, false, nil
	}
	id, err := crdt.ParseRecordID(form.Record)
	if err != nil {
		return false, false, err
	}
	register, _ := d.Pack().Collection(damages.Collection)
	entry, err := d.Unfiltered.GetHeld(register, id)
	switch {
	case node.CodeOf(err) == node.NotFound: // Another machine of the office has written it, and it is on its way.
		return false, form.Unharmed, nil
	case err != nil:
		return false, false, err
	case entry.Deleted || casualties(entry.Values) == 0: // The entry has these fields under the same names.
		return false, true, nil
	}
	reported, err = d.Reports.CoversCasualties(ctx, id)
	return reported, false, err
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
