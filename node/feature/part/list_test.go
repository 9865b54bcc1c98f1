package part_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func get(id, path string) route.Route {
	return route.New(route.Get(path, schema.Read, id, "An example."),
		func(context.Context, route.Caller, *struct{}) (string, error) { return id, nil })
}

// letters has both routes and a part, which is named after the scope that it was given.
type letters struct{ part.Env }

func newLetters(env part.Env) *letters { return &letters{env} }

func (l *letters) Part() part.Part { return part.Part{Name: "letters of " + string(l.Scope)} }

func (*letters) Routes() []route.Route {
	return []route.Route{get("letters", "/letters"), get("counts", "/counts")}
}

// counts has only routes, and shares one of them with letters.
type counts struct{}

func (counts) Routes() []route.Route {
	return []route.Route{get("counts", "/counts"), get("totals", "/totals")}
}

// clash gives the ID of a route of counts to another path.
type clash struct{}

func (clash) Routes() []route.Route { return []route.Route{get("totals", "/sums")} }

func pathsOf(routes []route.Route) (paths []string) {
	for _, r := range routes {
		paths = append(paths, r.Path)
	}
	return paths
}

func namesOf(parts []part.Part) (names []string) {
	for _, p := range parts {
		names = append(names, p.Name)
	}
	return names
}

func TestEachKindOfNodeGetsItsOwnPartsAndRoutes(t *testing.T) {
	list := part.List{
		part.Built(route.Everywhere, part.Part{Name: "sync"}),
		part.Plain(route.Office, newLetters),
		part.Built(route.Province|route.Centre, counts{}),
	}
	for kind, want := range map[route.Nodes]string{
		route.Office:   "[sync letters of c/03646] [/letters /counts]",
		route.Province: "[sync] [/counts /totals]",
		route.Centre:   "[sync] [/counts /totals]",
		route.Hub:      "[sync] []",
	} {
		parts, routes := list.Construct(kind, part.Env{Scope: "c/03646"})
		testkit.Equal(t, fmt.Sprint("the kind ", kind), fmt.Sprint(namesOf(parts), pathsOf(routes)), want)
	}
}

func TestServicesAreConstructedOnceInOrderAndOnlyWhereTheyRun(t *testing.T) {
	var constructed []string
	named := func(name string) func() *letters {
		return func() *letters {
			constructed = append(constructed, name)
			return new(letters)
		}
	}
	list := part.List{
		part.Wired(route.Office, named("first")),
		part.Wired(route.Province, named("elsewhere")).If(func() bool { panic("asked in an office") }),
		part.Wired(route.Office, named("unwanted")).If(func() bool { return false }),
		part.Wired(route.Office, named("second")).If(func() bool { return len(constructed) == 1 }),
	}
	parts, routes := list.Construct(route.Office, part.Env{})
	testkit.Equal(t, "constructed", fmt.Sprint(constructed), "[first second]")
	testkit.Equal(t, "parts and routes", fmt.Sprint(len(parts), len(routes)), "2 4")
}

func TestServedRoutesAreConstructedLastAndAreUnavailableElsewhere(t *testing.T) {
	constructed := 0
	list := part.List{part.Served(route.Province, func() counts { constructed++; return counts{} })}
	if _, routes := list.Construct(route.Province, part.Env{}); constructed != 0 || len(routes) != 0 {
		t.Errorf("with the other parts, %d services and %d routes are constructed", constructed, len(routes))
	}
	for kind, unavailable := range map[route.Nodes]bool{route.Province: false, route.Office: true} {
		if routes := list.Serve(kind); len(routes) != 2 || routes[0].Unavailable != unavailable {
			t.Errorf("%v gets %+v", kind.Names(), routes)
		}
	}
	if constructed != 1 {
		t.Errorf("the service is constructed %d times", constructed)
	}
}

func TestDescribeReturnsEveryRouteOnceWithoutConstructing(t *testing.T) {
	list := part.List{
		part.Wired(route.Office, func() *letters { panic("constructed") }).If(func() bool { panic("asked") }),
		part.Built(route.Everywhere, part.Part{Name: "sync"}),
		part.Built(route.Province, counts{}),
	}
	testkit.Equal(t, "the routes", fmt.Sprint(pathsOf(list.Describe())), "[/letters /counts /totals]")
}

// The API's description refuses two routes with one ID, so it has to see both.
func TestDescribeKeepsDifferentRoutesWithOneID(t *testing.T) {
	list := part.List{part.Built(route.Province, counts{}), part.Built(route.Office, clash{})}
	testkit.Equal(t, "the routes", fmt.Sprint(pathsOf(list.Describe())), "[/counts /totals /sums]")
}

// mixed would lose its part if it were listed by value.
type mixed struct{ counts }

func (*mixed) Part() part.Part { return part.Part{Name: "mixed"} }

func TestServiceWhoseMethodsDoNotFitIsRefusedByName(t *testing.T) {
	for want, list := range map[string]func(){
		"part.Env is listed as a part, but has neither":             func() { part.Built(route.Office, part.Env{}) },
		"mixed is listed as a part, but its methods need a pointer": func() { part.Built(route.Office, mixed{}) },
	} {
		t.Run(want, func(t *testing.T) {
			defer func() {
				if message := fmt.Sprint(recover()); !strings.Contains(message, want) {
					t.Errorf("the panic is %s", message)
				}
			}()
			list()
		})
	}
}
