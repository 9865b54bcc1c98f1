package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Sticks syncs a node by USB drive, for places without a network connection. A path is a directory on this machine that
// the node's user can open.
type Sticks interface {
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

func (s *server) registerSticks() {
	add := s.group(route.TagJoining, route.Everywhere)
	add(route.New(route.Get("/sticks", schema.Write, "sticks",
		"Removable disks, and the devices that they can carry to."),
		func(context.Context, route.Caller, *struct{}) (StickPlaces, error) {
			if s.Sticks == nil {
				return StickPlaces{}, errNoSticks
			}
			return s.Sticks.Sticks()
		}))
	inspect := route.Post("/sticks/inspect", schema.Write, "inspect-stick", "What is on a USB drive; nothing is changed.")
	inspect.Slow = true
	add(route.New(inspect, func(ctx context.Context, _ route.Caller, in *stickInspectInput) (StickContents, error) {
		if s.Sticks == nil {
			return StickContents{}, errNoSticks
		}
		return s.Sticks.InspectStick(ctx, in.Body.Path)
	}))
	swap := route.Post("/sticks/swap", schema.Write, "swap-stick",
		"Read what a USB drive brings for this node, and write what other nodes lack.")
	swap.Slow = true
	add(route.New(swap, func(ctx context.Context, _ route.Caller, in *stickSwapInput) (StickSwapped, error) {
		if s.Sticks == nil {
			return StickSwapped{}, errNoSticks
		}
		return s.Sticks.SwapStick(ctx, in.Body)
	}))
}

var errNoSticks = node.Errorf(node.Unavailable, "Nút này không dùng được USB.", "this node can't use USB drives")

type unhurriedKey struct{}

// unhurried is a middleware that lifts the response's deadline, since a USB drive may be slow.
func unhurried(ctx huma.Context, next func(huma.Context)) {
	_, w := humago.Unwrap(ctx)
	control := http.NewResponseController(w)
	if err := control.SetWriteDeadline(time.Time{}); err != nil {
		return // the connection is gone
	}
	next(huma.WithValue(ctx, unhurriedKey{}, control))
}

// bodyRead lifts the read deadline once a slow USB operation has its request body, or its context would end with it.
func bodyRead(ctx context.Context) error {
	if control, ok := ctx.Value(unhurriedKey{}).(*http.ResponseController); ok {
		return control.SetReadDeadline(time.Time{})
	}
	return nil
}
