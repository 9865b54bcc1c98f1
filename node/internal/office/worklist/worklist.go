// Package worklist serves what an officer has to do: today's work, her reminders, and the work that came from a record.
// Packages reception and registers have the rules.
package worklist

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
)

// Handlers has what the routes of an officer's work need.
type Handlers struct {
	*workspace.Workspace
	// ByRisk sorts records by their chance of being late.
	ByRisk func(context.Context, []*engine.View) error
}

// Routes returns the routes of an officer's work.
func (h Handlers) Routes() []route.Route {
	return slices.Concat(h.todayRoutes(), h.registerRoutes())
}
