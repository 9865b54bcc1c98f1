package api

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/holidays"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
)

// officeOfficer is an officer as the office's administrators see her.
type officeOfficer struct {
	ID          string       `json:"id" doc:"The handle by which they sign in."`
	Name        string       `json:"name"`
	Post        string       `json:"post,omitempty"`
	Roles       list[string] `json:"roles"`
	Fields      list[string] `json:"fields" doc:"Fields of work: codes of the list LinhVuc."`
	StandIn     string       `json:"stand_in" doc:"Handle of who stands in for them; empty: nobody."`
	Left        *string      `json:"left" doc:"The day from which they don't work here, and don't sign in; null: they do."`
	PasswordSet bool         `json:"password_set" doc:"At this machine."`
	LastSeenMS  *int64       `json:"last_seen_ms" doc:"When they last signed in at this machine."`
	OfficerLimits
}

// OfficerFields is what an administrator enters about an officer. Fields are her fields of work, and StandIn is the
// handle of the officer who covers for her.
type OfficerFields struct {
	Name    string   `json:"name" maxLength:"200"`
	Post    *string  `json:"post,omitempty" maxLength:"200" doc:"Absent: it stays as it is."`
	Roles   []string `json:"roles" maxItems:"16" nullable:"false"`
	Fields  []string `json:"fields,omitempty" maxItems:"64" nullable:"false"`
	StandIn string   `json:"stand_in,omitempty" maxLength:"64"`
	OfficerLimits
}

// officer returns the officer that a request describes. post is hers unless the request has one.
func (f OfficerFields) officer(id, post string) officers.Officer {
	post = *cmp.Or(f.Post, &post)
	return officers.Officer{ID: id, Name: f.Name, Post: post, Roles: f.Roles, Fields: f.Fields, StandIn: f.StandIn}
}

type officerChange struct {
	OfficerFields
	Left string `json:"left,omitempty" maxLength:"10" doc:"As 2026-11-23; absent: they work here."`
}

// CodeAnswer is the response with a one-time sign-in code for an officer, which expires at UntilMS.
type CodeAnswer struct {
	Code       string `json:"code" doc:"For one sign-in. Who signs in by it may set a password without the old one."`
	UntilMS    int64  `json:"until_ms"`
	DeviceName string `json:"device_name" doc:"The machine at which it is good. Another machine takes it once the officer is known there."`
	Link       string `json:"link,omitempty" doc:"It signs in with the code at the public address, if the page has one."`
}

type addOfficerInput struct{ Body OfficerFields }

type addedOfficer struct {
	Officer officeOfficer `json:"officer"`
	CodeAnswer
}

type changeOfficerInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body officerChange
}

type codeInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body codeOrder
}

type codeOrder struct {
	Device string `json:"device,omitempty" maxLength:"64" doc:"Another machine of the office; empty: this one."`
}

