package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/internal/base/officestatus"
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

type officesOutput struct{ Body ProvinceOffices }

type officeHistoryOutput struct{ Body OfficeHistory }

type officeHistoryInput struct {
	Commune string `path:"commune" maxLength:"8"`
}

type expectInput struct {
	Commune string `path:"commune" maxLength:"8"`
	Body    Expected
}

func (s *server) registerOffices(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/offices", "province-offices", "How the province's offices are: who is late, who is silent and why, what needs a hand."),
		func(context.Context, *struct{}) (*officesOutput, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			all, err := s.Offices.Offices()
			return &officesOutput{all}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/offices/{commune}", "province-office", "One office: its machines and the last 90 days."),
		func(_ context.Context, in *officeHistoryInput) (*officeHistoryOutput, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			one, err := s.Offices.Office(in.Commune)
			return &officeHistoryOutput{one}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPut, "/province/offices/{commune}", "expect-office", "Say when an office is expected, how long it may be silent, and whom to call."),
		func(ctx context.Context, in *expectInput) (*struct{}, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			return nil, s.Offices.Expect(sessionOf(ctx).Officer.Name, in.Commune, in.Body)
		})
}
