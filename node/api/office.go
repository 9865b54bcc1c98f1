package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/holidays"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerOffice() {
	add := s.group(route.TagOfficers, route.Everywhere)
	add(route.New(route.Get("/office/machines", schema.Manage, "office-machines",
		"The machines that have a certificate here, and when they were last heard from."),
		s.machines))
	add(route.New(route.Put("/office/machines/{id}/digit", schema.Manage, "machine-digit",
		"Give a machine the digit with which its numbers begin. A machine that was copied or restored needs a new one."),
		s.giveDigit))
	add(route.New(route.Get("/office/calendar", route.Anyone, "office-calendar",
		"Days of a year that aren't as their weekday: the national ones and the office's own."), s.calendar))
}

func (s *server) machines(context.Context, route.Caller, *struct{}) (list[coveredDevice], error) {
	all, err := s.devices()
	if err != nil {
		return nil, err
	}
	digits, err := s.Numbers.Digits()
	for i := range all {
		all[i].Digit = digits[all[i].Device]
	}
	return all, err
}

type digitInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Digit int `json:"digit" minimum:"0" maximum:"9" doc:"One that no other machine has; 0: none."`
	}
}

func (s *server) giveDigit(ctx context.Context, caller route.Caller, in *digitInput) (list[coveredDevice], error) {
	if !slices.ContainsFunc(s.Node.Certified(), func(c Certified) bool { return c.Device == in.ID && c.Role != "province" }) {
		return nil, node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
	}
	if err := s.Numbers.Give(ctx, caller.Officer.Name, in.ID, in.Body.Digit); err != nil {
		return nil, err
	}
	return s.machines(ctx, caller, nil)
}

type calendarInput struct {
	Year int `query:"year" minimum:"1900" maximum:"9999" doc:"The current one if absent."`
}

type calendarDay struct {
	Day        string     `json:"day"`
	Work       bool       `json:"work" doc:"Worked in exchange; else a day off."`
	Name       label      `json:"name"`
	Basis      string     `json:"basis"`
	Confidence confidence `json:"confidence"`
	From       string     `json:"from" enum:"country,province,office" doc:"Whose day it is. The office's own takes the place of the country's."`
	Record     string     `json:"record,omitempty" doc:"Of the register office_days, where it is the office's."`
}

type calendarAnswer struct {
	Year  int               `json:"year"`
	Known bool              `json:"known" doc:"The year is announced or confirmed. Otherwise the country's days are proposed."`
	Days  list[calendarDay] `json:"days"`
	Weeks list[officeWeek]  `json:"weeks" doc:"The hours that apply today, then those that begin later. Empty at a province."`
}

func (s *server) calendar(_ context.Context, _ route.Caller, in *calendarInput) (calendarAnswer, error) {
	out := calendarAnswer{Year: cmp.Or(in.Year, s.Now().In(s.Pack().Zone()).Year())}
	within := func(day string) bool { return strings.HasPrefix(day, fmt.Sprintf("%04d-", out.Year)) }
	days := map[string]calendarDay{}
	elsewhere := s.basicInfo().Role == "province" // which holds those of its communes
	words, err := rules.Words(s.Engine, s.Pack(), "office_days")
	words = slices.DeleteFunc(words, func(w rules.Word) bool { return !within(w.From) || elsewhere && !w.WholeYear })
	out.Known = holidays.Announced(s.Pack(), out.Year) ||
		slices.ContainsFunc(words, func(w rules.Word) bool { return w.WholeYear })
	national := s.Pack().Days
	if !out.Known {
		national = holidays.Propose(s.Pack(), out.Year)
	}
	for _, d := range national {
		if within(d.Day) {
			days[d.Day] = calendarDay{
				Day: d.Day, Work: d.Work, Name: labelOf(d.Label), Basis: d.Source,
				Confidence: confidence(d.Confidence), From: "country",
			}
		}
	}
	for _, w := range words {
		name := fields.Text("Ten").Get(w.Values)
		day := calendarDay{
			Day: w.From, Work: w.Values["LamViec"] == true, Name: label{VI: name, EN: name},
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
	if err == nil && !elsewhere {
		out.Weeks, err = s.workingWeeks()
	}
	return out, err
}
