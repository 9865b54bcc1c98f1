// Package route lets a feature declare HTTP routes without importing package api.
//
// Package api serves them below /api/v0, and does for them what it does for its own routes: it checks the session and
// the right, bounds the body, honours idempotency keys, and turns errors of package node into problems.
package route

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// Operation describes a route.
type Operation struct {
	Method  string
	Path    string       // below /api/v0, such as "/senders/{id}"
	Right   schema.Right // what the officer needs; empty admits anyone who is signed in
	ID      string       // the operation's unique name in the OpenAPI document
	Summary string
	Public  bool // it needs no session, so the handler must check a secret of its own or give nothing away
	Local   bool // a public route that is refused through a reverse proxy

	MaxBodyBytes int64 // of a route that isn't public; 0 means 1 MiB
}

// Caller is the signed-in officer who sent a request.
type Caller struct {
	Officer auth.Officer
	// Records leaves out the restricted records that she may not see. Pass it the handler's context.
	Records Records
	// Confirm checks her password again, before something that can't be undone.
	Confirm func(ctx context.Context, password string) error
	// Need refuses her if an administrator has withheld one of the separate rights from her.
	Need func(context.Context, schema.Right) error
	// Query checks a list's filters, and returns its query for Records.Search.
	Query func(ctx context.Context, collection string, search SearchBody) (engine.Query, error)
}

// Records reads and saves records on a caller's behalf.
type Records interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
	Search(context.Context, engine.Query) (engine.Page, error)
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Route is an operation with its handler. Make one with [New].
type Route struct {
	Operation
	// Register is called by package api, with the completed operation and the code that surrounds every handler.
	Register func(api huma.API, op huma.Operation, serve Middleware)
}

// Handler answers one request that is already decoded.
type Handler func(context.Context, Caller) (any, error)

// Middleware runs a handler for the decoded request in, and returns the handler's result.
type Middleware func(ctx context.Context, in any, handle Handler) (any, error)

// New returns a route that answers with the handler's result as JSON. In is a huma input: a struct whose fields are
// tagged as path or query parameters, and whose field Body is the request's JSON.
func New[In, Out any](op Operation, handle func(context.Context, Caller, *In) (Out, error)) Route {
	type output struct{ Body Out }
	return Route{Operation: op, Register: func(api huma.API, op huma.Operation, serve Middleware) {
		huma.Register(api, op, func(ctx context.Context, in *In) (*output, error) {
			out, err := serve(ctx, in, func(ctx context.Context, caller Caller) (any, error) {
				body, err := handle(ctx, caller, in)
				return &output{body}, err
			})
			if err != nil {
				return nil, err
			}
			return out.(*output), nil
		})
	}}
}
