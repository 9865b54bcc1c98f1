// Package receptionapi serves the routes of an office's counter: procedures and due dates, the search bar, today's
// work, certified copies, slips and the calendar. Packages reception and slips have the rules.
package receptionapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml/questions"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Handlers has what the routes of the counter need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered numbers certified copies, among all that there are, and has the reach of the lists.
	Unfiltered interface {
		fields.Records
		NextNumber(collection string) (string, error)
		CountOn(collection string, next uint32) error
	}
	// IsProvince reports whether this node is a province's server.
	IsProvince func() bool
	// Leader describes the caller for the parser of questions.
	Leader func(context.Context) (*questions.Leader, error)
	// Sectors returns the names under which figures count dossiers.
	Sectors func() ([]string, error)
	// CountFigure returns a figure's value, or nil unless that is a known count.
	CountFigure func(ctx context.Context, id string, _ overview.Question) (*int, error)
	// PredatesRecords reports whether a reading's period ended before the records that it asks about began.
	PredatesRecords func(context.Context, questions.Reading) (bool, error)
	// ByRisk sorts records by their chance of being late.
	ByRisk func(context.Context, []*engine.View) error
}

// Routes returns the routes of the counter.
func (h Handlers) Routes() []route.Route {
	return slices.Concat(h.receptionRoutes(), h.findRoutes(), h.searchRoutes(), h.todayRoutes(),
		h.copyRoutes(), h.calendarRoutes(), h.dayOffRoutes(), h.previewRoutes(), h.workFieldRoutes())
}
