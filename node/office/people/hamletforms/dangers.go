package hamletforms

import (
	"cmp"
	"context"
	"crypto/subtle"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Dangers lists the dangers and casualties that hamlets have sent, until a petition or a disaster report covers them or
// their forms are returned. It shows nothing that anybody has typed, so that it needs no right to a register.
type Dangers struct {
	part.Env
	Reports *reports.Desk // nil at a province, which doesn't read the lists of households

	names  hamletNames
	mu     sync.Mutex            // guards what follows
	stored map[crdt.RecordID]row // the forms that noted follows from
	noted  memo.Cache[string, index]
}

// HamletDanger is what a hamlet's uncovered forms say.
type HamletDanger struct {
	Commune    string    `json:"commune"`
	Office     string    `json:"office"`
	Hamlet     string    `json:"hamlet"`
	Summary    node.Text `json:"summary"`
	ReceivedMS int64     `json:"received_ms" doc:"When the province received the latest of them."`
	Waiting    bool      `json:"waiting" doc:"Some aren't entered yet. Otherwise they lack only the disaster report."`
	// Mark changes whenever another urgent form arrives from the hamlet, whatever the clock says, and only then.
	Mark crdt.RecordID `json:"-"`

	toll toll
}

// HamletDangers has the gravest first.
type HamletDangers struct {
	Hamlets []HamletDanger `json:"hamlets" nullable:"false"`
}

// Part returns the office's loop that notes which forms its disaster reports cover, or the province's queue of forms.
func (d *Dangers) Part() part.Part {
	p := part.Part{Name: "hamletforms.dangers"}
	if d.Reports != nil {
		watched := append([]string{Collection}, notedFrom...)
		p.Loops = []loop.Loop{{Name: "hamletforms.reported", Run: d.NoteReported, Watch: watched}}
	} else {
		p.Queues = []queues.Source{d.waitingForms}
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
	x, err := d.urgentForms()
	if err == nil && d.Reports != nil {
		x, err = d.withHouseholds(context.Background(), x)
	}
	if err != nil {
		return nil, err
	}
	rows := []HamletDanger{}
	for at, hamlet := range x.byHamlet() {
		out := x.dangerOf(hamlet)
		if out.Summary.VI == "" {
			continue
		}
		out.Commune = downlink.CommuneOf(at.scope)
		out.Office = overview.OfficeName(x.pack, out.Commune)
		if out.Hamlet, err = d.names.of(d.Env, at); err != nil {
			return nil, err
		}
		rows = append(rows, out)
	}
	lost := func(h HamletDanger) float64 { return h.toll[0].High + h.toll[1].High }
	slices.SortFunc(rows, func(a, b HamletDanger) int {
		return cmp.Or(cmp.Compare(lost(b), lost(a)), cmp.Compare(b.ReceivedMS, a.ReceivedMS),
			cmp.Compare(a.Commune, b.Commune), cmp.Compare(a.Hamlet, b.Hamlet))
	})
	return rows, nil
}

// urgentForms leaves out the forms that have no bearing on a danger or a casualty, of which a province has many.
func (d *Dangers) urgentForms() (index, error) {
	pack := d.Pack()
	rows, err := tableOf(d.Unfiltered, "urgent hamlet forms", func(f engine.Placed) (row, bool) {
		if v := f.Values; !forms.Danger.Has(v) && answered(v) == 0 && !forms.Corrects.Has(v) {
			return row{}, false
		}
		return rowOf(pack, f.ID, f.Scope, f.Values), true
	})
	return newIndex(pack, rows), err
}

var formsQueue = queues.Queue{
	ID: "hamlet-forms", Days: 3, Name: node.Text{VI: "Phiếu từ thôn chưa xử lý", EN: "Unsettled forms from hamlets"},
}

// waitingForms lists the forms that wait for an officer. Those that have yet to reach her aren't her backlog.
func (d *Dangers) waitingForms(_ context.Context, add func(queues.Item)) error {
	pack := d.Pack()
	rows, err := tableOf(d.Unfiltered, "waiting hamlet forms", func(f engine.Placed) (row, bool) {
		waits := stateOf(f.Values) == stateWaiting && forms.Held.Has(f.Values) && !isErased(f.Values)
		if f.Forged || !waits && !forms.Corrects.Has(f.Values) {
			return row{}, false
		}
		r := rowOf(pack, f.ID, f.Scope, f.Values)
		if !waits {
			r.ReceivedMS = 0 // It only says which form it replaces.
		}
		return r, true
	})
	x := newIndex(pack, rows)
	for _, r := range rows {
		if x.waits(r) {
			add(queues.Item{Queue: formsQueue, Scope: r.Scope, SinceMS: r.ReceivedMS})
		}
	}
	return err
}

func (x index) byHamlet() map[place][]row {
	ids := map[place][]crdt.RecordID{}
	for id, r := range x.rows {
		at := x.placeOf(r)
		ids[at] = append(ids[at], id)
	}
	hamlets := map[place][]row{}
	for at, some := range ids {
		hamlets[at] = x.inOrder(some)
	}
	return hamlets
}

// counted returns the forms in whose chain the head has answered about casualties.
func (x index) counted(hamlet []row) []row {
	return slices.DeleteFunc(slices.Clone(hamlet), func(r row) bool {
		return !r.Answered && !slices.ContainsFunc(x.chain(r), func(r row) bool { return r.Answered })
	})
}

// dangerOf has no summary if nothing is uncovered. An entered danger is a petition.
func (x index) dangerOf(hamlet []row) (out HamletDanger) {
	var dangers []string
	for _, r := range hamlet {
		if r.isUrgent() {
			subtle.XORBytes(out.Mark[:], out.Mark[:], r.ID[:])
		}
		waits := x.waits(r) && slices.ContainsFunc(x.chain(r), row.isUrgent)
		if waits || r.State == stateEntered && r.isUnreported() {
			out.Waiting, out.ReceivedMS = out.Waiting || waits, max(out.ReceivedMS, r.ReceivedMS)
		}
		if waits && r.Danger != "" && !slices.Contains(dangers, r.Danger) {
			dangers = append(dangers, r.Danger)
		}
	}
	out.toll = x.count(x.counted(hamlet))
	out.Summary = summarize(out.toll, dangers)
	return out
}

// summarize returns a text such as "1 người chết, 0 đến 1 người mất tích, sạt lở".
func summarize(t toll, dangers []string) node.Text {
	var vi, en []string
	for i, who := range []node.Text{
		{VI: "người chết", EN: "dead"}, {VI: "người mất tích", EN: "missing"}, {VI: "người bị thương", EN: "injured"},
	} {
		if n := (reports.Headcount{Span: t[i]}).Text(); t[i].High > 0 {
			vi, en = append(vi, n.VI+" "+who.VI), append(en, n.EN+" "+who.EN)
		}
	}
	for _, code := range dangers {
		vi, en = append(vi, strings.ToLower(DangerLabel(code))), append(en, cmp.Or(dangersInEnglish[code], "a danger"))
	}
	return node.Text{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
}

var dangersInEnglish = map[string]string{
	"landslide": "a landslide", "flood": "a flood", "fire": "a fire", "road": "a broken road or bridge",
	"power": "a fallen power line", "disease": "an epidemic",
}
