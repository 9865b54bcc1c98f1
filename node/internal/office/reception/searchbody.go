package reception

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// What an officer searches for is often a name or an identity number, and addresses end up in the logs of proxies. So
// each search that takes its words from the address has a twin that takes them from the body. The page uses the twins.

func (h Handlers) searchByBodyRoutes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(SearchByBody("/find", "find-by-body", "/find"), withWordsInBody(h.find)),
		route.New(SearchByBody("/people/search", "people-by-body", "/people"), withWordsInBody(h.people)),
		route.New(SearchByBody("/procedures/search", "procedures-by-body", "/procedures"),
			withWordsInBody(h.procedures)),
	)
}

// SearchByBody declares the twin of a search that takes its words from the address.
func SearchByBody(path, id, twin string) route.Operation {
	return route.Post(path, schema.Read, id, "Like GET "+twin+", with the words in the body.")
}

// handler answers a route's decoded request.
type handler[In, Out any] = func(context.Context, route.Caller, *In) (Out, error)

type searchWords struct {
	Q     string `json:"q" maxLength:"200" doc:"Words, with or without accents. The last may be incomplete."`
	Limit int    `json:"limit,omitempty" minimum:"1" maximum:"100" doc:"10 if absent."`
}

type searchWordsInput struct{ Body searchWords }

func withWordsInBody[O any](search handler[wordsInput, O]) handler[searchWordsInput, O] {
	return func(ctx context.Context, caller route.Caller, in *searchWordsInput) (O, error) {
		return search(ctx, caller, &wordsInput{Q: in.Body.Q, Limit: in.Body.Limit})
	}
}
