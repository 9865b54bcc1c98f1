package api

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/leadership"
	"github.com/vungxa/vungxa/node/internal/office/reporting"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/schema"
)

// newWorkspace gives the features the guarded engine, and this package's decisions about a caller.
func (s *server) newWorkspace() *workspace.Workspace {
	return &workspace.Workspace{
		Engine: s.sight, Unguarded: s.sight.Engine, Pack: s.Pack, Now: s.Now, Log: s.Log, Communes: s.Communes,
		Viewer: s.viewer, Rights: s.rightsOf, Permits: may, IsLimited: isLimited,
		SeesOnlyFigures: s.seesOnlyFigures, MayStep: s.mayStep, Desk: s.desk, Registers: s.registers,
		ReadOnly:   func() bool { return s.basicInfo().ReadOnly },
		IsProgram:  func(ctx context.Context) bool { return programOf(ctx) != nil },
		FieldLimit: func(ctx context.Context) *schema.Limit { return limitsOf(ctx).fields },
	}
}

// registerLeadership serves the routes of reports, figures and directives.
func (s *server) registerLeadership() {
	s.add(reporting.Handlers{Workspace: s.ws, Undecided: s.Undecided, Centre: s.Kind == route.Centre}.Routes()...)
	leaders := leadership.Handlers{
		Workspace: s.ws, Auth: s.Auth, Offices: s.Offices, Writers: s.Writers, Undecided: s.Undecided,
		Create: func(ctx context.Context, collection string, values map[string]any) error {
			_, err := s.save(ctx, s.saver(ctx), collection, engine.Change{}, values)
			return err
		},
	}
	s.add(leaders.FigureRoutes()...)
	s.add(leaders.DirectiveRoutes()...)
}
