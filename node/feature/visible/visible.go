// Package visible gives handlers the records that their caller may see, and no others.
//
// [Records] keeps back a restricted record that isn't for her, a dossier outside her fields of work, the residents
// unless she has the right to them, and a register that a program's token doesn't cover. It notes what it returns for
// the access log. Whether she may call a route at all is decided before, by the route's right.
//
// Work that needs every record, such as erasure, numbering and figures, gets the engine in a field named Unfiltered.
package visible

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
)

// ErrNoRecord answers for a record that doesn't exist, and for one that the caller may not see.
var ErrNoRecord = node.Errorf(node.NotFound,
	"Không có hồ sơ này trên máy này.", "there is no such record on this device")

var errNoCaller = errors.New("the context names no caller; pass that of the handler")

// Source has all records. *engine.Engine implements it.
type Source interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Search(context.Context, engine.Query) (engine.Page, error)
	Work(context.Context, engine.Work) (engine.Page, error)
	History(ctx context.Context, collection string, id crdt.RecordID, cursor string, limit int) (engine.History, error)
	Deleted(ctx context.Context, collection, cursor string, limit int) (engine.DeletedPage, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
	Changes(context.Context, changes.Query) (changes.Page, error)
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
	EachPlaced(collection string, f func(engine.Placed) error) error
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Config connects the filter to the requests. Its functions find the caller in the context, and none may be nil.
type Config struct {
	Unfiltered Source
	Pack       func() *schema.Pack
	// Search, unless nil, answers in place of Unfiltered, whose index lacks the fields that are derived.
	Search func(context.Context, engine.Query) (engine.Page, error)

	// HasCaller reports whether a context is that of an officer's or a program's request. Any other is refused.
	HasCaller func(context.Context) bool
	// Viewer returns the caller's names and roles, or nil if she sees everything. It costs more than Limits does.
	Viewer func(context.Context) *schema.Viewer
	Limits func(context.Context) Limits
	// Need refuses a caller from whom a right to a collection is withheld.
	Need func(context.Context, schema.Right, *schema.Collection) error
	// BeyondToken reports whether the request came with a token that doesn't cover a register.
	BeyondToken func(context.Context, *schema.Collection) bool
	// SearchesBeyondToken lets Search ignore that. It is for code that shows no record that it finds, such as the count
	// of the tasks that came from a petition.
	SearchesBeyondToken bool

	// Saw and Hid tell the access log of the records that are returned, and of one that is kept back.
	Saw func(ctx context.Context, inList bool, views ...*engine.View)
	Hid func(ctx context.Context, id crdt.RecordID, reason string)

	// ResolveCode turns a search for a slip's look-up code into one for its dossier, and returns others as they are.
	ResolveCode func(context.Context, engine.Query) (engine.Query, error)
	// CheckSave may refuse changes to records that the caller sees.
	CheckSave func(context.Context, []engine.Change) error
}

// Records reads and saves records on a caller's behalf. Pass it the handler's context, which says who she is.
type Records struct {
	cfg Config
}

// New returns the filter for all requests of a node.
func New(cfg Config) *Records {
	if cfg.Search == nil {
		cfg.Search = func(ctx context.Context, q engine.Query) (engine.Page, error) { return cfg.Unfiltered.Search(ctx, q) }
	}
	return &Records{cfg}
}
