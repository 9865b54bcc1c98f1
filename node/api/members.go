package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// Members reports the state of a province's own servers. Only the province's hub implements it.
type Members interface {
	Members(context.Context) (ProvinceMembers, error)
}

type provinceMembersOutput struct{ Body ProvinceMembers }

func (s *server) registerMembers(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/members", "province-members", "The province's own machines, and whether they have a majority."),
		func(ctx context.Context, _ *struct{}) (*provinceMembersOutput, error) {
			if s.Members == nil {
				return nil, errNoProvince
			}
			all, err := s.Members.Members(ctx)
			return &provinceMembersOutput{all}, err
		})
}
