package progress

import (
	"context"
	"errors"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Province counts a province's communes for the centre.
type Province struct {
	Config
	Code    string
	Figures func() *figures.Figures
	Roadmap func(context.Context) (roadmap.Roadmap, error)
	Offices func() (officestatus.ProvinceOffices, error)
	// Regions returns the region of every commune, joined or not, by its code.
	Regions func() (map[string]int, error)
	// Uplink returns the records that are shared with the centre, or nil if the province hasn't joined it.
	Uplink func() *engine.Engine
}

// Send saves in the uplink those parts of the province's report that have changed.
func (p *Province) Send(ctx context.Context, up *engine.Engine) error {
	r, err := p.count(ctx)
	if err != nil {
		return err
	}
	values, errEncode := r.encode()
	sent, errSent := reportRecords.List(up)
	if err := errors.Join(errEncode, errSent); err != nil {
		return err
	}
	if len(sent) > 0 {
		values = slices.DeleteFunc(values, func(v fields.Value) bool { return v.In(sent[0].Values) })
	}
	if len(values) == 0 {
		return nil
	}
	return reportRecords.Save(ctx, up, keeper, reportRecords.Put(reportKey, values...))
}

// Read returns what the province has sent, with the centre's target dates. Until it has sent anything, Read returns
// what it would send. The province's main figures are followed by every sum that goes up for them.
func (p *Province) Read(ctx context.Context) (view RoadmapProgress, err error) {
	var held shared
	if up := p.Uplink(); up != nil {
		if held, err = readShared(up); err != nil {
			return view, err
		}
	}
	preview := held.reports[p.Code] == nil
	if preview {
		r, err := p.count(ctx)
		if err != nil {
			return view, err
		}
		held.reports = map[string]*report{p.Code: r}
	}
	self, _ := places.Member(p.Code)
	view, err = p.view([]places.Commune{self}, held)
	if err != nil {
		return view, err
	}
	view.Preview = preview
	sent, own := held.reports[p.Code], view.Provinces[0].Split
	own.Figures = append(own.Figures, splitFigures(sent.summed(p.Pack()), sent)...)
	return view, nil
}

func (p *Province) count(ctx context.Context) (*report, error) {
	national, err := p.Map()
	if err != nil {
		return nil, err
	}
	road, errRoad := p.Roadmap(ctx)
	offices, errOffices := p.Offices()
	regions, errRegions := p.Regions()
	if err := errors.Join(errRoad, errOffices, errRegions); err != nil {
		return nil, err
	}
	phases, states := map[string]*roadmap.CommunePhase{}, map[string]fleet.State{}
	for _, c := range road.Communes {
		phases[c.Code] = c
	}
	for _, o := range offices.Offices {
		if o.LastMS != nil || o.State != string(fleet.New) { // One that is yet to call is neither well nor silent.
			states[o.Code] = fleet.State(o.State)
		}
	}

	r := &report{}
	r.counts.OwnRoadmap = !reflect.DeepEqual(road.Phases, national.Phases)
	r.counts.Groups = [groups]CommuneCounts{newCounts(len(road.Phases)), newCounts(len(road.Phases))}
	common, mergers := commonChecks(road.Phases, national.Phases), p.Pack().Successors.Communes
	scopes := [groups][]string{{}, {}} // To a query, nil would mean all.
	for code := range regions {
		group := others
		if regions[mergers.Successor(code)] == 3 {
			group = regionIII
		}
		scopes[group] = append(scopes[group], string(downlink.ScopeOf(code)))
		if mergers.IsMerged(code) {
			continue
		}
		r.counts.Groups[group].Communes++
		// A commune's own office stands for it, or else one of those that were merged into it.
		for _, office := range append([]string{code}, mergers.Members(code)...) {
			if phases[office] != nil {
				r.counts.Groups[group].addOffice(phases[office], states[office], common)
				break
			}
		}
	}
	return r, p.sum(ctx, r, scopes)
}

// commonChecks returns the IDs of the checks that a province has taken unchanged from the national roadmap.
func commonChecks(own, national []roadmap.Phase) map[string]bool {
	byID, common := map[string]roadmap.PhaseCheck{}, map[string]bool{}
	for _, phase := range national {
		for _, check := range slices.Concat(phase.Needs, phase.Proof) {
			byID[check.ID] = check
		}
	}
	for _, phase := range own {
		for _, check := range slices.Concat(phase.Needs, phase.Proof) {
			common[check.ID] = reflect.DeepEqual(check, byID[check.ID])
		}
	}
	return common
}

func (c *CommuneCounts) addOffice(office *roadmap.CommunePhase, state fleet.State, common map[string]bool) {
	c.Joined++
	c.Phases[office.Phase-1]++
	switch state {
	case fleet.Well, fleet.Due, fleet.New:
		c.Well++
	case fleet.Silent, fleet.Explained, fleet.CutOff:
		c.Silent++
	}
	for _, lack := range office.Lacks {
		if common[lack.Check] {
			c.Lacks[lack.Check]++
		}
	}
	if slices.ContainsFunc(office.Lacks, func(lack roadmap.Lack) bool { return !common[lack.Check] }) {
		c.Lacks[ownCheck]++
	}
}

// sum fills in a report's day, and the sums of each group's scopes.
func (p *Province) sum(ctx context.Context, r *report, scopes [groups][]string) error {
	table := p.Figures()
	clock, err := table.Clock()
	if err != nil {
		return err
	}
	today := clock.Today()
	r.day, r.counts.Definitions = today.String(), figures.Definitions(p.Pack())
	for group := range groups {
		until := func(end tally.Day) (map[string]int64, error) {
			q := figures.Query{Range: tally.Range{From: end - periodDays, To: end - 1}, Scopes: scopes[group]}
			return table.Totals(ctx, q, mainFigures(p.Pack()))
		}
		if r.sums[group].Now, err = until(today); err != nil {
			return err
		}
		if r.sums[group].Before, err = until(today - periodDays); err != nil {
			return err
		}
	}
	return nil
}
