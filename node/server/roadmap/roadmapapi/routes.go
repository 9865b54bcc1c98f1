package roadmapapi

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/server/roadmap"
)

// Handlers has what the routes need. A server has Roadmap, and an office has the rest.
type Handlers struct {
	Roadmap *roadmap.Province
	Pack    func() *schema.Pack
	OnRoad  *roadmap.Office
}

// Routes returns the routes of both sides.
func (h Handlers) Routes() []route.Route { return append(h.provinceRoutes(), h.officeRoutes()...) }

// provinceRoutes returns the routes by which a server follows and steers the roadmap.
func (h Handlers) provinceRoutes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/roadmap", schema.Manage, "roadmap",
			"Each commune's phase and what it lacks, and what goes out in waves."), h.readRoadmap),
		route.Raw(route.Post("/province/roadmap", schema.Manage, "steer-roadmap",
			"Set phases, offer or withdraw a release, begin waves, pause them or go back."), h.steerRoadmap),
		route.New(route.Get("/province/release", schema.Manage, "release",
			"How far a release has come in each commune.").With(route.Policy{On: route.Province}), h.readRelease),
	)
}

// officeRoutes returns the route by which an office reports trouble with a wave.
func (h Handlers) officeRoutes() []route.Route {
	return route.Group(route.TagFleet, route.Office,
		route.Raw(route.Put("/roadmap/{id}/trouble", route.Anyone, "tell-trouble",
			"Tell the province what is wrong with a rule or a phase that came in a wave. No text: all is well again."),
			h.tellTrouble),
	)
}

func (h Handlers) readRoadmap(ctx context.Context, _ route.Caller, _ *struct{}) (roadmap.Roadmap, error) {
	return h.Roadmap.Read(ctx)
}

type releaseInput struct {
	Version string `query:"version" maxLength:"16" doc:"Absent: the one that is going out in waves, or else the newest."`
}

func (h Handlers) readRelease(_ context.Context, _ route.Caller, in *releaseInput) (roadmap.ReleaseProgress, error) {
	return h.Roadmap.ReadRelease(in.Version)
}

type steerRoadmapInput struct{ Body roadmap.RoadmapOrder }

func (h Handlers) steerRoadmap(ctx context.Context, caller route.Caller, in *steerRoadmapInput) (*struct{}, error) {
	return nil, h.Roadmap.Do(ctx, caller.Officer.Name, in.Body)
}

func (h Handlers) tellTrouble(ctx context.Context, caller route.Caller, in *requests.AskReplyInput) (*struct{}, error) {
	if h.Pack().OnlyFigures(caller.Current().Roles) {
		return nil, route.ErrNoRight
	}
	return nil, h.OnRoad.Tell(ctx, caller.Officer.Name, in.ID, in.Body.Text)
}
