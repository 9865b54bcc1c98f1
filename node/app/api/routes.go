package api

import (
	"cmp"
	"context"
	"crypto/ecdh"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// group returns the function that serves routes under a tag, on some kinds of node.
func (s *server) group(tag route.Tag, on route.Nodes) func(route.Route) {
	return func(r route.Route) { s.add(route.Group(tag, on, r)...) }
}

// add serves routes, of this package or of a feature, behind the checks that their policies ask for.
func (s *server) add(routes ...route.Route) {
	for _, r := range routes {
		if err := r.Check(); err != nil {
			panic(fmt.Sprintf("the route %s can't be served: %v", r.ID, err)) // as huma does for a mistaken declaration
		}
		served := !r.Unavailable && (s.Kind == 0 || r.On&s.Kind != 0)
		if s.described == nil {
			s.mux.Handle(r.Method+" "+prefix+r.Path, s.lazyHandler(r, served))
			continue
		}
		s.prepare(s.described, r, served)
		if r.StreamResult != nil {
			s.describeStream(r)
		}
	}
}

// lazyHandler prepares a route at its first request, since a node is never asked for most of its routes. Each route
// has its own huma API, because huma's registry of schemas can't be added to while other requests read it.
func (s *server) lazyHandler(r route.Route, served bool) http.HandlerFunc {
	prepared := sync.OnceValue(func() http.Handler {
		mux := http.NewServeMux()
		s.prepare(newHumaAPI(mux), r, served)
		return mux
	})
	return func(w http.ResponseWriter, request *http.Request) { prepared().ServeHTTP(w, request) }
}

// prepare registers a route with huma, which derives the schemas of its input and output by reflection.
func (s *server) prepare(api huma.API, r route.Route, served bool) {
	r.Register(api, s.operationOf(api, r), func(ctx context.Context, in any, handle route.Handler) (any, error) {
		if err := bodyRead(ctx); err != nil {
			return nil, err // the connection is gone
		}
		if !served {
			handle = func(context.Context, route.Caller) (any, error) { return nil, r.On.Refusal() }
		}
		t := trailOf(ctx)
		out, err := s.serve(access.WithExtent(ctx, &t.extent), r, in, handle)
		if err != nil {
			t.failed(err)
			return nil, s.refuse(r.ID, err)
		}
		t.answered(out)
		return out, nil
	})
}

// serve runs a route's handler on the decoded input in, once for each idempotency key, and records it in the audit log
// where required. It refuses a local-only operation that came through a proxy.
func (s *server) serve(ctx context.Context, r route.Route, in any, handle route.Handler) (any, error) {
	if r.Local && route.IsProxied(ctx) {
		return nil, errOnlyAtMachine
	}
	if r.Public {
		return handle(ctx, route.Caller{})
	}
	return s.once(ctx, r.Operation, in, func(ctx context.Context) (any, error) {
		out, err := handle(ctx, s.caller(sessionOf(ctx)))
		if err == nil {
			err = s.audit(ctx, r, in, out)
		}
		return out, err
	})
}

func (s *server) caller(session *auth.Session) route.Caller {
	return route.Caller{
		Officer: session.Officer, Records: s.Records,
		Query: s.listQuery, OpenFile: s.openAttachment, Move: s.moveRecord, Save: s.saveThrough, Opened: noteOpened,
		Confirm: func(ctx context.Context, password string) error { return s.Auth.Confirm(ctx, session, password) },
		Current: func() auth.Officer { return s.Auth.Officer(session) }, SeesOnlyFigures: s.seesOnlyFigures,
		Keys: func() []*ecdh.PrivateKey { return s.Auth.PersonalKeys(session) },
		Need: func(ctx context.Context, right schema.Right) error { return need(ctx, right, nil) },
	}
}

// operationOf gives an operation its checks, its limits and the error response that all operations share.
func (s *server) operationOf(api huma.API, r route.Route) huma.Operation {
	o := r.Operation
	problem := api.OpenAPI().Components.Schemas.Schema(problemType, true, "")
	op := huma.Operation{
		Method: o.Method, Path: prefix + o.Path, OperationID: o.ID, Summary: o.Summary, Description: o.Description,
		DefaultStatus: o.Status, Hidden: o.Hidden, Tags: []string{string(o.Tag)},
		Extensions:   map[string]any{policyKey: describePolicy(r)},
		MaxBodyBytes: cmp.Or(o.MaxBodyBytes, maxBody), BodyReadTimeout: bodyTimeout,
		Responses: map[string]*huma.Response{"default": {
			Description: "A problem",
			Content:     map[string]*huma.MediaType{"application/problem+json": {Schema: problem}},
		}},
	}
	if o.Public {
		op.MaxBodyBytes = cmp.Or(o.MaxBodyBytes, maxSignIn)
	} else {
		s.needSession(&op, o)
	}
	describeExample(&op, o.Example)
	limitFile(&op, o)
	if o.Guard.Scheme != "" {
		check := s.requireControl
		if o.Guard.Scheme == route.SetupScheme {
			check = s.requireSetupLink(o.Guard.OpenAfterSetup)
		}
		op.Security = append(op.Security, map[string][]string{o.Guard.Scheme: {}})
		op.Middlewares = append(op.Middlewares, check)
	}
	if o.Slow {
		op.Middlewares = append(op.Middlewares, unhurried)
	}
	if o.Upload {
		op.RequestBody = &huma.RequestBody{Required: true, Content: anyBytes()}
	}
	if o.Idempotency != route.NoKey {
		acceptIdempotencyKey(&op)
	}
	op.Middlewares = slices.Insert(op.Middlewares, 0, s.beginTrail(o))
	return op
}

// needSession makes an operation need a session with a right, or a token where programs may call it.
func (s *server) needSession(op *huma.Operation, o route.Operation) {
	op.Security = []map[string][]string{{"session": {}}}
	op.Middlewares = huma.Middlewares{s.unlessRevoked, s.authenticate(o.Policy), s.require(o.Right, o.Also)}
	if o.Tokens {
		op.Security = append(op.Security, map[string][]string{"token": {}})
	}
	if o.Right != route.Anyone {
		op.Description = strings.TrimSpace("Needs the right " + string(o.Right) + ". " + op.Description)
	}
}

// middleware is a check that runs before a request's body is read.
type middleware = func(ctx huma.Context, next func(huma.Context))

// anyBytes describes a body that is a file.
func anyBytes() map[string]*huma.MediaType {
	return map[string]*huma.MediaType{
		"application/octet-stream": {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}},
	}
}
