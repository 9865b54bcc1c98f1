package api

import (
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
)

type bearerKey struct{}

// bearer is a program that has authenticated with an API token. secret is the token as it was sent.
type bearer struct {
	*tokens.Token
	secret string
}

// programOf returns the program that made a request, or nil if it didn't come with an API token.
func programOf(ctx context.Context) *bearer {
	b, _ := ctx.Value(bearerKey{}).(*bearer)
	return b
}

var errNotForToken = node.Errorf(node.Forbidden, "Mã truy cập này không dùng được cho việc đó. Hãy xem quyền và các sổ của nó trong Cài đặt.",
	"the token isn't good for this; see its rights and registers in the settings")

var errSessionOnly = node.Errorf(node.Forbidden,
	"Việc này cần cán bộ đăng nhập, nên không dùng mã truy cập được.",
	"this route needs an officer's session, so a token can't call it")

// authenticate returns a middleware that admits sessions, and API tokens where the policy allows them.
func (s *server) authenticate(policy route.Policy) middleware {
	return func(ctx huma.Context, next func(huma.Context)) {
		secret, shown := strings.CutPrefix(ctx.Header("Authorization"), "Bearer ")
		if shown && s.Tokens != nil && ctx.Header(sessionHeader) == "" {
			s.requireToken(ctx, secret, policy.Tokens, next)
		} else {
			s.requireSession(ctx, policy.Steps, next)
		}
	}
}

// requireToken admits a program, which acts as an officer with its name and no roles.
func (s *server) requireToken(ctx huma.Context, secret string, allowed bool, next func(huma.Context)) {
	r, w := humago.Unwrap(ctx)
	t, err := s.Tokens.Check(secret)
	if err == nil && !allowed {
		err = errSessionOnly
	}
	if c, named := s.Pack().Collection(ctx.Param("c")); err == nil && named && !t.Covers(c) {
		err = errNotForToken
	}
	if err != nil {
		s.noteRefusedToken(ctx.Context(), secret, err)
		writeProblem(w, r, err)
		return
	}
	session := &auth.Session{Officer: auth.Officer{ID: t.Author(), Name: t.Author()}}
	next(huma.WithValue(huma.WithValue(ctx, sessionKey{}, session), bearerKey{}, &bearer{t, secret}))
}

// beyondToken reports whether a collection is a register that the request's API token doesn't cover.
func beyondToken(ctx context.Context, c *schema.Collection) bool {
	p := programOf(ctx)
	return p != nil && tokens.Offered(c) && !p.Covers(c)
}
