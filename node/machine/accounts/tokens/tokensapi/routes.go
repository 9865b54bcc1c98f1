package tokensapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
)

type tokensAnswer struct {
	Tokens      jsontype.List[tokens.Token]    `json:"tokens"`
	Collections jsontype.List[tokenCollection] `json:"collections" doc:"Those that a token can be for."`
}

type tokenCollection struct {
	ID    string         `json:"id"`
	Label jsontype.Label `json:"label"`
}

type tokenMade struct {
	Secret string `json:"secret" doc:"For the header Authorization: Bearer. It is shown only once."`
}

type tokenName struct {
	Name string `path:"name" maxLength:"64"`
}

// Handlers has what the routes of tokens need.
type Handlers struct {
	Book *tokens.Book
	Pack func() *schema.Pack
}

// Routes returns the routes that list, make and revoke API tokens.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/tokens", schema.Manage, "tokens",
			"The tokens of this machine, the revoked ones last."),
			func(context.Context, route.Caller, *struct{}) (tokensAnswer, error) {
				return listTokens(h.Book, h.Pack())
			}),
		route.New(route.Post("/office/tokens", schema.Manage, "make-token", "Let a program use this machine.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(ctx context.Context, caller route.Caller, in *struct{ Body tokens.Scope }) (tokenMade, error) {
				maker := caller.Officer
				secret, err := h.Book.MakeAs(ctx, maker.ID, maker.Name, in.Body)
				return tokenMade{secret}, err
			}),
		route.Raw(route.Delete("/office/tokens/{name}", schema.Manage, "revoke-token",
			"End a program's token, at once."),
			func(ctx context.Context, caller route.Caller, in *tokenName) (*struct{}, error) {
				return nil, h.Book.Revoke(ctx, caller.Officer.Name, in.Name)
			}),
	)
}

func listTokens(book *tokens.Book, pack *schema.Pack) (tokensAnswer, error) {
	all, err := book.List()
	out := tokensAnswer{Tokens: all}
	for _, c := range pack.Collections {
		if tokens.Offered(c) {
			out.Collections = append(out.Collections, tokenCollection{c.ID, jsontype.Label(c.Label)})
		}
	}
	return out, err
}
