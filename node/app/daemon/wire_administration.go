package daemon

import (
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/machine/accounts/staff"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/rules/rulesapi"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/server/roadmap/roadmapapi"
)

// This file wires the administrators' routes. They are listed with part.Served, so all other parts are open.

func (d *Daemon) newOfficerRoutes() staff.Handlers {
	return staff.Handlers{
		Pack: d.Pack, Auth: d.signIn.Auth, Office: d.signIn.Office, Proxy: d.self.Config.ProxyHost(),
		Machine: d.newMachineRoutes().NameOf,
	}
}

func (d *Daemon) newMachineRoutes() lastseen.MachineHandlers {
	return lastseen.MachineHandlers{
		Certified: d.Certified, Held: d.engine.Devices, Attendance: d.attendance.Machines, Numbers: d.numbers,
		RolledBack: func() bool { return d.rollback.State() != nil },
	}
}

func (d *Daemon) newAuditRoutes() auditlog.Handlers {
	return auditlog.Handlers{Log: d.acts(), Pack: d.Pack, Officers: d.workspace.OfficersOf}
}

func (d *Daemon) newTokenRoutes() tokensapi.Handlers {
	return tokensapi.Handlers{Book: d.tokens.Tokens, Pack: d.Pack}
}

func (d *Daemon) newBackupRoutes() backups.Handlers {
	return backups.Handlers{Maker: d.backups(), Before: d.guard.AnnounceBackup, Protection: d.protection}
}

func (d *Daemon) newUpdateRoutes() (h updates.Handlers) {
	if d.officeUpdates != nil {
		h.Machine = d.officeUpdates.Machine
	}
	return h
}

func (d *Daemon) newFirewallRoutes() (h discovery.FirewallHandlers) {
	if !d.isAuthority() {
		h.System = firewall.New(d.dir, d.self.Config.Sync)
	}
	return h
}

func (d *Daemon) newDemoRoutes() (h connections.DemoHandlers) {
	if d.self.Config.Demo {
		h.Cut = d.Cut
	}
	return h
}

func (d *Daemon) newJoiningRoutes() provincejoin.Handlers {
	if d.uplink != nil {
		return provincejoin.Handlers{Joiner: d.uplink}
	}
	return provincejoin.Handlers{Joiner: d.provinceJoiner()}
}

func (d *Daemon) newAskRoutes() requests.Handlers {
	if d.isAuthority() {
		return requests.Handlers{
			Pack: d.Pack, Rules: d.rules, Communes: d.workspace.Communes,
			Asking: requests.NewProvince(d.asksConfig(), d.SaveIn),
		}
	}
	return requests.Handlers{Pack: d.Pack, Rules: d.newRuleBook(), Asked: d.asks.Asks, OnRoad: d.asks.Roadmap}
}

func (d *Daemon) newRuleRoutes() rulesapi.Handlers {
	h := rulesapi.Handlers{Pack: d.Pack, Now: d.opts.Now, Rules: d.rules, Communes: d.workspace.Communes}
	if d.roadmap != nil {
		h.SendInWaves = d.roadmap.SendRule
	}
	if !d.isAuthority() {
		h.Rules = d.newRuleBook()
		h.Office = func() rulesapi.Office {
			return rulesapi.Office{Engine: d.engine, Scope: d.self.Config.Scopes[0], Desk: d.workspace.Desk()}
		}
	}
	return h
}

func (d *Daemon) newRoadmapRoutes() roadmapapi.Handlers {
	if d.isAuthority() {
		return roadmapapi.Handlers{Pack: d.Pack, Roadmap: d.roadmap}
	}
	return roadmapapi.Handlers{Pack: d.Pack, OnRoad: d.asks.Roadmap}
}

func (d *Daemon) newInvitationRoutes() province.InvitationHandlers {
	return province.InvitationHandlers{Desk: d.desk}
}

func (d *Daemon) newRevocationRoutes() province.MachineHandlers {
	return province.MachineHandlers{Revoker: d.revoker()}
}

func (d *Daemon) newMemberRoutes() members.Handlers { return members.Handlers{Admin: d.admin} }

func (d *Daemon) newOfficeRoutes() monitor.OfficeHandlers {
	return monitor.OfficeHandlers{Service: d.watch}
}

func (d *Daemon) newAlarmRoutes() monitor.AlarmHandlers {
	return monitor.AlarmHandlers{Watch: d.watch.Watch}
}

func (d *Daemon) newUplinkRoutes() uplink.Handlers { return uplink.Handlers{Uplink: d.uplink} }
