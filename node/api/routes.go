package api

import (
	"cmp"
	"context"
	"crypto/ecdh"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// registerParts registers the routes that features declare themselves.
func (s *server) registerParts() {
	for _, r := range s.Routes {
		if r.Guard.Scheme == route.SetupScheme {
			r.Operation = s.atSetup(r.Method, r.Path, r.ID, r.Summary)
		}
		s.add(r)
	}
}

// add serves a route, of this package or of a feature, behind the checks that its operation asks for.
func (s *server) add(r route.Route) {
	r.Register(s.api, s.operationOf(r.Operation), func(ctx context.Context, in any, handle route.Handler) (any, error) {
		if err := bodyRead(ctx); err != nil {
			return nil, err // the connection is gone
		}
		out, err := s.serve(ctx, r.Operation, in, handle)
		if err != nil {
			trailOf(ctx).failed(err)
			return nil, s.refuse(r.ID, err)
		}
		return out, nil
	})
}

// serve runs a route's handler on the decoded input in, once for each idempotency key, and records it in the audit log
// where required. It refuses a local-only operation that came through a proxy.
func (s *server) serve(ctx context.Context, op route.Operation, in any, handle route.Handler) (any, error) {
	if op.Local && isProxied(ctx) {
		return nil, errOnlyAtMachine
	}
	if op.Public {
		return handle(ctx, route.Caller{})
	}
	return s.once(ctx, op.ID, in, func(ctx context.Context) (any, error) {
		out, err := handle(ctx, s.caller(sessionOf(ctx)))
		if err == nil {
			err = s.note(ctx, op.ID, in, out)
		}
		return out, err
	})
}

func (s *server) caller(session *auth.Session) route.Caller {
	return route.Caller{
		Officer: session.Officer, Records: s.sight, Query: s.listQuery, OpenFile: s.openAttachment, Move: s.moveRecord,
		Confirm: func(ctx context.Context, password string) error { return s.Auth.Confirm(ctx, session, password) },
		Keys:    func() []*ecdh.PrivateKey { return s.Auth.PersonalKeys(session) },
		Need:    func(ctx context.Context, right schema.Right) error { return need(ctx, right, nil) },
	}
}

// operationOf gives an operation its checks, its limits and the error response that all operations share.
func (s *server) operationOf(o route.Operation) huma.Operation {
	problem := s.api.OpenAPI().Components.Schemas.Schema(problemType, true, "")
	op := huma.Operation{
		Method: o.Method, Path: prefix + o.Path, OperationID: o.ID, Summary: o.Summary, Description: o.Description,
		DefaultStatus: o.Status, Hidden: o.Hidden, Extensions: map[string]any{policyKey: describePolicy(o)},
		MaxBodyBytes: cmp.Or(o.MaxBodyBytes, maxBody), BodyReadTimeout: bodyTimeout,
		Responses: map[string]*huma.Response{"default": {
			Description: "A problem",
			Content:     map[string]*huma.MediaType{"application/problem+json": {Schema: problem}},
		}},
	}
	if o.Public {
		op.MaxBodyBytes = cmp.Or(o.MaxBodyBytes, maxSignIn)
	} else {
		s.needSession(&op, o.Right)
	}
	limitFile(&op, o)
	if o.Guard.Check != nil {
		op.Security = append(op.Security, map[string][]string{o.Guard.Scheme: {}})
		op.Middlewares = append(op.Middlewares, o.Guard.Check)
	}
	if o.Slow {
		op.Middlewares = append(op.Middlewares, unhurried)
	}
	if o.Upload {
		op.RequestBody = &huma.RequestBody{Required: true, Content: anyBytes()}
	}
	acceptIdempotencyKey(&op)
	return op
}

// needSession makes an operation need a session with a right, or a token where programs may call it.
func (s *server) needSession(op *huma.Operation, right schema.Right) {
	op.Security = []map[string][]string{{"session": {}}}
	op.Middlewares = huma.Middlewares{s.unlessRevoked, s.orToken, s.require(right)}
	if slices.Contains(forPrograms, op.OperationID) {
		op.Security = append(op.Security, map[string][]string{"token": {}})
	}
	if right != route.Anyone {
		op.Description = strings.TrimSpace("Needs the right " + string(right) + ". " + op.Description)
	}
}

// handler answers a route's decoded request.
type handler[In, Out any] = func(context.Context, route.Caller, *In) (Out, error)

// only returns a handler if this node has the service behind it, and otherwise one that refuses.
func only[In, Out any](available bool, refusal error, handle handler[In, Out]) handler[In, Out] {
	if available {
		return handle
	}
	return func(context.Context, route.Caller, *In) (none Out, _ error) { return none, refusal }
}

// anyBytes describes a body that is a file.
func anyBytes() map[string]*huma.MediaType {
	return map[string]*huma.MediaType{
		"application/octet-stream": {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}},
	}
}
