package api

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

type countRequest struct {
	Body struct {
		Collection string `json:"collection"`
	}
}

type countAnswer struct {
	Officer string `json:"officer"`
	Records int    `json:"records"`
}

// officeWithCountRoute serves a feature's route that counts the records which its caller may see.
func officeWithCountRoute(t *testing.T) *office {
	count := func(ctx context.Context, caller route.Caller, in *countRequest) (countAnswer, error) {
		page, err := caller.Records.Search(ctx, engine.Query{Collection: in.Body.Collection, Limit: 10})
		return countAnswer{Officer: caller.Officer.ID, Records: len(page.Items)}, err
	}
	routes := route.Group(route.TagRecords, route.Office,
		route.New(route.Post("/count", schema.Read, "count", ""), count))
	o := newOffice(t, func(cfg *options) { cfg.Routes = routes })
	o.doc = describeRoutes(o.cfg)
	return o
}

func TestAFeaturesRouteNeedsASessionAndItsRight(t *testing.T) {
	o := officeWithCountRoute(t)
	body := map[string]any{"collection": "petitions"}
	o.stranger().ask("POST", "/api/v0/count", body).is(401)
	o.must(o.auth.Follow(o.staff("quan-tri")))
	o.signIn("thu").ask("POST", "/api/v0/count", body).is(403)
}

func TestAFeaturesRouteAnswersErrorsAsProblems(t *testing.T) {
	b := officeWithCountRoute(t).signIn("lan")
	b.ask("POST", "/api/v0/count", map[string]any{"collection": "nothing"}).is(404).problem(node.NotFound)
}

func TestAFeaturesRouteSeesOnlyWhatItsCallerMay(t *testing.T) {
	o := officeWithCountRoute(t)
	b := o.signIn("lan")
	b.create("Đường hỏng")
	b.saved("petitions", map[string]any{"NoiDung": "Về một cán bộ", "HanChe": true})
	for role, want := range map[string]float64{"lanh-dao": 2, "mot-cua": 1} {
		o.must(o.auth.Follow(o.staff(role)))
		got := o.signIn("thu").ask("POST", "/api/v0/count", map[string]any{"collection": "petitions"}).is(200).json
		if got["records"] != want || got["officer"] != "thu" {
			t.Errorf("%s got %v, want %v records", role, got, want)
		}
	}
}

func TestARouteIsRefusedOnAnotherKindOfNode(t *testing.T) {
	hello := func(context.Context, route.Caller, *struct{}) (string, error) { return "hello", nil }
	for on, want := range map[route.Nodes]int{route.Office: 200, route.Everywhere: 200, route.Servers: 404} {
		routes := route.Group(route.TagWork, on, route.New(route.Get("/hello", route.Anyone, "hello", ""), hello))
		o := newOffice(t, func(cfg *options) { cfg.Routes, cfg.Kind = routes, route.Office })
		o.doc = describeRoutes(o.cfg)
		o.signIn("lan").ask("GET", "/api/v0/hello", nil).is(want)
	}
}

func TestARouteIsRefusedWhereItsServiceDoesNotRun(t *testing.T) {
	op := route.Get("/hello", route.Anyone, "hello", "")
	op.Unavailable = true
	hello := route.New(op, func(context.Context, route.Caller, *struct{}) (string, error) { panic("called") })
	o := newOffice(t, func(cfg *options) { cfg.Routes = route.Group(route.TagWork, route.Everywhere, hello) })
	o.stranger().ask("GET", "/api/v0/hello", nil).is(401)
	o.signIn("lan").ask("GET", "/api/v0/hello", nil).problem(node.NotFound)
}

func TestARouteWithoutAPolicyIsNeverServed(t *testing.T) {
	defer func() {
		if fault := fmt.Sprint(recover()); !strings.Contains(fault, "route.Group") {
			t.Errorf("the route was refused with %s", fault)
		}
	}()
	hello := func(context.Context, route.Caller, *struct{}) (string, error) { return "hello", nil }
	describeRoutes(Config{Routes: []route.Route{route.New(route.Get("/hello", schema.Read, "hello", ""), hello)}})
}
