package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/directives/directivesapi"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portalapi"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/dossiers/suggestapi"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/overview/overviewapi"
	"github.com/vungxa/vungxa/node/office/registers/batch"
	"github.com/vungxa/vungxa/node/office/registers/dedupe"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/reports/reportsapi"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file wires the routes of daily work. They are listed with part.Served, so all other parts are open.

func (d *Daemon) newSuggestionRoutes() suggestapi.Handlers {
	return suggestapi.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Delays: &d.delays}
}

func (d *Daemon) newLinkRoutes() workspace.Handlers {
	return workspace.Handlers{Workspace: d.workspace}
}

func (d *Daemon) newBatchRoutes() batch.Handlers { return batch.Handlers{Workspace: d.workspace} }

func (d *Daemon) newCounterRoutes() receptionapi.Handlers {
	figures := d.newFigureRoutes()
	return receptionapi.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, ByRisk: d.newSuggestionRoutes().ByRisk,
		Leader: figures.Leader, CountFigure: figures.Count, PredatesRecords: figures.PredatesRecords,
		Sectors: figures.Sectors, IsProvince: func() bool { return d.kind() != route.Office },
	}
}

func (d *Daemon) newSlipRoutes() receptionapi.SlipHandlers {
	h := receptionapi.SlipHandlers{Workspace: d.workspace, CodeKeeper: slipcode.Keeper}
	if d.kind() == route.Office {
		h.RegisterCode = func(ctx context.Context, code string, dossier *engine.View) ([]engine.Change, error) {
			return slipcode.Register(ctx, d.engine, slipcode.Code(code), dossier)
		}
	}
	return h
}

func (d *Daemon) newSubmissionRoutes() portalapi.SubmissionHandlers {
	return portalapi.SubmissionHandlers{Workspace: d.workspace, Sender: d.sender}
}

func (d *Daemon) newPortalRoutes() portalapi.Handlers {
	h := portalapi.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Machine: d.self.Claims.Device.String()}
	h.Importing = &d.importingList
	if commune := d.self.Config.Commune; commune != nil {
		h.Commune = commune.Code
	}
	return h
}

func (d *Daemon) newMeanings() *portal.Meanings {
	return &portal.Meanings{Env: d.env(), Importing: &d.importingList}
}

func (d *Daemon) newInboxRoutes() inboxapi.Handlers {
	return inboxapi.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Stuck: func() []inboxapi.Stuck { return d.Info().Stuck },
		Findings: d.findingRules(),
	}
}

func (d *Daemon) newExportRoutes() exports.Handlers {
	return exports.Handlers{Workspace: d.workspace, Acts: d.acts(), Sources: d.engine}
}

func (d *Daemon) newImportRoutes() importsapi.Handlers {
	return importsapi.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Layouts: d.engine, Scopes: d.self.Config.Scopes,
		OlderMachines: d.olderMachines,
	}
}

func (d *Daemon) newReportRoutes() reportsapi.Handlers {
	return reportsapi.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Undecided: d.undecided(), Centre: d.isCentre(),
		Colleagues: d.attendance.Colleagues,
	}
}

func (d *Daemon) newFigureRoutes() overviewapi.Handlers {
	h := overviewapi.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Writers: d.Writers, Undecided: d.undecided()}
	if d.isAuthority() {
		h.Offices = d.watch
	}
	return h
}

func (d *Daemon) newKPIRoutes() overviewapi.KPIHandlers {
	return overviewapi.KPIHandlers{Workspace: d.workspace, Unfiltered: d.engine, Coverage: d.newMachineRoutes().Coverage}
}

func (d *Daemon) newDirectiveRoutes() directivesapi.Handlers {
	return directivesapi.Handlers{Workspace: d.workspace, Auth: d.signIn.Auth, Overview: d.newFigureRoutes().Overview}
}

func (d *Daemon) newJoinedRoutes() mergers.JoinedHandlers {
	return mergers.JoinedHandlers{Pack: d.Pack, Communes: d.workspace.Communes}
}

// undecided returns the function that finds the records that wait for a person's decision, by the rules of all parts.
func (d *Daemon) undecided() func(context.Context) (map[string][]crdt.RecordID, error) {
	if d.findUndecided != nil {
		return d.findUndecided
	}
	var rules []findings.Rule
	if d.kind() != route.Office { // It counts the communes' copies, but only they are asked.
		rules = append(rules, (&dedupe.Service{Env: d.env(), CountsOnly: true}).Part().Counted...)
	}
	for _, p := range d.parts {
		if p.Counted != nil {
			rules = append(rules, p.Counted...)
		} else {
			rules = append(rules, p.Findings...)
		}
	}
	d.findUndecided = findings.Undecided(d.engine, d.Pack(), rules)
	return d.findUndecided
}
