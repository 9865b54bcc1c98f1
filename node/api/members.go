package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Members reports the state of a province's own servers. Only the province's hub implements it.
type Members interface {
	Members(context.Context) (ProvinceMembers, error)
}

func (s *server) registerMembers() {
	add := s.groupIf(s.Members != nil, route.TagFleet, route.Servers)
	add(route.New(route.Get("/province/members", schema.Manage, "province-members",
		"The province's own machines, and whether they have a majority."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (ProvinceMembers, error) {
			return s.Members.Members(ctx)
		}))
}
