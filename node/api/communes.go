package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/route"
)

func (s *server) registerCommunes() {
	add := s.group(route.TagFigures, route.Everywhere)
	add(route.New(route.Get("/province/joined", route.Anyone, "joined-communes",
		"The communes that the province can write to."),
		func(context.Context, route.Caller, *struct{}) (list[Commune], error) {
			all, err := downlink.Chosen(s.Communes, nil)
			out := list[Commune]{}
			for _, c := range all {
				joined := Commune{Code: c.Code, Name: c.Name}
				if changed := s.Pack().Successors.Communes; changed.IsMerged(c.Code) {
					joined.Successor, joined.SuccessorName = changed.Successor(c.Code), changed.Name(c.Code, c.Name)
				}
				out = append(out, joined)
			}
			return out, err
		}))
}
