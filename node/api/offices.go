package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Offices lets a province monitor its offices. Only the province's hub implements it.
type Offices interface {
	// Offices returns the status of all offices that have joined.
	Offices() (ProvinceOffices, error)
	// Office returns the status and history of one office.
	Office(commune string) (OfficeHistory, error)
	// Expect sets when an office is expected to be in contact, on behalf of the officer by.
	Expect(by, commune string, e Expected) error
}

// These view models describe how offices are doing. See package officestatus.
type (
	ProvinceOffices = officestatus.ProvinceOffices
	Office          = officestatus.Office
	Expected        = officestatus.Expected
	OfficeNeed      = officestatus.OfficeNeed
	OfficeHistory   = officestatus.OfficeHistory
	OfficeMachine   = officestatus.OfficeMachine
	OfficeStretch   = officestatus.OfficeStretch
	OfficePoint     = officestatus.OfficePoint
	Site            = officestatus.Site
	SitesImported   = officestatus.SitesImported
	Notice          = officestatus.Notice
	Silence         = officestatus.Silence
)

type officeHistoryInput struct {
	Commune string `path:"commune" maxLength:"8"`
}

type expectInput struct {
	Commune string `path:"commune" maxLength:"8"`
	Body    Expected
}

func (s *server) registerOffices() {
	add := s.groupIf(s.Offices != nil, route.TagFleet, route.Servers)
	add(route.New(route.Get("/province/offices", schema.Manage, "province-offices",
		"How the province's offices are: who is late, who is silent and why, what needs a hand."),
		func(context.Context, route.Caller, *struct{}) (ProvinceOffices, error) {
			return s.Offices.Offices()
		}))
	add(route.New(route.Get("/province/offices/{commune}", schema.Manage, "province-office",
		"One office: its machines and the last 90 days."),
		func(_ context.Context, _ route.Caller, in *officeHistoryInput) (OfficeHistory, error) {
			return s.Offices.Office(in.Commune)
		}))
	add(route.Raw(route.Put("/province/offices/{commune}", schema.Manage, "expect-office",
		"Say when an office is expected, how long it may be silent, and whom to call."),
		func(_ context.Context, caller route.Caller, in *expectInput) (*struct{}, error) {
			return nil, s.Offices.Expect(caller.Officer.Name, in.Commune, in.Body)
		}))
}
