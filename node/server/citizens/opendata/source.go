package opendata

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Source is where the figures come from. It gives access to sums only, and to no record.
type Source struct {
	Engine   overview.Records
	Pack     func() *schema.Pack
	Communes []places.Commune // whether or not they have joined
	Machines func() ([]overview.Machine, error)
	Now      func() time.Time
}

func (s Source) today() time.Time {
	zone := s.Pack().Zone()
	return tally.DayOf(s.Now().In(zone)).Start(zone)
}

func (s Source) table(ctx context.Context, choice FigureChoice) (*table, error) {
	pack := s.Pack()
	chosen, err := choice.check(pack, s.Now())
	if err != nil {
		return nil, err
	}
	machines, err := s.Machines()
	if err != nil {
		return nil, err
	}
	count := func(office string, month time.Time, counts []*schema.Figure) ([]int64, error) {
		ids := make([]string, len(counts))
		for i, figure := range counts {
			ids[i] = figure.ID
		}
		query := figures.Query{Range: tally.DayOf(month).Month(), Scopes: []string{string(downlink.ScopeOf(office))}}
		values, err := s.Engine.Figures().Values(ctx, query, ids...)
		exact := make([]int64, len(values))
		for i, value := range values {
			exact[i] = int64(value.N)
		}
		return exact, err
	}
	return tabulate(pack, chosen, communesOf(pack, s.Communes, machines), count)
}

// shortSources returns the sources whose lists fall short of a table's months.
func (s Source) shortSources(t *table) ([]portallists.ShortSource, error) {
	reach, err := portallists.ReadReach(s.Engine, s.Pack(), s.Now())
	first, last := tally.DayOf(t.months[0]), tally.DayOf(t.months[len(t.months)-1]).Month().To
	return reach.OfFigures(nil, t.figures...).ShortOnceFixed(first.String(), last.String()), err
}

// communesOf returns today's communes, in the order of the list.
func communesOf(pack *schema.Pack, listed []places.Commune, machines []overview.Machine) []commune {
	completeUntil := map[string]time.Time{}
	for _, m := range machines {
		until := time.UnixMilli(m.CompleteMS)
		if earliest, seen := completeUntil[m.Commune]; !seen || until.Before(earliest) {
			completeUntil[m.Commune] = until
		}
	}
	successors := pack.Successors.Communes
	var communes []commune
	for _, place := range listed {
		if successors.IsMerged(place.Code) {
			continue
		}
		c := commune{code: place.Code, name: successors.Name(place.Code, place.Name)}
		for _, code := range successors.Members(place.Code) {
			until, hasMachines := completeUntil[code]
			o := office{code: code, completeUntil: until}
			if !hasMachines {
				o.closed = mergedOn(successors, code, pack.Zone())
			}
			c.offices = append(c.offices, o)
		}
		c.former = formerNames(successors, c)
		communes = append(communes, c)
	}
	return communes
}

// mergedOn returns the day on which a commune became part of another, or the zero time.
func mergedOn(successors *succession.Map, code string, zone *time.Location) time.Time {
	for _, step := range successors.Steps() {
		day, err := time.ParseInLocation(time.DateOnly, step.From, zone)
		if err == nil && step.Obstacle == "" && slices.Contains(step.Merged, code) {
			return day
		}
	}
	return time.Time{}
}

func formerNames(successors *succession.Map, c commune) (names []string) {
	for _, step := range successors.Steps() {
		if step.Obstacle != "" || successors.Successor(step.Into) != c.code {
			continue
		}
		for _, name := range append([]string{step.FormerName}, step.MergedNames...) {
			if name != c.name && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}
