package api

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/directives"
	"github.com/vungxa/vungxa/node/internal/office/drafts"
	"github.com/vungxa/vungxa/node/internal/office/exports"
	"github.com/vungxa/vungxa/node/internal/office/imports"
	"github.com/vungxa/vungxa/node/internal/office/inbox"
	"github.com/vungxa/vungxa/node/internal/office/overview"
	"github.com/vungxa/vungxa/node/internal/office/portal"
	receptionpart "github.com/vungxa/vungxa/node/internal/office/reception"
	registerspart "github.com/vungxa/vungxa/node/internal/office/registers"
	"github.com/vungxa/vungxa/node/internal/office/reports"
	"github.com/vungxa/vungxa/node/internal/office/slips"
	"github.com/vungxa/vungxa/node/internal/office/submit"
	suggestpart "github.com/vungxa/vungxa/node/internal/office/suggest"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/suggest"
)

// newWorkspace gives the features the filtered records, and this package's decisions about a caller.
func (s *server) newWorkspace() *workspace.Workspace {
	return workspace.New(s.Unfiltered, workspace.Workspace{
		Records: s.Records, Pack: s.Pack, Now: s.Now, Log: s.Log, Communes: s.Communes,
		Viewer: s.viewer, Rights: s.rightsOf, Permits: may, Limits: limitsOf,
		SeesOnlyFigures: s.seesOnlyFigures, MayStep: s.mayStep, Desk: s.desk, Registers: s.registers,
		Adapters:   s.Adapters,
		DeviceName: func(d crdt.Device) string { return s.Node.DeviceName(d) },
		ReadOnly:   func() bool { return s.basicInfo().ReadOnly },
		IsProgram:  func(ctx context.Context) bool { return programOf(ctx) != nil },
	})
}

func (s *server) desk() *reception.Desk {
	d := &reception.Desk{Engine: s.Records, Pack: s.Pack, Now: s.Now, Merges: s.Merges}
	if c := s.basicInfo().Commune; c != nil {
		d.Commune = c.Name
	}
	return d
}

// registers returns the service that reads the caller's steps and links. Only that of a saver can prepare a save.
func (s *server) registers(ctx context.Context) *registers.Office {
	o := &registers.Office{Engine: s.unfilteredByToken, Desk: s.desk(), Officers: s.Auth.Officers()}
	if session := sessionOf(ctx); session != nil {
		o.Me, o.Relays = s.Auth.Officer(session), programOf(ctx) != nil
	}
	return o
}

// registerDailyWork serves the routes of an office's daily work. Each is declared beside its feature.
func (s *server) registerDailyWork() {
	suggesting := suggestpart.Handlers{Workspace: s.ws, Unfiltered: s.Unfiltered, Delays: new(suggest.Delays)}
	s.add(suggesting.Routes()...)
	s.add(registerspart.Handlers{Workspace: s.ws}.Routes()...)
	s.add(drafts.ReleasedHandlers{Store: s.Unfiltered}.Routes()...)
	s.add(overview.KPIHandlers{
		Workspace: s.ws, Unfiltered: s.Unfiltered, UnfilteredByToken: s.unfilteredByToken, Coverage: s.coverage,
	}.Routes()...)
	s.add(receptionpart.Handlers{
		Workspace: s.ws, Unfiltered: s.Unfiltered, ByRisk: suggesting.ByRisk,
		Leader: s.overview().Leader, CountFigure: s.overview().Count, PredatesRecords: s.overview().PredatesRecords,
		IsProvince: func() bool { return s.basicInfo().Role == "province" }, Sectors: s.overview().Sectors,
	}.Routes()...)
	s.add(slips.Handlers{Workspace: s.ws, RegisterCode: s.registerCode, CodeKeeper: slipcode.Keeper}.Routes()...)
	s.add(submit.Handlers{Workspace: s.ws, Sender: s.Sender}.Routes()...)
	held, _ := s.Unfiltered.(portal.Store) // The released interface Engine can gain no method.
	s.add(portal.Handlers{
		Workspace: s.ws, Explain: s.explain, Unfiltered: held,
		Identity: func() (machine, commune string) {
			info := s.basicInfo()
			if info.Commune != nil {
				commune = info.Commune.Code
			}
			return info.Device, commune
		},
		Save: func(ctx context.Context, c string, change engine.Change, values map[string]any) error {
			by := s.saver(ctx)
			by.Office.Relays, by.Office.Listed = true, true // The portal's list says it, so it needs no leader's approval.
			by.Office.KeepSignature = true
			_, err := s.save(ctx, by, c, change, values)
			return err
		},
	}.Routes()...)
	s.add(inbox.Handlers{
		Workspace: s.ws, Unfiltered: s.Unfiltered, Findings: s.Findings,
		Disputes: func(ctx context.Context, c *schema.Collection, v *engine.View) []findings.Finding {
			return s.saver(ctx).Findings(c, v)
		},
		Stuck:  func() []inbox.Stuck { return s.Node.Info().Stuck },
		Caller: func(ctx context.Context) route.Caller { return s.caller(sessionOf(ctx)) },
	}.Routes()...)
	s.add(exports.Handlers{Workspace: s.ws, Acts: s.Acts, Stream: s.streamed}.Routes()...)
	s.add(imports.Handlers{
		Workspace: s.ws, Scopes: s.Scopes, FeeGuard: s.feeGuard, Spool: spool, Stream: s.streamed,
		Unfiltered: s.Unfiltered, Layouts: held, OlderMachines: s.OlderMachines,
		CommandLine: route.Guard{Scheme: "control", Check: s.requireControl}, Importer: importerOf,
		InEnglish: func(r *http.Request) bool { return tongueOf(r.Header.Get("Accept-Language")) == english },
	}.Routes()...)
}

// registerLeadership serves the routes of reports, figures and directives.
func (s *server) registerLeadership() {
	s.add(reports.Handlers{
		Workspace: s.ws, Unfiltered: s.Unfiltered, Undecided: s.Undecided, Centre: s.Kind == route.Centre,
		Colleagues: s.colleagues,
	}.Routes()...)
	s.add(s.overview().Routes()...)
	s.add(directives.Handlers{
		Workspace: s.ws, Auth: s.Auth, Overview: s.overview().Overview,
		Create: func(ctx context.Context, collection string, values map[string]any) error {
			_, err := s.save(ctx, s.saver(ctx), collection, engine.Change{}, values)
			return err
		},
	}.Routes()...)
}

func (s *server) overview() overview.Handlers {
	return overview.Handlers{
		Workspace: s.ws, Unfiltered: s.Unfiltered, Offices: s.Offices, Writers: s.Writers, Undecided: s.Undecided,
	}
}
