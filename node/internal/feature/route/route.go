// Package route is how every HTTP route is declared, by a feature or by package api:
//
//	route.New(route.Get("/senders", schema.Read, "senders", "People who sent several letters."), list)
//
// Package api serves them below /api/v0. It checks the session and the right, bounds the body, honours idempotency
// keys, and turns errors of package node into problems.
package route

import (
	"context"
	"crypto/ecdh"
	"io"
	"reflect"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// Caller is the signed-in officer who sent a request.
type Caller struct {
	Officer auth.Officer
	// Records leaves out the restricted records that she may not see. Pass it the handler's context.
	Records Records
	// Confirm checks her password again, before something that can't be undone.
	Confirm func(ctx context.Context, password string) error
	// Need refuses her if an administrator has withheld one of the separate rights from her.
	Need func(context.Context, schema.Right) error
	// Keys returns the keys that only her password gives. See [auth.Auth.PersonalKeys].
	Keys func() []*ecdh.PrivateKey
	// Query checks a list's filters, and returns its query for Records.Search.
	Query func(ctx context.Context, collection string, search SearchBody) (engine.Query, error)
	// OpenFile opens an attachment of a record that she may see, and decrypts it if need be.
	OpenFile func(ctx context.Context, collection, record, hash string) (schema.File, io.ReadCloser, error)
}

// Records reads and saves records on a caller's behalf.
type Records interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
	Search(context.Context, engine.Query) (engine.Page, error)
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Route is an operation with its handler. Make one with [New] or [Raw].
type Route struct {
	Operation
	// Register is called by package api, with the completed operation and the code that surrounds every handler.
	Register func(api huma.API, op huma.Operation, serve Middleware)
}

// Handler answers one request that is already decoded.
type Handler func(context.Context, Caller) (any, error)

// Middleware runs a handler for the decoded request in, and returns the handler's own result or an error.
type Middleware func(ctx context.Context, in any, handle Handler) (any, error)

// New returns a route that answers with the handler's result as JSON. In is a huma input: a struct whose fields are
// tagged as path or query parameters, and whose field Body is the request's JSON.
func New[In, Out any](op Operation, handle func(context.Context, Caller, *In) (Out, error)) Route {
	type output struct{ Body Out }
	return newRoute(&op, handle, huma.Register[In, output])
}

// Raw is like [New], for a handler that returns a huma output: a struct with headers, a stream, or a nil *struct{} for
// an answer without a body.
func Raw[In, Output any](op Operation, handle func(context.Context, Caller, *In) (*Output, error)) Route {
	return newRoute(&op, handle, huma.Register[In, Output])
}

// newRoute connects a handler to the instance of huma.Register for its types, which New and Raw have checked. It uses
// reflection, because as a generic function it would be compiled once for each route and add 1.5 MB.
func newRoute(op *Operation, handle, register any) Route {
	handlerType := reflect.TypeOf(register).In(2) // func(context.Context, *In) (*Output, error)
	return Route{Operation: *op, Register: func(api huma.API, op huma.Operation, serve Middleware) {
		handler := reflect.MakeFunc(handlerType, func(args []reflect.Value) []reflect.Value {
			ctx, in := args[0].Interface().(context.Context), args[1].Interface()
			out, err := serve(ctx, in, func(ctx context.Context, caller Caller) (any, error) {
				results := call(handle, ctx, caller, in)
				err, _ := results[1].Interface().(error)
				return results[0].Interface(), err
			})
			if err != nil {
				return []reflect.Value{reflect.Zero(handlerType.Out(0)), reflect.ValueOf(&err).Elem()}
			}
			return []reflect.Value{outputOf(out, handlerType.Out(0)), reflect.Zero(handlerType.Out(1))}
		})
		call(register, api, op, handler.Interface())
	}}
}

// outputOf returns a handler's result as a huma output: itself if it is one, and otherwise as the body of one.
func outputOf(result any, pointer reflect.Type) reflect.Value {
	if reflect.TypeOf(result) == pointer {
		return reflect.ValueOf(result)
	}
	output := reflect.New(pointer.Elem())
	if result != nil {
		output.Elem().FieldByName("Body").Set(reflect.ValueOf(result))
	}
	return output
}

func call(function any, args ...any) []reflect.Value {
	values := make([]reflect.Value, len(args))
	for i, arg := range args {
		values[i] = reflect.ValueOf(arg)
	}
	return reflect.ValueOf(function).Call(values)
}
