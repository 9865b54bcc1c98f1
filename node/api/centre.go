package api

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

func (s *server) registerCentre() {
	add := s.groupIf(s.Upwards != nil, route.TagFleet, route.Province)
	add(route.New(route.Get("/province/centre", schema.Manage, "for-centre",
		"What goes to the centre, and the records that wait for an administrator."),
		func(context.Context, route.Caller, *struct{}) (centre.List, error) {
			return s.Upwards.ForCentre()
		}))
	add(route.New(route.Post("/province/centre", schema.Manage, "send-to-centre",
		"Send records of the list to the centre."),
		func(ctx context.Context, caller route.Caller, in *struct{ Body SendOrder }) (SentUp, error) {
			return s.Upwards.SendToCentre(ctx, caller.Officer.Name, in.Body)
		}))
}
