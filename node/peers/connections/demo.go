package connections

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// DemoHandlers lets the page disconnect and reconnect the demo's simulated connections.
type DemoHandlers struct {
	// Cut disconnects or reconnects a device. It is nil except in the demo.
	Cut func(device string, cut bool) error
}

type lineInput struct {
	Device string `path:"device" maxLength:"64"`
	Body   lineBody
}

type lineBody struct {
	Cut bool `json:"cut"`
}

// Routes returns the route that does so.
func (h DemoHandlers) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.Raw(route.Post("/demo/lines/{device}", schema.Write, "cut-line",
			"Break or restore a connection in the demonstration."), h.cutLine),
	)
}

func (h DemoHandlers) cutLine(_ context.Context, _ route.Caller, in *lineInput) (*struct{}, error) {
	if h.Cut == nil {
		return nil, node.Errorf(node.NotFound, "Đây không phải bản trình diễn nên không có đường truyền để cắt.",
			"connections can be broken only in the demo")
	}
	return nil, h.Cut(in.Device, in.Body.Cut)
}
