package progress

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns a province's route. Its uplink has to call [Province.Send].
func (p *Province) Routes() []route.Route { return readRoutes(p.Read) }

type targetInput struct{ Body TargetRequest }

// Routes returns the centre's routes. A province has only the one that reads.
func (c *Centre) Routes() []route.Route {
	op := route.Post("/centre/targets", schema.Manage, "set-phase-target",
		"Send provinces the target dates for a phase of the roadmap, or withdraw them.")
	set := route.Raw(op, func(ctx context.Context, caller route.Caller, in *targetInput) (*struct{}, error) {
		return nil, c.SetTarget(ctx, caller.Officer.Name, in.Body)
	})
	return append(readRoutes(c.Read), route.Group(route.TagFleet, route.Centre, set)...)
}

func readRoutes(read func(context.Context) (RoadmapProgress, error)) []route.Route {
	op := route.Get("/province/progress", schema.Figures, "roadmap-progress",
		"Counts of communes on the roadmap, as provinces send them to the centre, and the centre's target dates.").
		With(route.Policy{Impersonal: true})
	return route.Group(route.TagFleet, route.Province|route.Centre,
		route.New(op, func(ctx context.Context, _ route.Caller, _ *struct{}) (RoadmapProgress, error) {
			return read(ctx)
		}),
	)
}
