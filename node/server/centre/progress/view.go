package progress

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/roadmap"
)

// staleDays is how far a report's day may be from today before its periods no longer match the others'.
const staleDays = 7

// Config is what both levels need.
type Config struct {
	Pack func() *schema.Pack
	Map  func() (*roadmap.Map, error) // the national roadmap, which is the one that ships
	Now  func() time.Time
}

// RoadmapProgress is the view model of the country's progress, or at a province, of its own.
type RoadmapProgress struct {
	Today     string             `json:"today"`
	Phases    []roadmap.Phase    `json:"phases" nullable:"false" doc:"Those of the national roadmap."`
	Total     *RegionSplit       `json:"total,omitempty" doc:"Of the provinces that report. Absent: none does."`
	Provinces []ProvinceProgress `json:"provinces" nullable:"false" doc:"Those that have joined."`
	Preview   bool               `json:"preview" doc:"At a province: nothing has been sent yet."`
}

// ProvinceProgress is one province's report and target dates.
type ProvinceProgress struct {
	Code       string        `json:"code"`
	Name       string        `json:"name"`
	Split      *RegionSplit  `json:"split,omitempty" doc:"Absent: it doesn't report, as with an earlier release."`
	Day        string        `json:"day" doc:"The day on which it counted."`
	Stale      bool          `json:"stale" doc:"That is over a week from today, so the total's figures leave it out."`
	OwnRoadmap bool          `json:"own_roadmap" doc:"Its phases or checks aren't the national ones."`
	Differs    bool          `json:"differs,omitempty" doc:"Its release or pack counts the figures otherwise."`
	Targets    []PhaseTarget `json:"targets" nullable:"false"`
}

// RegionSplit has the communes of region III beside the others.
type RegionSplit struct {
	RegionIII CommuneCounts `json:"region_iii"`
	Others    CommuneCounts `json:"others"`
	Figures   []SplitFigure `json:"figures" nullable:"false" doc:"The main figures."`
	Gap       *RegionGap    `json:"gap,omitempty"`
}

// SplitFigure is a figure for both groups of communes.
type SplitFigure struct {
	overview.About
	RegionIII FigureChange `json:"region_iii"`
	Others    FigureChange `json:"others"`
}

// FigureChange is a figure's value in two periods.
type FigureChange struct {
	Now    overview.Amount `json:"now" doc:"In the 30 days before the day of counting."`
	Before overview.Amount `json:"before" doc:"In the 30 days before those."`
}

// PhaseDates are the days by which a province's communes should have reached a phase.
type PhaseDates struct {
	Phase     int    `json:"phase"`
	RegionIII string `json:"region_iii" maxLength:"10" doc:"Such as 2027-06-30. Empty: none."`
	Others    string `json:"others" maxLength:"10"`
}

// PhaseTarget is the target dates that the centre has sent to a province.
type PhaseTarget struct {
	PhaseDates
	Arrived bool `json:"arrived" doc:"At the centre: the province has signed a receipt for them."`
}

// shared is what the centre and the provinces have told each other, by the province's code.
type shared struct {
	reports map[string]*report
	targets map[string][]PhaseTarget
}

func readShared(records fields.Records) (shared, error) {
	held := shared{map[string]*report{}, map[string][]PhaseTarget{}}
	reports, errReports := reportRecords.List(records)
	for _, r := range reports {
		code := downlink.CommuneOf(r.Scope)
		held.reports[code] = decode(r.Values, places.Count(code))
	}
	targets, errTargets := targetRecords.List(records)
	for _, r := range targets {
		f, code := targetRecords, downlink.CommuneOf(r.Scope)
		phase, err := strconv.Atoi(f.Phase.Get(r.Values))
		dates := PhaseDates{phase, f.RegionIII.Get(r.Values), f.Others.Get(r.Values)}
		if err == nil && !r.Forged && dates.RegionIII+dates.Others != "" {
			held.targets[code] = append(held.targets[code], PhaseTarget{dates, r.Arrived})
		}
	}
	return held, errors.Join(errReports, errTargets)
}

func (c Config) view(provinces []places.Commune, held shared) (RoadmapProgress, error) {
	national, err := c.Map()
	if err != nil {
		return RoadmapProgress{}, err
	}
	now, main := c.Now().In(c.Pack().Zone()), mainFigures(c.Pack())
	day := func(offset int) string { return now.AddDate(0, 0, offset).Format(time.DateOnly) }
	view := RoadmapProgress{Today: day(0), Phases: national.Phases, Provinces: []ProvinceProgress{}}
	own := figures.Definitions(c.Pack())
	var all, fresh []*report
	for _, p := range provinces {
		row := ProvinceProgress{Code: p.Code, Name: p.Name, Targets: append([]PhaseTarget{}, held.targets[p.Code]...)}
		slices.SortFunc(row.Targets, func(a, b PhaseTarget) int { return cmp.Compare(a.Phase, b.Phase) })
		if r := held.reports[p.Code]; r != nil {
			row.Day, row.OwnRoadmap, row.Differs = r.day, r.counts.OwnRoadmap, r.counts.Definitions != own
			row.Stale = r.day < day(-staleDays) || r.day > day(staleDays)
			row.Split = addCounts(len(national.Phases), r)
			row.Split.Figures, row.Split.Gap = splitFigures(main, r), regionGap(c.Pack(), r)
			all = append(all, r)
			if !row.Stale {
				fresh = append(fresh, r)
			}
		}
		view.Provinces = append(view.Provinces, row)
	}
	if len(all) > 0 {
		view.Total = addCounts(len(national.Phases), all...)
		view.Total.Figures, view.Total.Gap = splitFigures(main, fresh...), regionGap(c.Pack(), fresh...)
	}
	return view, nil
}

func addCounts(phases int, reports ...*report) *RegionSplit {
	split := &RegionSplit{RegionIII: newCounts(phases), Others: newCounts(phases)}
	for _, r := range reports {
		split.RegionIII.add(r.counts.Groups[regionIII])
		split.Others.add(r.counts.Groups[others])
	}
	return split
}

// splitFigures computes figures from the reports' sums. They are unknown for a group in which no commune has joined.
func splitFigures(main []*schema.Figure, reports ...*report) []SplitFigure {
	change := func(figure *schema.Figure, group int) FigureChange {
		var now, before []map[string]int64
		for _, r := range reports {
			if r.counts.Groups[group].Joined > 0 {
				now, before = append(now, r.sums[group].Now), append(before, r.sums[group].Before)
			}
		}
		return FigureChange{
			Now:    overview.AmountOf(figures.FromTotals(figure, now)),
			Before: overview.AmountOf(figures.FromTotals(figure, before)),
		}
	}
	split := []SplitFigure{}
	for _, figure := range main {
		split = append(split, SplitFigure{overview.AboutOf(figure), change(figure, regionIII), change(figure, others)})
	}
	return split
}
