package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/batch"
	"github.com/vungxa/vungxa/node/internal/office/directives"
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
	"github.com/vungxa/vungxa/node/internal/office/suggest"
	"github.com/vungxa/vungxa/node/internal/office/twins"
)

// This file wires the routes of daily work. They are listed with part.Served, so all other parts are open.

func (d *Daemon) newSuggestionRoutes() suggest.Handlers {
	return suggest.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Delays: &d.delays}
}

func (d *Daemon) newLinkRoutes() registers.Handlers {
	return registers.Handlers{Workspace: d.workspace}
}

func (d *Daemon) newBatchRoutes() batch.Handlers { return batch.Handlers{Workspace: d.workspace} }

func (d *Daemon) newCounterRoutes() reception.Handlers {
	figures := d.newFigureRoutes()
	return reception.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, ByRisk: d.newSuggestionRoutes().ByRisk,
		Leader: figures.Leader, CountFigure: figures.Count, PredatesRecords: figures.PredatesRecords,
		Sectors: figures.Sectors, IsProvince: func() bool { return d.kind() != route.Office },
	}
}

func (d *Daemon) newSlipRoutes() slips.SlipHandlers {
	h := slips.SlipHandlers{Workspace: d.workspace, CodeKeeper: slipcode.Keeper}
	if d.kind() == route.Office {
		h.RegisterCode = func(ctx context.Context, code string, dossier *engine.View) ([]engine.Change, error) {
			return slipcode.Register(ctx, d.engine, slipcode.Code(code), dossier)
		}
	}
	return h
}

func (d *Daemon) newSubmissionRoutes() submit.SubmissionHandlers {
	return submit.SubmissionHandlers{Workspace: d.workspace, Sender: d.sender}
}

func (d *Daemon) newPortalRoutes() portal.Handlers {
	h := portal.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Machine: d.self.Claims.Device.String()}
	if commune := d.self.Config.Commune; commune != nil {
		h.Commune = commune.Code
	}
	return h
}

func (d *Daemon) newInboxRoutes() inbox.Handlers {
	h := inbox.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Stuck: func() []inbox.Stuck { return d.Info().Stuck },
	}
	for _, p := range d.parts {
		h.Findings = append(h.Findings, p.Findings...)
	}
	return h
}

func (d *Daemon) newExportRoutes() exports.Handlers {
	return exports.Handlers{Workspace: d.workspace, Acts: d.acts()}
}

func (d *Daemon) newImportRoutes() imports.Handlers {
	return imports.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Layouts: d.engine, Scopes: d.self.Config.Scopes,
		OlderMachines: d.olderMachines,
	}
}

func (d *Daemon) newReportRoutes() reports.Handlers {
	return reports.Handlers{
		Workspace: d.workspace, Unfiltered: d.engine, Undecided: d.undecided(), Centre: d.isCentre(),
		Colleagues: d.attendance.Colleagues,
	}
}

func (d *Daemon) newFigureRoutes() overview.Handlers {
	h := overview.Handlers{Workspace: d.workspace, Unfiltered: d.engine, Writers: d.Writers, Undecided: d.undecided()}
	if d.isAuthority() {
		h.Offices = d.watch
	}
	return h
}

func (d *Daemon) newKPIRoutes() overview.KPIHandlers {
	return overview.KPIHandlers{Workspace: d.workspace, Unfiltered: d.engine, Coverage: d.newMachineRoutes().Coverage}
}

func (d *Daemon) newDirectiveRoutes() directives.Handlers {
	return directives.Handlers{Workspace: d.workspace, Auth: d.signIn.Auth, Overview: d.newFigureRoutes().Overview}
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
		rules = append(rules, (&twins.Service{Env: d.env(), CountsOnly: true}).Part().Counted...)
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
