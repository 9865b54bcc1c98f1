package members

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the members' routes need.
type Handlers struct {
	Admin *Admin
}

// Routes returns the route that shows the members' state.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/members", schema.Manage, "province-members",
			"The province's own machines, and whether they have a majority."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (ProvinceMembers, error) {
				return h.Admin.Members(ctx)
			}),
	)
}
