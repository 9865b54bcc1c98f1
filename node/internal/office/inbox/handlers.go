// Package inbox serves the inbox, which lists what a person has to settle after machines have worked apart:
// conflicts, findings, forked logs and refused saves.
package inbox

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/schema"
)

// Handlers has what the routes of the inbox need.
type Handlers struct {
	*workspace.Workspace
	// Findings are the features' rules about merged records.
	Findings []findings.Rule
	// Stuck returns the logs that peers refuse.
	Stuck func() []Stuck
	// Caller returns the officer behind a request.
	Caller func(context.Context) route.Caller
	// Sees reports whether she may see a record with these values.
	Sees func(ctx context.Context, collection string, values map[string]any) bool
	// IsKeptOut reports whether she lacks the right to a confidential collection.
	IsKeptOut func(context.Context, *schema.Collection) bool
	// HidesSave reports whether a record, or the values that one save wrote to it, are kept from her.
	HidesSave func(ctx context.Context, collection, record string, values []workspace.Said) bool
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
