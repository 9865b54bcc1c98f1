package receptionapi

import (
	"cmp"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// What an officer searches for is often a name or an identity number, and addresses end up in the logs of proxies. So
// these searches take their words from the body.
func (h Handlers) searchRoutes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Post("/find", schema.Read, "find-by-body",
			"People, records and procedures by any words or digits, the likeliest group first."), h.find),
		route.New(route.Post("/people/search", schema.Read, "people-by-body",
			"Who was here before, by any words or digits of them, each once, the newest first."), h.people),
		route.New(route.Post("/procedures/search", schema.Read, "procedures-by-body",
			"Procedures by any words of them, the office's own first, then the most used, and "+
				"guesses from a citizen's own words."), h.procedures),
	)
}

type searchWords struct {
	Q     string `json:"q" maxLength:"200" doc:"Words, with or without accents. The last may be incomplete."`
	Limit int    `json:"limit,omitempty" minimum:"1" maximum:"100" doc:"10 if absent."`
}

type wordsInput struct{ Body searchWords }

func (in *wordsInput) limit() int { return cmp.Or(in.Body.Limit, 10) }
