package monitor

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type officeHistoryInput struct {
	Commune string `path:"commune" maxLength:"16"`
}

type expectInput struct {
	Commune string `path:"commune" maxLength:"16"`
	Body    officestatus.Expected
}

// OfficeHandlers has what the routes of offices and their sites need.
type OfficeHandlers struct {
	Service *Service
}

// Routes returns the routes that show how the offices are doing.
func (h OfficeHandlers) Routes() []route.Route {
	return append(h.siteRoutes(), route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/offices", schema.Manage, "province-offices",
			"How the province's offices are: who is late, who is silent and why, what needs a hand."),
			func(ctx context.Context, caller route.Caller, _ *struct{}) (officestatus.ProvinceOffices, error) {
				all, err := h.Service.Offices()
				if err == nil {
					err = h.Service.attend(ctx, caller, all.Offices)
				}
				return all, err
			}),
		route.New(route.Get("/province/offices/{commune}", schema.Manage, "province-office",
			"One office: its machines and the last 90 days."),
			func(ctx context.Context, caller route.Caller, in *officeHistoryInput) (officestatus.OfficeHistory, error) {
				history, err := h.Service.Office(in.Commune)
				if err == nil {
					history.Office, err = h.Service.attendOne(ctx, caller, history.Office)
				}
				return history, err
			}),
		route.Raw(route.Put("/province/offices/{commune}", schema.Manage, "expect-office",
			"Say when an office is expected, how long it may be silent, and whom to call."),
			func(_ context.Context, caller route.Caller, in *expectInput) (*struct{}, error) {
				return nil, h.Service.Expect(caller.Officer.Name, in.Commune, in.Body)
			}),
	)...)
}
