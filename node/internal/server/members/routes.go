package members

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// MemberReporter reports the state of a province's own servers. Only the province's hub implements it.
type MemberReporter interface {
	Members(context.Context) (ProvinceMembers, error)
}

// Routes returns the route that shows the members' state.
func Routes(members MemberReporter) []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/members", schema.Manage, "province-members",
			"The province's own machines, and whether they have a majority."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (ProvinceMembers, error) {
				return members.Members(ctx)
			}),
	)
}
