package api

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/joining/setup"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/officers"
	"github.com/vungxa/vungxa/node/internal/machine/protection"
	"github.com/vungxa/vungxa/node/internal/machine/tokens"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/office/batch"
	"github.com/vungxa/vungxa/node/internal/office/directives"
	"github.com/vungxa/vungxa/node/internal/office/drafts"
	"github.com/vungxa/vungxa/node/internal/office/exports"
	"github.com/vungxa/vungxa/node/internal/office/imports"
	"github.com/vungxa/vungxa/node/internal/office/inbox"
	"github.com/vungxa/vungxa/node/internal/office/mergers"
	"github.com/vungxa/vungxa/node/internal/office/overview"
	"github.com/vungxa/vungxa/node/internal/office/portal"
	"github.com/vungxa/vungxa/node/internal/office/reception"
	"github.com/vungxa/vungxa/node/internal/office/registers"
	"github.com/vungxa/vungxa/node/internal/office/reports"
	"github.com/vungxa/vungxa/node/internal/office/slips"
	"github.com/vungxa/vungxa/node/internal/office/submit"
	suggestpart "github.com/vungxa/vungxa/node/internal/office/suggest"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/peers/ways"
	"github.com/vungxa/vungxa/node/internal/server/watch"
	"github.com/vungxa/vungxa/node/suggest"
)

// options is what a test may change of an office: the API's configuration, and what its features are given.
type options struct {
	Config
	engine *engine.Engine // the real one, which a test may wrap and put into Engine

	Visited    bool // all requests come from another machine
	Findings   []findings.Rule
	RolledBack func() bool
	Firewall   firewallports.Firewall
	Cut        func(device string, cut bool) error
	FirstStart *setup.FirstStart
}

// wholeEngine is what the API, the inbox and the reports need of an engine that a test has wrapped.
type wholeEngine interface {
	Engine
	inbox.Engine
	reports.Engine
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
	suggesting := suggestpart.Handlers{Workspace: ws, Unfiltered: e, Delays: new(suggest.Delays)}
	figures := overview.Handlers{Workspace: ws, Unfiltered: e}
	machines := attendance.MachineHandlers{
		Certified: o.here.Certified, Held: e.Devices, Numbers: o.numbers, RolledBack: opts.RolledBack,
		Attendance: func() ([]attendance.Machine, error) { return nil, nil },
	}
	registerCode := func(ctx context.Context, code string, dossier *engine.View) ([]engine.Change, error) {
		return slipcode.Register(ctx, e, slipcode.Code(code), dossier)
	}
	return part.List{
		built(suggesting),
		built(figures),
		built(machines),
		built(opts.FirstStart),
		built(registers.Handlers{Workspace: ws}),
		built(&drafts.Service{Env: part.Env{Unfiltered: e, Pack: opts.Pack}}),
		built(batch.Handlers{Workspace: ws}),
		built(overview.KPIHandlers{Workspace: ws, Unfiltered: e, Coverage: machines.Coverage}),
		built(reception.Handlers{
			Workspace: ws, Unfiltered: e, ByRisk: suggesting.ByRisk, Leader: figures.Leader, CountFigure: figures.Count,
			PredatesRecords: figures.PredatesRecords, Sectors: figures.Sectors,
			IsProvince: func() bool { return o.here.Info().Role == "province" },
		}),
		built(slips.SlipHandlers{Workspace: ws, RegisterCode: registerCode, CodeKeeper: slipcode.Keeper}),
		built(submit.SubmissionHandlers{Workspace: ws}),
		built(exports.Handlers{Workspace: ws}),
		built(imports.Handlers{Workspace: ws, Unfiltered: e, Layouts: e, Scopes: opts.Scopes}),
		built(directives.Handlers{Workspace: ws, Auth: opts.Auth, Overview: figures.Overview}),
		built(mergers.JoinedHandlers{Pack: opts.Pack, Communes: opts.Communes}),
		built(officers.Handlers{
			Pack: opts.Pack, Auth: opts.Auth, Office: opts.Office, Proxy: opts.Proxy, Machine: machines.NameOf,
		}),
		built(tokens.Handlers{Book: opts.Tokens, Pack: opts.Pack}),
		built(firewallports.Handlers{System: opts.Firewall}),
		built(ways.DemoHandlers{Cut: opts.Cut}),
		built(backups.Handlers{
			Maker: o.here, Protection: func() protection.Protection { return o.here.Info().Protection },
		}),
		part.Served(route.Office, func() portal.Handlers {
			info := o.here.Info()
			return portal.Handlers{Workspace: ws, Unfiltered: e, Machine: info.Device, Commune: info.Commune.Code}
		}),
		part.Served(route.Office, func() inbox.Handlers {
			return inbox.Handlers{
				Workspace: ws, Unfiltered: opts.Engine.(wholeEngine), Findings: opts.Findings,
				Stuck: func() []inbox.Stuck { return o.here.Info().Stuck },
			}
		}),
		part.Served(route.Office, func() reports.Handlers {
			return reports.Handlers{Workspace: ws, Unfiltered: opts.Engine.(wholeEngine)}
		}),

		// Only their refusals are tested, so they need no service.
		built((*usbdrive.Service)(nil)),
		built(watch.OfficeHandlers{}),
	}
}
