// Package counter serves the routes of an office's counter: procedures and due dates, the search bar, slips, certified
// copies, the calendar, and the way of a dossier to the national portal.
//
// Packages reception, slips, portal and submit have the rules.
package counter

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/infer/ask"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/saving"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/slips"
	"github.com/vungxa/vungxa/node/submit"
)

// Handlers has what the routes of the counter need.
type Handlers struct {
	*workspace.Workspace
	// Sender is nil except on a province's hub.
	Sender *submit.Sender
	// IsProvince reports whether this node is a province's server.
	IsProvince func() bool
	// Leader describes the caller for the parser of questions.
	Leader func(context.Context) (*ask.Leader, error)
	// CountFigure returns a figure's value, or nil unless that is a known count.
	CountFigure func(ctx context.Context, id string, _ overview.Question) (*int, error)
	// ResolveCode replaces a slip's look-up code by its dossier's number, and returns other words as they are.
	ResolveCode func(ctx context.Context, words string) (string, error)
	// RegisterCode returns the changes, if any, that link a slip's look-up code to its dossier. CodeKeeper saves them.
	RegisterCode func(context.Context, *engine.View, slips.Slip) ([]engine.Change, error)
	CodeKeeper   string
	// Save parses a form's values and saves them, as the routes of records do.
	Save func(ctx context.Context, _ saving.Saver, collection string, _ engine.Change, values map[string]any) error
	// Explain logs an error that a handler reports within its answer, and returns what the caller may be told of it.
	Explain func(operation string, err error) *payload.Label
}

// Routes returns the routes of the counter.
func (h Handlers) Routes() []route.Route {
	return slices.Concat(h.receptionRoutes(), h.findRoutes(), h.searchByBodyRoutes(), h.slipRoutes(),
		h.copyRoutes(), h.calendarRoutes(), h.dayOffRoutes(), h.portalRoutes(), h.submissionRoutes())
}
