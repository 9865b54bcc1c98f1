package province

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type revokeInput struct {
	Body struct {
		RevokeOrder
		Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
	}
}

// MachineHandlers has what the routes of the offices' machines need.
type MachineHandlers struct {
	Revoker *Revoker
}

// Routes returns the routes that list and revoke the offices' machines.
func (h MachineHandlers) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/machines", schema.Manage, "province-machines",
			"The machines of the province's offices; for a revoked one, who has heard of its revocation."),
			func(context.Context, route.Caller, *struct{}) (jsontype.List[ProvinceMachine], error) {
				return h.Revoker.Machines()
			}),
		route.New(route.Post("/province/machines/revoke", schema.Manage, "revoke-machine",
			"Revoke a lost machine permanently. What it writes from now on is set aside for review."),
			func(ctx context.Context, caller route.Caller, in *revokeInput) (Revoked, error) {
				if err := caller.Confirm(ctx, in.Body.Password); err != nil {
					return Revoked{}, err
				}
				return h.Revoker.Revoke(ctx, caller.Officer.Name, in.Body.RevokeOrder)
			}),
	)
}
