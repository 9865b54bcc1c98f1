package watch

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Offices lets a province monitor its offices. Only the province's hub implements it.
type Offices interface {
	// Offices returns the status of all offices that have joined.
	Offices() (officestatus.ProvinceOffices, error)
	// Office returns the status and history of one office.
	Office(commune string) (officestatus.OfficeHistory, error)
	// Expect sets when an office is expected to be in contact, on behalf of the officer by.
	Expect(by, commune string, e officestatus.Expected) error
}

type officeHistoryInput struct {
	Commune string `path:"commune" maxLength:"16"`
}

type expectInput struct {
	Commune string `path:"commune" maxLength:"16"`
	Body    officestatus.Expected
}

// OfficeRoutes returns the routes that show how the offices are doing. Only a [Service] has their records too.
func OfficeRoutes(offices Offices) []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/offices", schema.Manage, "province-offices",
			"How the province's offices are: who is late, who is silent and why, what needs a hand."),
			func(ctx context.Context, caller route.Caller, _ *struct{}) (officestatus.ProvinceOffices, error) {
				all, err := offices.Offices()
				if s, ok := offices.(*Service); ok && err == nil {
					err = s.attend(ctx, caller, all.Offices)
				}
				return all, err
			}),
		route.New(route.Get("/province/offices/{commune}", schema.Manage, "province-office",
			"One office: its machines and the last 90 days."),
			func(ctx context.Context, caller route.Caller, in *officeHistoryInput) (officestatus.OfficeHistory, error) {
				history, err := offices.Office(in.Commune)
				if s, ok := offices.(*Service); ok && err == nil {
					history.Office, err = s.attendOne(ctx, caller, history.Office)
				}
				return history, err
			}),
		route.Raw(route.Put("/province/offices/{commune}", schema.Manage, "expect-office",
			"Say when an office is expected, how long it may be silent, and whom to call."),
			func(_ context.Context, caller route.Caller, in *expectInput) (*struct{}, error) {
				return nil, offices.Expect(caller.Officer.Name, in.Commune, in.Body)
			}),
	)
}
