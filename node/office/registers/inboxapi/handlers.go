// Package inboxapi serves the inbox, which lists what a person has to settle after machines have worked apart:
// conflicts, findings, forked logs and refused saves.
package inboxapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Handlers has what the routes of the inbox need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered also has saves that belong to no record any more. Ask Records before showing anything from it.
	Unfiltered Engine
	// Findings are the features' rules about merged records.
	Findings []findings.Rule
	// Stuck returns the logs that peers refuse.
	Stuck func() []Stuck
}

// Engine is the part of the engine that has the inbox's items.
type Engine interface {
	recordReader
	workspace.Searcher
	Waiting(limit int) (engine.Waiting, error)
	WaitingRefused(stuck []engine.Stuck, limit int) (int, error)
	Inbox(ctx context.Context, kind engine.InboxKind, cursor string, limit int) ([]engine.InboxItem, string, error)
	Refused(ctx context.Context, stuck []engine.Stuck, cursor string, limit int) ([]engine.InboxItem, string, error)
	Hidden(ctx context.Context, cursor string, limit int) ([]engine.InboxItem, string, error)
	Asides(ctx context.Context, cursor string, limit int) ([]engine.InboxItem, string, error)
	Twins() ([]engine.Twin, error)
	Dismiss(id string) error
}

type recordReader interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
}

// Routes returns the routes of the inbox and of findings.
func (h Handlers) Routes() []route.Route {
	return slices.Concat(h.inboxRoutes(), h.findingRoutes())
}

// Stuck is a device's log that a peer refuses to accept in syncing, with the peer's name and its reason.
type Stuck struct {
	engine.Stuck
	Peer string // its name
	Why  node.Text
}
