package api

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// NewWorkspace returns what the features of daily work need of this package: the filtered records, and its decisions
// about a caller. It serves the requests of every handler that [New] makes for the same node.
func NewWorkspace(cfg Config) *workspace.Workspace { return newServer(cfg).ws }

func (s *server) newWorkspace() *workspace.Workspace {
	return workspace.New(s.Unfiltered, workspace.Workspace{
		Records: s.Records, BeyondToken: s.unfilteredByToken, Pack: s.Pack, Now: s.Now, Log: s.Log,
		Communes: s.Communes, Adapters: s.Adapters, Roll: s.Roll,
		DeviceName: func(d crdt.Device) string { return s.Node.DeviceName(d) },
		ReadOnly:   func() bool { return s.Node.BasicInfo().ReadOnly },

		Caller:    func(ctx context.Context) route.Caller { return s.caller(sessionOf(ctx)) },
		IsProgram: func(ctx context.Context) bool { return programOf(ctx) != nil },
		Importer:  importerOf, Viewer: s.viewer, Rights: s.rightsOf, Permits: may, Limits: limitsOf,
		SeesOnlyFigures: s.seesOnlyFigures, MayStep: s.mayStep, Desk: s.desk, Registers: s.registers,

		Saver: s.saver, FeeGuard: s.feeGuard,
		SaveForm: func(ctx context.Context, by saving.Saver, c string, change engine.Change, v map[string]any) error {
			_, err := s.save(ctx, by, c, change, v)
			return err
		},

		Explain: s.explain, Spool: spool, Stream: s.streamed,
		InEnglish: func(r *http.Request) bool { return tongueOf(r.Header.Get("Accept-Language")) == english },
	})
}

func (s *server) desk() *reception.Desk {
	d := &reception.Desk{Engine: s.Records, Pack: s.Pack, Now: s.Now, Merges: s.Merges}
	if c := s.Node.BasicInfo().Commune; c != nil {
		d.Commune = c.Name
	}
	return d
}

// registers returns the service that reads the caller's steps and links. Only that of a saver can prepare a save.
func (s *server) registers(ctx context.Context) *workflow.Office {
	o := &workflow.Office{Engine: s.unfilteredByToken, Desk: s.desk(), Officers: s.Auth.Officers()}
	if session := sessionOf(ctx); session != nil {
		o.Me, o.Relays = s.Auth.Officer(session), programOf(ctx) != nil
	}
	return o
}
