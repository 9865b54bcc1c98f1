package uplink

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/centre"
)

// Handlers has what the uplink's routes need.
type Handlers struct {
	Uplink *Uplink
}

// Routes returns the routes by which an administrator decides what goes to the centre.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Province,
		route.New(route.Get("/province/centre", schema.Manage, "for-centre",
			"What goes to the centre, and the records that wait for an administrator."),
			func(context.Context, route.Caller, *struct{}) (centre.List, error) {
				return h.Uplink.ForCentre()
			}),
		route.New(route.Post("/province/centre", schema.Manage, "send-to-centre",
			"Send records of the list to the centre."),
			func(
				ctx context.Context, caller route.Caller, in *struct{ Body SendOrder },
			) (SentUp, error) {
				return h.Uplink.SendToCentre(ctx, caller.Officer.Name, in.Body)
			}),
	)
}
