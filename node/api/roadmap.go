package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerRoadmap() {
	atServer := s.groupIf(s.Roadmap != nil, route.TagFleet, route.Servers)
	atOffice := s.groupIf(s.Asked != nil, route.TagFleet, route.Office)
	atServer(route.New(route.Get("/province/roadmap", schema.Manage, "roadmap",
		"Each commune's phase and what it lacks, and what goes out in waves."), s.readRoadmap))
	atServer(route.Raw(route.Post("/province/roadmap", schema.Manage, "steer-roadmap",
		"Set phases, begin waves, pause them or go back."), s.steerRoadmap))
	atOffice(route.Raw(route.Put("/roadmap/{id}/trouble", route.Anyone, "tell-trouble",
		"Tell the province what is wrong with a rule or a phase that came in a wave. No text: all is well again."),
		s.tellTrouble))
}

func (s *server) readRoadmap(ctx context.Context, _ route.Caller, _ *struct{}) (roadmap.Roadmap, error) {
	return s.Roadmap.Read(ctx)
}

type steerRoadmapInput struct{ Body roadmap.RoadmapOrder }

func (s *server) steerRoadmap(ctx context.Context, caller route.Caller, in *steerRoadmapInput) (*struct{}, error) {
	return nil, s.Roadmap.Do(ctx, caller.Officer.Name, in.Body)
}

func (s *server) tellTrouble(ctx context.Context, caller route.Caller, in *askReplyInput) (*struct{}, error) {
	return nil, s.OnRoad.Tell(ctx, caller.Officer.Name, in.ID, in.Body.Text)
}
