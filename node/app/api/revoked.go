package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
)

// whyRevoked returns why nobody may sign in here, or nil if this machine knows of no revocation of its own.
func (s *server) whyRevoked() error {
	if s.Revoked == nil {
		return nil
	}
	return context.Cause(s.Revoked)
}

// unlessRevoked ends all sessions and tokens once this machine is revoked. That includes the requests under way, such
// as event streams. The answer is that of an expired session, so the page returns to its sign-in form.
func (s *server) unlessRevoked(ctx huma.Context, next func(huma.Context)) {
	if s.Revoked == nil {
		next(ctx)
		return
	}
	if err := s.whyRevoked(); err != nil {
		r, w := humago.Unwrap(ctx)
		writeProblem(w, r, &node.Error{Code: node.Unauthenticated, Message: node.Reason(err)})
		return
	}
	untilRevoked, cancel := context.WithCancel(ctx.Context())
	defer cancel()
	defer context.AfterFunc(s.Revoked, cancel)()
	next(huma.WithContext(ctx, untilRevoked))
}
