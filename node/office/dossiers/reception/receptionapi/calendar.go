package receptionapi

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/holidays"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) calendarRoutes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/calendar", route.Anyone, "office-calendar",
			"Days of a year that aren't as their weekday: the national ones and the office's own."), h.calendar),
	)
}

type calendarInput struct {
	Year int `query:"year" minimum:"1900" maximum:"9999" doc:"The current one if absent."`
}

type calendarDay struct {
	Day        string               `json:"day"`
	Work       bool                 `json:"work" doc:"Worked in exchange; else a day off."`
	Name       jsontype.Label       `json:"name"`
	Basis      string               `json:"basis"`
	Confidence workspace.Confidence `json:"confidence"`
	From       string               `json:"from" enum:"country,province,office" doc:"Whose day it is. The office's own takes the place of the country's."`
	Record     string               `json:"record,omitempty" doc:"Of the register office_days, where it is the office's."`
}

type calendarAnswer struct {
	Year  int                        `json:"year"`
	Known bool                       `json:"known" doc:"The year is announced or confirmed. Otherwise the country's days are proposed."`
	Days  jsontype.List[calendarDay] `json:"days"`
	Weeks jsontype.List[OfficeWeek]  `json:"weeks" doc:"The hours that apply today, then those that begin later. Empty at a province."`

	Closed jsontype.List[string] `json:"closed,omitempty" doc:"The year's days on which the office doesn't open, by its hours and days off. Absent at a province."`

	ToConfirm int `json:"to_confirm,omitempty" doc:"The year whose days off the province should confirm now."`
}

func isKnown(pack *schema.Pack, days []rules.Word, year int) bool {
	return holidays.Announced(pack, year) ||
		slices.ContainsFunc(days, func(w rules.Word) bool { return w.WholeYear && holidays.YearOf(w.From) == year })
}

// YearToConfirm returns the year whose days off should be confirmed now, or 0. days are the settings of office_days.
// The government announces the next year's in the autumn.
func YearToConfirm(pack *schema.Pack, days []rules.Word, now time.Time) int {
	switch year, month, _ := now.In(pack.Zone()).Date(); {
	case !isKnown(pack, days, year):
		return year
	case month >= time.October && !isKnown(pack, days, year+1):
		return year + 1
	}
	return 0
}

func (h Handlers) calendar(_ context.Context, _ route.Caller, in *calendarInput) (calendarAnswer, error) {
	out := calendarAnswer{Year: cmp.Or(in.Year, h.Now().In(h.Pack().Zone()).Year())}
	within := func(day string) bool { return strings.HasPrefix(day, fmt.Sprintf("%04d-", out.Year)) }
	days := map[string]calendarDay{}
	elsewhere := h.IsProvince() // which holds those of its communes
	words, err := rules.DaysSince(h.Records, h.Pack(), min(out.Year, h.Now().In(h.Pack().Zone()).Year()))
	out.ToConfirm = YearToConfirm(h.Pack(), words, h.Now())
	words = slices.DeleteFunc(words, func(w rules.Word) bool { return !within(w.From) || elsewhere && !w.WholeYear })
	out.Known = isKnown(h.Pack(), words, out.Year)
	national := h.Pack().Days
	if !out.Known {
		national = holidays.Propose(h.Pack(), out.Year)
	}
	for _, d := range national {
		if within(d.Day) {
			days[d.Day] = calendarDay{
				Day: d.Day, Work: d.Work, Name: jsontype.Label(d.Label), Basis: d.Source,
				Confidence: workspace.Confidence(d.Confidence), From: "country",
			}
		}
	}
	for _, w := range words {
		name := fields.Text("Ten").Get(w.Values)
		day := calendarDay{
			Day: w.From, Work: w.Values["LamViec"] == true, Name: jsontype.Label{VI: name, EN: name},
			Basis: w.Basis, From: "province",
		}
		if !w.Province {
			day.From, day.Record = "office", w.Record.String()
		}
		days[w.From] = day
	}
	for _, day := range slices.Sorted(maps.Keys(days)) {
		out.Days = append(out.Days, days[day])
	}
	if err != nil || elsewhere {
		return out, err
	}
	if out.Weeks, err = h.workingWeeks(); err != nil {
		return out, err
	}
	out.Closed, err = h.closedDays(out.Year)
	return out, err
}

// closedDays asks the calendar by which deadlines are computed.
func (h Handlers) closedDays(year int) (closed []string, _ error) {
	calendar, err := h.Desk().CalendarSince(year)
	if err != nil {
		return nil, err
	}
	for day := time.Date(year, time.January, 1, 0, 0, 0, 0, calendar.Zone); day.Year() == year; {
		if !calendar.IsOpen(day) {
			closed = append(closed, day.Format(time.DateOnly))
		}
		day = day.AddDate(0, 0, 1)
	}
	return closed, nil
}
