package mergers

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Commune names a commune, and the one that it was merged into.
type Commune struct {
	Code string `json:"code"`
	Name string `json:"name"`

	Successor     string `json:"successor,omitempty" doc:"At a province: the code of the commune that it was merged into."`
	SuccessorName string `json:"successor_name,omitempty"`
}

// JoinedHandlers has what the list of a province's communes needs.
type JoinedHandlers struct {
	Pack     func() *schema.Pack
	Communes downlink.Communes // nil except on a server
}

// Routes returns the route that lists the communes that have joined, with their successors.
func (h JoinedHandlers) Routes() []route.Route {
	return route.Group(route.TagFigures, route.Everywhere,
		route.New(route.Get("/province/joined", route.Anyone, "joined-communes",
			"The communes that the province can write to."), h.list),
	)
}

func (h JoinedHandlers) list(context.Context, route.Caller, *struct{}) (jsontype.List[Commune], error) {
	all, err := downlink.Chosen(h.Communes, nil)
	out := jsontype.List[Commune]{}
	for _, c := range all {
		joined := Commune{Code: c.Code, Name: c.Name}
		if changed := h.Pack().Successors.Communes; changed.IsMerged(c.Code) {
			joined.Successor, joined.SuccessorName = changed.Successor(c.Code), changed.Name(c.Code, c.Name)
		}
		out = append(out, joined)
	}
	return out, err
}
