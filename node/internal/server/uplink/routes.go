package uplink

import (
	"context"

	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Upwards controls which data a province sends to the centre, the national server.
type Upwards interface {
	// ForCentre lists the data that is sent automatically, and the records that await approval.
	ForCentre() (centre.List, error)
	// SendToCentre sends the records that the request names, on behalf of the officer by.
	SendToCentre(ctx context.Context, by string, o SendOrder) (SentUp, error)
}

// Routes returns the routes by which an administrator decides what goes to the centre.
func Routes(up Upwards) []route.Route {
	return route.Group(route.TagFleet, route.Province,
		route.New(route.Get("/province/centre", schema.Manage, "for-centre",
			"What goes to the centre, and the records that wait for an administrator."),
			func(context.Context, route.Caller, *struct{}) (centre.List, error) {
				return up.ForCentre()
			}),
		route.New(route.Post("/province/centre", schema.Manage, "send-to-centre",
			"Send records of the list to the centre."),
			func(
				ctx context.Context, caller route.Caller, in *struct{ Body SendOrder },
			) (SentUp, error) {
				return up.SendToCentre(ctx, caller.Officer.Name, in.Body)
			}),
	)
}
