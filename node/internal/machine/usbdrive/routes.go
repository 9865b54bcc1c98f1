package usbdrive

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Drives syncs a node by USB drive, for places without a network connection. A path is a directory on this machine that
// the node's user can open.
type Drives interface {
	// Sticks lists the USB drives that are plugged in, and the devices that they can be written for.
	Sticks() (StickPlaces, error)
	// InspectStick lists the bundles on a USB drive, and changes nothing.
	InspectStick(ctx context.Context, path string) (StickContents, error)
	// SwapStick imports the bundles for this node, and exports what the recipients lack.
	SwapStick(ctx context.Context, order StickOrder) (StickSwapped, error)
}

type stickInspectInput struct {
	Body struct {
		Path string `json:"path" minLength:"1" maxLength:"4096"`
	}
}

type stickSwapInput struct{ Body StickOrder }

// Routes returns the routes that sync by USB drive. drives is nil if this node can't use any.
func Routes(drives Drives) []route.Route {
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
				if drives == nil {
					return StickPlaces{}, errNoDrives
				}
				return drives.Sticks()
			}),
		route.New(inspect, func(
			ctx context.Context, _ route.Caller, in *stickInspectInput,
		) (StickContents, error) {
			if drives == nil {
				return StickContents{}, errNoDrives
			}
			return drives.InspectStick(ctx, in.Body.Path)
		}),
		route.New(swap, func(ctx context.Context, _ route.Caller, in *stickSwapInput) (StickSwapped, error) {
			if drives == nil {
				return StickSwapped{}, errNoDrives
			}
			return drives.SwapStick(ctx, in.Body)
		}),
	)
}

var errNoDrives = node.Errorf(node.Unavailable, "Nút này không dùng được USB.", "this node can't use USB drives")
