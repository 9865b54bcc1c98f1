package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// What an officer searches for is often a name or an identity number, and addresses end up in the logs of proxies. So
// each search that takes its words from the address has a twin that takes them from the body. The page uses the twins.

func (s *server) registerSearchesByBody() {
	add := s.group(route.TagReception, route.Everywhere)
	post := func(path, id, twin string) route.Operation {
		return route.Post(path, schema.Read, id, "Like GET "+twin+", with the words in the body.")
	}
	add(route.New(post("/find", "find-by-body", "/find"), withWordsInBody(s.find)))
	add(route.New(post("/people/search", "people-by-body", "/people"), withWordsInBody(s.people)))
	add(route.New(post("/procedures/search", "procedures-by-body", "/procedures"), withWordsInBody(s.procedures)))
	add(route.New(post("/people/one", "person-by-body", "/people/one"), s.personByBody))
}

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

type searchedPerson struct {
	Name    string `json:"name,omitempty" maxLength:"200"`
	Number  string `json:"number,omitempty" maxLength:"32"`
	Phone   string `json:"phone,omitempty" maxLength:"32"`
	Address string `json:"address,omitempty" maxLength:"300"`
}

func (s *server) personByBody(
	ctx context.Context, caller route.Caller, in *struct{ Body searchedPerson },
) (list[recordAnswer], error) {
	person := personInput(in.Body)
	return s.person(ctx, caller, &person)
}
