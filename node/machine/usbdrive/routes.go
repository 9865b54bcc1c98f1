package usbdrive

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type stickInspectInput struct {
	Body struct {
		Path string `json:"path" minLength:"1" maxLength:"4096"`
	}
}

type stickSwapInput struct{ Body StickOrder }

// Routes returns the routes that sync by USB drive.
func (s *Service) Routes() []route.Route {
	inspect := route.Post("/sticks/inspect", schema.Write, "inspect-stick",
		"What is on a USB drive; nothing is changed.")
	inspect.Slow = true
	swap := route.Post("/sticks/swap", schema.Write, "swap-stick",
		"Read what a USB drive brings for this node, and write what other nodes lack.")
	swap.Slow = true
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Get("/sticks", schema.Write, "sticks",
			"Removable disks, and the devices that they can carry to."),
			func(context.Context, route.Caller, *struct{}) (StickPlaces, error) {
				return s.Sticks()
			}),
		route.New(inspect, func(
			ctx context.Context, _ route.Caller, in *stickInspectInput,
		) (StickContents, error) {
			return s.InspectStick(ctx, in.Body.Path)
		}),
		route.New(swap, func(ctx context.Context, _ route.Caller, in *stickSwapInput) (StickSwapped, error) {
			return s.SwapStick(ctx, in.Body)
		}),
	)
}
