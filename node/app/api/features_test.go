package api

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/staff"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/directives/directivesapi"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portalapi"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/dossiers/suggestapi"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/overview/overviewapi"
	"github.com/vungxa/vungxa/node/office/registers/batch"
	"github.com/vungxa/vungxa/node/office/registers/drafts"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/reports/reportsapi"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/peers/joining/setup"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/monitor"
)

// options is what a test may change of an office: the API's configuration, and what its features are given.
type options struct {
	Config
	engine *engine.Engine // the real one, which a test may wrap and put into Engine

	Visited    bool // all requests come from another machine
	Findings   []findings.Rule
	RolledBack func() bool
	Firewall   discovery.Firewall
	Cut        func(device string, cut bool) error
	FirstStart *setup.FirstStart
}

// wholeEngine is what the API, the inbox and the reports need of an engine that a test has wrapped.
type wholeEngine interface {
	Engine
	inboxapi.Engine
	reportsapi.Engine
}

// features returns the routes of the real features that these tests reach through the API, wired as the daemon wires
// them in an office.
func (o *office) features(opts options) []route.Route {
	if opts.SetupSecret != "" {
		return opts.FirstStart.Routes()
	}
	return o.featureList(opts, NewWorkspace(opts.Config)).Serve(route.Office)
}

// describedFeatures returns the same routes without their services.
func describedFeatures() []route.Route { return new(office).featureList(options{}, nil).Describe() }

// built lists a service in an office.
func built[Service interface{ Routes() []route.Route }](service Service) part.Entry {
	return part.Served(route.Office, func() Service { return service })
}

func (o *office) featureList(opts options, ws *workspace.Workspace) part.List {
	e := o.engine
	suggesting := suggestapi.Handlers{Workspace: ws, Unfiltered: e, Delays: new(suggest.Delays)}
	figures := overviewapi.Handlers{Workspace: ws, Unfiltered: e}
	machines := lastseen.MachineHandlers{
		Certified: o.here.Certified, Held: e.Devices, Numbers: o.numbers, RolledBack: opts.RolledBack,
		Attendance: func() ([]lastseen.Machine, error) { return nil, nil },
	}
	registerCode := func(ctx context.Context, code string, dossier *engine.View) ([]engine.Change, error) {
		return slipcode.Register(ctx, e, slipcode.Code(code), dossier)
	}
	return part.List{
		built(suggesting),
		built(figures),
		built(machines),
		built(opts.FirstStart),
		built(workspace.Handlers{Workspace: ws}),
		built(&drafts.Service{Env: part.Env{Unfiltered: e, Pack: opts.Pack}}),
		built(batch.Handlers{Workspace: ws}),
		built(overviewapi.KPIHandlers{Workspace: ws, Unfiltered: e, Coverage: machines.Coverage}),
		built(receptionapi.Handlers{
			Workspace: ws, Unfiltered: e, ByRisk: suggesting.ByRisk, Leader: figures.Leader, CountFigure: figures.Count,
			PredatesRecords: figures.PredatesRecords, Sectors: figures.Sectors,
			IsProvince: func() bool { return o.here.Info().Role == "province" },
		}),
		built(receptionapi.SlipHandlers{Workspace: ws, RegisterCode: registerCode, CodeKeeper: slipcode.Keeper}),
		built(portalapi.SubmissionHandlers{Workspace: ws}),
		built(exports.Handlers{Workspace: ws}),
		built(&exports.Printer{Pack: opts.Pack, Roll: opts.Roll}),
		built(importsapi.Handlers{Workspace: ws, Unfiltered: e, Layouts: e, Scopes: opts.Scopes}),
		built(directivesapi.Handlers{Workspace: ws, Auth: opts.Auth, Overview: figures.Overview}),
		built(mergers.JoinedHandlers{Pack: opts.Pack, Communes: opts.Communes}),
		built(staff.Handlers{
			Pack: opts.Pack, Auth: opts.Auth, Office: opts.Office, Proxy: opts.Proxy, Machine: machines.NameOf,
		}),
		built(tokensapi.Handlers{Book: opts.Tokens, Pack: opts.Pack}),
		built(discovery.FirewallHandlers{System: opts.Firewall}),
		built(connections.DemoHandlers{Cut: opts.Cut}),
		built(backups.Handlers{
			Maker: o.here, Protection: func() protection.Protection { return o.here.Info().Protection },
		}),
		part.Served(route.Office, func() portalapi.Handlers {
			info := o.here.Info()
			return portalapi.Handlers{Workspace: ws, Unfiltered: e, Machine: info.Device, Commune: info.Commune.Code}
		}),
		part.Served(route.Office, func() inboxapi.Handlers {
			return inboxapi.Handlers{
				Workspace: ws, Unfiltered: opts.Engine.(wholeEngine), Findings: opts.Findings,
				Stuck: func() []inboxapi.Stuck { return o.here.Info().Stuck },
			}
		}),
		part.Served(route.Office, func() reportsapi.Handlers {
			return reportsapi.Handlers{Workspace: ws, Unfiltered: opts.Engine.(wholeEngine)}
		}),

		// Only their refusals are tested, so they need no service.
		built((*usbdrive.Service)(nil)),
		built(monitor.OfficeHandlers{}),
	}
}
