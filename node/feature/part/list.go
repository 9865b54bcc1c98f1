package part

import (
	"fmt"

	"github.com/vungxa/vungxa/node/feature/route"
)

// List is the list of all parts. Both what each kind of node runs and the API's description follow from it.
type List []Entry

// Entry says on which kinds of node a part runs, and how its service is constructed. A service has one or both of these
// methods:
//
//	Part() part.Part
//	Routes() []route.Route
//
// Routes is also called on the service type's zero value, usually nil, to describe the API. So only its handlers may
// read the receiver.
type Entry struct {
	on        route.Nodes
	condition func() bool // nil if there is none
	construct func(Env) any
	zero      any
	served    bool // see Served
}

type withPart interface{ Part() Part }

type withRoutes interface{ Routes() []route.Route }

// Plain lists a part that needs nothing but the [Env]. It panics if the service's methods don't fit an [Entry].
func Plain[Service any](on route.Nodes, construct func(Env) Service) Entry {
	var zero Service
	_, hasPart := any(zero).(withPart)
	_, hasRoutes := any(zero).(withRoutes)
	_, pointerHasPart := any(&zero).(withPart)
	_, pointerHasRoutes := any(&zero).(withRoutes)
	switch {
	case pointerHasPart && !hasPart, pointerHasRoutes && !hasRoutes:
		panic(fmt.Sprintf("%T is listed as a part, but its methods need a pointer", zero))
	case !hasPart && !hasRoutes:
		panic(fmt.Sprintf("%T is listed as a part, but has neither Part() part.Part nor Routes() []route.Route", zero))
	}
	return Entry{on: on, construct: func(env Env) any { return construct(env) }, zero: zero}
}

// Wired lists a part to which the daemon gives further dependencies.
func Wired[Service any](on route.Nodes, construct func() Service) Entry {
	return Plain(on, func(Env) Service { return construct() })
}

// Built lists a part whose service exists before any of the list is constructed.
func Built[Service any](on route.Nodes, service Service) Entry {
	return Plain(on, func(Env) Service { return service })
}

// Served lists a service that has only routes. It is constructed by [List.Serve], when the other parts are open, so it
// may use any of them. Where it doesn't run, its routes are refused with a sentence that says where to go.
func Served[Service withRoutes](on route.Nodes, construct func() Service) Entry {
	entry := Wired(on, construct)
	entry.served = true
	return entry
}

// If returns the entry for a part that runs only where a condition holds. Its routes are described in any case.
func (e Entry) If(condition func() bool) Entry {
	e.condition = condition
	return e
}

func (e Entry) runsOn(kind route.Nodes) bool {
	return e.on&kind != 0 && (e.condition == nil || e.condition())
}

// Construct constructs the services of one kind of node, in the order of the list, and returns what they declare. It
// leaves those of [Served] to [List.Serve].
func (l List) Construct(kind route.Nodes, env Env) (parts []Part, routes []route.Route) {
	for _, entry := range l {
		if entry.served || !entry.runsOn(kind) {
			continue
		}
		service := entry.construct(env)
		if s, ok := service.(withPart); ok {
			parts = append(parts, s.Part())
		}
		if s, ok := service.(withRoutes); ok {
			routes = append(routes, s.Routes()...)
		}
	}
	return parts, routes
}

// Serve returns the routes of the entries that [Served] has made.
func (l List) Serve(kind route.Nodes) (routes []route.Route) {
	for _, entry := range l {
		switch {
		case !entry.served:
		case entry.runsOn(kind):
			routes = append(routes, entry.construct(Env{}).(withRoutes).Routes()...)
		default:
			for _, r := range entry.zero.(withRoutes).Routes() {
				r.Unavailable = true
				routes = append(routes, r)
			}
		}
	}
	return routes
}

// Describe returns the routes of all kinds of node without constructing a service, so their handlers must not be
// called. A route that different services answer on different kinds of node is returned once.
func (l List) Describe() (routes []route.Route) {
	type operation struct{ id, method, path string }
	seen := map[operation]bool{}
	for _, entry := range l {
		service, ok := entry.zero.(withRoutes)
		if !ok {
			continue
		}
		for _, r := range service.Routes() {
			if op := (operation{r.ID, r.Method, r.Path}); !seen[op] {
				seen[op] = true
				routes = append(routes, r)
			}
		}
	}
	return routes
}
