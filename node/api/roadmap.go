package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerRoadmap(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/roadmap", "roadmap", "Each commune's phase and what it lacks, and what goes out in waves."), s.readRoadmap)
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/roadmap", "steer-roadmap", "Set phases, begin waves, pause them or go back."), s.steerRoadmap)
	add(s, api, s.signedIn(anyone, http.MethodPut, "/roadmap/{id}/trouble", "tell-trouble", "Tell the province what is wrong with a rule or a phase that came in a wave. No text: all is well again."), officeOnly(s, s.tellTrouble))
}

type roadmapOutput struct{ Body roadmap.Roadmap }

func (s *server) readRoadmap(ctx context.Context, _ *struct{}) (*roadmapOutput, error) {
	if s.Roadmap == nil {
		return nil, errNoProvince
	}
	page, err := s.Roadmap.Read(ctx)
	return &roadmapOutput{page}, err
}

type steerRoadmapInput struct{ Body roadmap.RoadmapOrder }

func (s *server) steerRoadmap(ctx context.Context, in *steerRoadmapInput) (*struct{}, error) {
	if s.Roadmap == nil {
		return nil, errNoProvince
	}
	return nil, s.Roadmap.Do(ctx, sessionOf(ctx).Officer.Name, in.Body)
}

func (s *server) tellTrouble(ctx context.Context, in *askReplyInput) (*struct{}, error) {
	return nil, s.OnRoad.Tell(ctx, sessionOf(ctx).Officer.Name, in.ID, in.Body.Text)
}