func (s *server) registerOffice() {
	add := s.group(route.TagOfficers, route.Everywhere)
	add(route.New(route.Get("/office/officers", schema.Manage, "office-officers",
		"Who works at the office, and who has left, by name."), s.listOfficers))
	op := route.Post("/office/officers", schema.Manage, "add-officer",
		"Add an officer, with a one-time code for the first sign-in at this machine.").
		With(route.Policy{Idempotency: route.CachedKey})
	op.Status = http.StatusCreated
	add(route.New(op, s.addOfficer,
		route.Audit(acts.Officer, func(_ *addOfficerInput, out addedOfficer) string { return rolesOf(&out.Officer) })))
	add(route.New(route.Put("/office/officers/{id}", schema.Manage, "change-officer",
		"Change an officer. The last administrator stays one."), s.changeOfficer,
		route.Audit(acts.Officer, func(_ *changeOfficerInput, out officeOfficer) string { return rolesOf(&out) })))
	add(route.New(route.Post("/office/officers/{id}/code", schema.Manage, "officer-code",
		"Make a one-time code for a first sign-in or a forgotten password, at this machine or another one of the "+
			"office. Another one needs no connection for it."),
		s.officerCode,
		route.Audit(acts.OfficerCode, func(in *codeInput, out CodeAnswer) string {
			return strings.Trim(in.ID+", "+out.DeviceName, ", ")
		})))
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

func (s *server) listOfficers(context.Context, route.Caller, *struct{}) (list[officeOfficer], error) {
	all, err := s.Office.List()
	if err != nil {
		return nil, err
	}
	if c, ok := s.Pack().Collection(officers.Collection); ok {
		name, _ := c.Field(c.TitleField)
		slices.SortStableFunc(all, func(a, b officers.Officer) int {
			return bytes.Compare(name.SortKey(a.Name), name.SortKey(b.Name))
		})
	}
	out := list[officeOfficer]{}
	for _, o := range all {
		out = append(out, s.officerOf(o))
	}
	return out, nil
}

func (s *server) officerOf(o officers.Officer) officeOfficer {
	out := officeOfficer{ID: o.ID, Name: o.Name, Roles: o.Roles, Fields: o.Fields, StandIn: o.StandIn, Left: orNull(o.Left)}
	out.Post, out.OfficerLimits = o.Post, OfficerLimits{o.Withheld, &o.FieldsOnly, &o.SeesResidents}
	for _, here := range s.Auth.Officers() {
		if here.ID == o.ID {
			out.PasswordSet = here.PasswordSet
		}
	}
	if seen := s.Auth.LastSeenMS(o.ID); seen != 0 {
		out.LastSeenMS = &seen
	}
	return out
}

func (s *server) addOfficer(ctx context.Context, caller route.Caller, in *addOfficerInput) (addedOfficer, error) {
	by := caller.Officer.Name
	o := in.Body.officer("", "")
	if _, protected := s.Auth.Policy(); protected {
		o.Withheld = s.Pack().WithheldAtFirst(o.Roles)
	}
	o.Limits = in.Body.over(o.Limits)
	o, err := s.Office.Add(ctx, by, o)
	if err != nil {
		return addedOfficer{}, err
	}
	out := addedOfficer{}
	out.Officer = s.officerOf(o)
	out.CodeAnswer, err = s.newCode(ctx, o.ID, "")
	return out, err
}

func (s *server) changeOfficer(ctx context.Context, _ route.Caller, in *changeOfficerInput) (officeOfficer, error) {
	before, err := s.Office.Find(in.ID)
	if err != nil {
		return officeOfficer{}, err
	}
	o := in.Body.officer(in.ID, before.Post)
	o.Left, o.Limits = in.Body.Left, in.Body.over(before.Limits)
	o, err = s.Office.ChangeAs(ctx, s.Auth.Officer(sessionOf(ctx)), o)
	if err != nil {
		return officeOfficer{}, err
	}
	return s.officerOf(o), nil
}

func (s *server) officerCode(ctx context.Context, _ route.Caller, in *codeInput) (CodeAnswer, error) {
	return s.newCode(ctx, in.ID, in.Body.Device)
}

func (s *server) newCode(ctx context.Context, officer, device string) (CodeAnswer, error) {
	here := s.Node.Info()
	if device == here.Device {
		device = ""
	}
	c, err := s.Office.NewCodeAs(ctx, sessionOf(ctx).Officer, officer, device)
	if err != nil {
		return CodeAnswer{}, err
	}
	out := CodeAnswer{Code: c.Code, UntilMS: c.Until.UnixMilli(), DeviceName: here.Name}
	if s.Proxy != "" && device == "" {
		out.Link = "https://" + s.Proxy + "/#code=" + c.Code
	}
	for _, d := range s.Node.Certified() {
		if d.Device == cmp.Or(device, here.Device) {
			out.DeviceName = d.Name
		}
	}
	return out, nil
}
