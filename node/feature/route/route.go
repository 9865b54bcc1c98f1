// Package route is how every HTTP route is declared, by a feature or by package api:
//
//	route.Group(route.TagWork, route.Office,
//		route.New(route.Get("/senders", schema.Read, "senders", "People who sent several letters."), list),
//	)
//
// The declaration holds all of a route's rules: its right, its [Policy] and its [Audit] event. Package api serves the
// routes below /api/v0. It applies those rules, bounds the body, and turns errors of package node into problems.
package route

import (
	"context"
	"crypto/ecdh"
	"io"
	"reflect"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Caller is the signed-in officer who sent a request.
type Caller struct {
	Officer auth.Officer
	// Records leaves out the records that she may not see. Pass it the handler's context.
	Records *visible.Records
	// Current returns her with the name and roles that she has now, which may have changed since she signed in.
	Current func() auth.Officer
	// SeesOnlyFigures reports whether she works at a server and may see figures alone. She is told no names of people,
	// nor of machines, which people call after their owners.
	SeesOnlyFigures func(context.Context) bool
	// Confirm checks her password again, before something that can't be undone.
	Confirm func(ctx context.Context, password string) error
	// Need refuses her if an administrator has withheld one of the separate rights from her.
	Need func(context.Context, schema.Right) error
	// Keys returns the keys that only her password gives. See [auth.Auth.PersonalKeys].
	Keys func() []*ecdh.PrivateKey
	// Query checks a list's filters, and returns its query for Records.Search.
	Query func(ctx context.Context, collection string, search SearchBody) (engine.Query, error)
	// Move takes a step of a record's workflow in her name, with the step's rights and all the rules of a save.
	Move func(ctx context.Context, record *engine.View, move string, values map[string]any) error
	// Save saves parsed values in her name, with all the rules of a save, but doesn't check her right to the register.
	// It leaves the storing to store, which may add changes of its own to the entry.
	Save func(
		ctx context.Context, c *schema.Collection, change engine.Change,
		store func(context.Context, engine.Save) ([]crdt.RecordID, error),
	) (*engine.View, error)
	// Opened names a record in the access log, for a route that shows its content without reading it from Records.
	Opened func(context.Context, *schema.Collection, crdt.RecordID)
	// OpenFile opens an attachment of a record that she may see, and decrypts it if need be.
	OpenFile func(ctx context.Context, collection, record, hash string) (schema.File, io.ReadCloser, error)
}

// Route is an operation with its handler. Make one with [New] or [Raw].
type Route struct {
	Operation
	// AuditKind is the kind of the event that a success adds to the audit log, or "". See [Audit].
	AuditKind string
	// AuditSubject returns that event's subject from the handler's input and result.
	AuditSubject func(in, out any) string
	// StreamResult is the type of the result that ends a streamed answer, or nil. See [Streamed].
	StreamResult reflect.Type
	// Register is called by package api, with the completed operation and the code that surrounds every handler.
	Register func(api huma.API, op huma.Operation, serve Middleware)
}

// Handler answers one request that is already decoded.
type Handler func(context.Context, Caller) (any, error)

// Middleware runs a handler for the decoded request in, and returns the handler's own result or an error.
type Middleware func(ctx context.Context, in any, handle Handler) (any, error)

// New returns a route that answers with the handler's result as JSON. In is a huma input: a struct whose fields are
// tagged as path or query parameters, and whose field Body is the request's JSON.
//
// Go compiles New and Raw again for each route, and again wherever it inlines them, so they only convert types.
//
//go:noinline
func New[In, Out any](
	op Operation, handle func(context.Context, Caller, *In) (Out, error), audit ...AuditRule[In, Out],
) Route {
	type output struct{ Body Out }
	r := Route{Operation: op, Register: func(api huma.API, op huma.Operation, serve Middleware) {
		huma.Register(api, op, func(ctx context.Context, in *In) (*output, error) {
			result, err := serve(ctx, in, func(ctx context.Context, c Caller) (any, error) { return handle(ctx, c, in) })
			out, _ := result.(Out) // The result is nil if Out is an interface and the handler returned nil.
			return &output{out}, err
		})
	}}
	for _, rule := range audit {
		r.addAudit(rule.kind, rule.about)
	}
	return r
}

// Raw is like [New], for a handler that returns a huma output: a struct with headers, a stream, or a nil *struct{} for
// an answer without a body.
//
//go:noinline
func Raw[In, Output any](
	op Operation, handle func(context.Context, Caller, *In) (*Output, error), audit ...AuditRule[In, *Output],
) Route {
	r := Route{Operation: op, Register: func(api huma.API, op huma.Operation, serve Middleware) {
		huma.Register(api, op, func(ctx context.Context, in *In) (*Output, error) {
			result, err := serve(ctx, in, func(ctx context.Context, c Caller) (any, error) { return handle(ctx, c, in) })
			out, _ := result.(*Output)
			return out, err
		})
	}}
	for _, rule := range audit {
		r.addAudit(rule.kind, rule.about)
	}
	return r
}

// Streamed marks a POST route that answers in lines of JSON: the pieces of a file, and then a Result.
func Streamed[Result any](r Route) Route {
	r.StreamResult = reflect.TypeFor[Result]()
	return r
}

func (r *Route) addAudit(kind string, about func(in, out any) string) {
	if r.AuditSubject != nil {
		panic("the route " + r.ID + " has more than one audit rule")
	}
	r.AuditKind, r.AuditSubject = kind, about
}
