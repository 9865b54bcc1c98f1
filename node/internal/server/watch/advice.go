package watch

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
	"github.com/vungxa/vungxa/node/internal/base/level"
	"github.com/vungxa/vungxa/node/internal/base/memo"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/base/trouble"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/internal/office/reception"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
	"github.com/vungxa/vungxa/node/watch"
	"github.com/vungxa/vungxa/sync/fleet"
)

// unusedAfter is the number of working days in the text of [trouble.Unused].
const unusedAfter = 10

// ProvinceAdvice has the advisory troubles that apply, the most urgent first.
type ProvinceAdvice struct {
	Items jsontype.List[AdviceItem] `json:"items"`
}

// AdviceItem is one advisory trouble, with the offices that have it.
type AdviceItem struct {
	Kind     string                `json:"kind" doc:"A trouble's code. Later versions add more."`
	Text     node.Text             `json:"text"`
	Advice   node.Text             `json:"advice"`
	Communes jsontype.List[string] `json:"communes" doc:"Empty if it is the province's own."`
	Page     string                `json:"page,omitempty" doc:"Where the province mends its own."`
}

// Advisor finds the advisory troubles. It only reads what monitoring has judged, so advice can't reach an alarm, a
// metric, the coverage of figures or a wave.
type Advisor struct {
	part.Env
	Monitor interface {
		Facts() (watch.Facts, error)
		Offices() (officestatus.ProvinceOffices, error)
	}
	// ExpectingEntries is the method of roadmap.Province. It is nil at a province without a roadmap.
	ExpectingEntries func() (map[string]string, error)

	mu        sync.Mutex // guards toConfirm
	toConfirm memo.Cache[memo.Daily, int]
}

// Routes returns the routes.
func (a *Advisor) Routes() []route.Route {
	op := route.Get("/province/advice", schema.Manage, "province-advice",
		"What deserves a call although nothing is broken, such as an office that enters nothing.")
	return route.Group(route.TagFleet, route.Province,
		route.New(op, func(ctx context.Context, _ route.Caller, _ *struct{}) (ProvinceAdvice, error) {
			return a.List(ctx)
		}),
	)
}

// List returns the advice.
func (a *Advisor) List(ctx context.Context) (all ProvinceAdvice, err error) {
	communes, errOffices := a.communesByTrouble(ctx)
	year, errYear := a.yearToConfirm()
	for _, t := range trouble.All {
		n := 0
		if t.Code == trouble.DaysOff {
			n = year
		}
		if n != 0 || communes[t.Code] != nil {
			all.Items = append(all.Items, AdviceItem{
				Kind: string(t.Code), Text: t.Title(level.Province, "", n), Advice: t.Advice,
				Communes: communes[t.Code], Page: t.Page,
			})
		}
	}
	return all, errors.Join(errOffices, errYear)
}

func (a *Advisor) yearToConfirm() (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.Now().In(a.Pack().Zone())
	key := memo.Daily{Revision: a.Unfiltered.Revision(rules.Collection), Day: now.Format(time.DateOnly)}
	return a.toConfirm.Get(key, func() (int, error) {
		days, err := rules.DaysSince(a.Unfiltered, a.Pack(), now.Year())
		return reception.YearToConfirm(a.Pack(), days, now), err
	})
}

// communesByTrouble leaves out the offices that are revoked, or were merged into others.
func (a *Advisor) communesByTrouble(ctx context.Context) (_ map[trouble.Code][]string, err error) {
	var expectedSince map[string]string
	if a.ExpectingEntries != nil {
		expectedSince, err = a.ExpectingEntries()
	}
	facts, errFacts := a.Monitor.Facts()
	status, errStatus := a.Monitor.Offices()
	staff, errStaff := staffByScope(a.Unfiltered)
	if err := errors.Join(err, errFacts, errStatus, errStaff); err != nil {
		return nil, err
	}
	machines, found := map[string][]watch.Machine{}, map[trouble.Code][]string{}
	for _, c := range facts.Communes {
		machines[c.Code] = c.Machines
	}
	for _, o := range status.Offices {
		if o.Machines == 0 || a.Pack().Successors.Communes.IsMerged(o.Code) {
			continue
		}
		lacks, errLacks := a.lacks(machines[o.Code], staff[downlink.ScopeOf(o.Code)])
		unused, errUnused := a.isUnused(ctx, facts, o, expectedSince[o.Code])
		if errors.Is(errUnused, figures.ErrCounting) { // The other advice doesn't wait for the figures.
			unused, errUnused = false, nil
		}
		if err := errors.Join(errLacks, errUnused); err != nil {
			return nil, err
		}
		if unused {
			lacks = append(lacks, trouble.Unused)
		}
		for _, code := range trouble.Causes(lacks) {
			found[code] = append(found[code], o.Code)
		}
	}
	return found, nil
}

// isUnused reports whether an office is known to have received and resolved nothing in the working days before its
// last contact. Saves would prove nothing, because machines make some by themselves.
func (a *Advisor) isUnused(ctx context.Context, facts watch.Facts, o officestatus.Office, since string) (bool, error) {
	inTouch := o.LastMS != nil && (o.State == string(fleet.Well) || o.State == string(fleet.Due))
	if since == "" || !inTouch || o.Unsent > 0 || slices.ContainsFunc(o.Needs, officestatus.LacksMachine) {
		return false, nil
	}
	first, lastContact := facts.Now, time.UnixMilli(*o.LastMS).In(facts.Now.Location()).Format(time.DateOnly)
	clock, err := a.Unfiltered.Figures().Clock()
	if err != nil {
		return false, err
	}
	days := tally.Range{From: clock.Today(), To: clock.Today()}
	for working := 0; working < unusedAfter; days.From-- {
		first = first.AddDate(0, 0, -1)
		if first.Format(time.DateOnly) < lastContact && attendance.IsWorkingDay(first, facts.DaysOff) {
			working++
		}
	}
	if first.Format(time.DateOnly) <= since {
		return false, nil
	}
	q := figures.Query{Range: days, Scopes: []string{string(downlink.ScopeOf(o.Code))}}
	values, err := a.Unfiltered.Figures().Values(ctx, q, a.signsOfUse()...)
	return !slices.ContainsFunc(values, func(v formula.Value) bool { return v.N > 0 }), err
}

// signsOfUse returns the figures that only an office's own officers can raise. Some books count nothing but fees.
func (a *Advisor) signsOfUse() (ids []string) {
	for _, c := range a.Pack().Collections {
		ids = append(ids, c.ID+".resolved", c.ID+".fees")
		if c.Numbering == nil || c.Numbering.Sender == "" { // Otherwise other offices deliver into the register.
			ids = append(ids, c.ID+".received")
		}
	}
	return slices.DeleteFunc(ids, func(id string) bool {
		_, err := a.Unfiltered.Figures().Find(id) // Not every register has them.
		return err != nil
	})
}
