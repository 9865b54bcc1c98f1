package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// registerParts registers the routes that features declare themselves, behind the same checks as all others.
func (s *server) registerParts(api huma.API) {
	for _, r := range s.Routes {
		if r.Public {
			s.registerPublic(api, r)
			continue
		}
		op := s.signedIn(r.Right, r.Method, r.Path, r.ID, r.Summary)
		op.MaxBodyBytes = r.MaxBodyBytes
		r.Register(api, withDefaults(api, op), func(ctx context.Context, in any, handle route.Handler) (any, error) {
			out, err := serve(ctx, s, r.ID, in, func(ctx context.Context) (*any, error) {
				session := sessionOf(ctx)
				confirm := func(ctx context.Context, password string) error {
					return s.Auth.Confirm(ctx, session, password)
				}
				out, err := handle(ctx, route.Caller{
					Officer: session.Officer, Records: s.sight, Confirm: confirm, Query: s.listQuery,
					Need: func(ctx context.Context, right schema.Right) error { return need(ctx, right, nil) },
				})
				return &out, err
			})
			if err != nil {
				return nil, err
			}
			return *out, nil
		})
	}
}

// registerPublic registers a route that needs no session. Its handler gets an empty Caller.
func (s *server) registerPublic(api huma.API, r route.Route) {
	op := open(r.Method, r.Path, r.ID, r.Summary)
	op.MaxBodyBytes = maxSignIn
	r.Register(api, withDefaults(api, op), func(ctx context.Context, _ any, handle route.Handler) (any, error) {
		if err := bodyRead(ctx); err != nil {
			return nil, err
		}
		if r.Local && isProxied(ctx) {
			return nil, s.refuse(r.ID, errOnlyAtMachine)
		}
		out, err := handle(ctx, route.Caller{})
		if err != nil {
			return nil, s.refuse(r.ID, err)
		}
		return out, nil
	})
}
