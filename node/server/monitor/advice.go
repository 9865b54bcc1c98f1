package monitor

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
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

// adviceOf returns the lists' advice about how the offices are set up and used, by trouble, as release 1.2.0 did. It
// also has the province's own.
func (a *Attention) adviceOf(offices []officestatus.Office) (all ProvinceAdvice, err error) {
	communes := map[string][]string{}
	for _, o := range offices {
		for _, item := range o.Attention {
			if item.Topic == officestatus.TopicOffice {
				communes[item.Kind] = append(communes[item.Kind], o.Code)
			}
		}
	}
	year, err := a.yearToConfirm()
	for _, t := range trouble.All {
		n := 0
		if t.Code == trouble.DaysOff {
			n = year
		}
		if having := communes[string(t.Code)]; n != 0 || having != nil {
			all.Items = append(all.Items, AdviceItem{
				Kind: string(t.Code), Text: t.Title(level.Province, "", n), Advice: t.Advice,
				Communes: having, Page: t.Page,
			})
		}
	}
	return all, err
}

func (a *Attention) yearToConfirm() (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.Now().In(a.Pack().Zone())
	key := memo.Daily{Revision: a.Unfiltered.Revision(rules.Collection), Day: now.Format(time.DateOnly)}
	return a.toConfirm.Get(key, func() (int, error) {
		days, err := rules.DaysSince(a.Unfiltered, a.Pack(), now.Year())
		return receptionapi.YearToConfirm(a.Pack(), days, now), err
	})
}

// addAdvice adds what deserves a call although nothing is broken. It leaves out the offices that are revoked.
func (a *Attention) addAdvice(ctx context.Context, l lists) (err error) {
	var expectedSince map[string]string
	if a.ExpectingEntries != nil {
		expectedSince, err = a.ExpectingEntries()
	}
	staff, errStaff := a.staff.Get(a.Unfiltered.Revision(officers.Collection),
		func() (map[crdt.Scope][]engine.Placed, error) { return staffByScope(a.Unfiltered) })
	if err := errors.Join(err, errStaff); err != nil {
		return err
	}
	for _, c := range l.Communes {
		o := l.offices[c.Code]
		if o == nil || o.Machines == 0 {
			continue
		}
		lacks, errLacks := a.lacks(c.Machines, staff[downlink.ScopeOf(o.Code)])
		facts := l.Facts
		if c.DaysOff != nil {
			facts.DaysOff = c.DaysOff
		}
		unused, errUnused := a.isUnused(ctx, facts, *o, expectedSince[o.Code])
		if errors.Is(errUnused, figures.ErrCounting) { // The other advice doesn't wait for the figures.
			unused, errUnused = false, nil
		}
		if err := errors.Join(errLacks, errUnused); err != nil {
			return err
		}
		if unused {
			lacks = append(lacks, trouble.Unused)
		}
		if a.lacksFirstBackup(o) { // It is advice from the first heartbeat on, and becomes a need a week later.
			item := officestatus.NewItem(trouble.NoBackup, a.Level, "", "", 0)
			item.Topic, item.Gravity = officestatus.TopicOffice, string(trouble.Advisory)
			o.Attention = append(o.Attention, item)
		}
		for _, code := range trouble.Causes(lacks) {
			o.Attention = append(o.Attention, officestatus.NewItem(code, a.Level, "", "", 0))
		}
	}
	return nil
}

// lacksFirstBackup reports whether a real office has never made a backup, and none of its needs says so yet.
func (a *Attention) lacksFirstBackup(o *officestatus.Office) bool {
	isTold := func(need officestatus.OfficeNeed) bool { return need.Kind == string(trouble.NoBackup) }
	return !a.Practice && a.Level == level.Province && o.BackupWarning == officestatus.BackupNone &&
		!slices.ContainsFunc(o.Needs, isTold)
}

// isUnused reports whether an office is known to have received and resolved nothing in the working days before its
// last contact. Saves would prove nothing, because machines make some by themselves.
func (a *Attention) isUnused(ctx context.Context, facts Facts, o officestatus.Office, since string) (bool, error) {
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
		if first.Format(time.DateOnly) < lastContact && lastseen.IsWorkingDay(first, facts.DaysOff) {
			working++
		}
	}
	firstDay := first.Format(time.DateOnly)
	if firstDay <= since || a.inUse[o.Code] == firstDay {
		return false, nil
	}
	q := figures.Query{Range: days, Scopes: []string{string(downlink.ScopeOf(o.Code))}}
	values, err := a.Unfiltered.Figures().Values(ctx, q, a.signsOfUse()...)
	if !slices.ContainsFunc(values, func(v formula.Value) bool { return v.N > 0 }) {
		return true, err
	}
	if a.inUse == nil {
		a.inUse = map[string]string{}
	}
	a.inUse[o.Code] = firstDay
	return false, err
}

// signsOfUse returns the figures that only an office's own officers can raise. Some books count nothing but fees.
func (a *Attention) signsOfUse() (ids []string) {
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
