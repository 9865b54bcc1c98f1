package daemon

import (
	"github.com/vungxa/vungxa/node/internal/base/firewall"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/internal/machine/auditlog"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/officers"
	"github.com/vungxa/vungxa/node/internal/machine/tokens"
	"github.com/vungxa/vungxa/node/internal/machine/updates"
	"github.com/vungxa/vungxa/node/internal/office/asks"
	"github.com/vungxa/vungxa/node/internal/office/rules"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/peers/ways"
	"github.com/vungxa/vungxa/node/internal/server/alarms"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/roadmap"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
	"github.com/vungxa/vungxa/node/internal/server/watch"
)

// This file wires the administrators' routes. They are listed with part.Served, so all other parts are open.

func (d *Daemon) newOfficerRoutes() officers.Handlers {
	return officers.Handlers{
		Pack: d.Pack, Auth: d.signIn.Auth, Office: d.signIn.Office, Proxy: d.self.Config.ProxyHost(),
		Machine: d.newMachineRoutes().NameOf,
	}
}

func (d *Daemon) newMachineRoutes() attendance.MachineHandlers {
	return attendance.MachineHandlers{
		Certified: d.Certified, Held: d.engine.Devices, Attendance: d.attendance.Machines, Numbers: d.numbers,
		RolledBack: func() bool { return d.rollback.State() != nil },
	}
}

func (d *Daemon) newAuditRoutes() auditlog.Handlers {
	return auditlog.Handlers{Log: d.acts(), Pack: d.Pack, Officers: d.workspace.OfficersOf}
}

func (d *Daemon) newTokenRoutes() tokens.Handlers {
	return tokens.Handlers{Book: d.tokens.Tokens, Pack: d.Pack}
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

func (d *Daemon) newFirewallRoutes() (h firewallports.Handlers) {
	if !d.isAuthority() {
		h.System = firewall.New(d.dir, d.self.Config.Sync)
	}
	return h
}

func (d *Daemon) newDemoRoutes() (h ways.DemoHandlers) {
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

func (d *Daemon) newAskRoutes() asks.Handlers {
	if d.isAuthority() {
		return asks.Handlers{
			Pack: d.Pack, Rules: d.rules, Communes: d.workspace.Communes,
			Asking: asks.NewProvince(d.asksConfig(), d.SaveIn),
		}
	}
	return asks.Handlers{Pack: d.Pack, Rules: d.newRuleBook(), Asked: d.asks.Asks, OnRoad: d.asks.Roadmap}
}

func (d *Daemon) newRuleRoutes() rules.Handlers {
	h := rules.Handlers{Pack: d.Pack, Now: d.opts.Now, Rules: d.rules, Communes: d.workspace.Communes}
	if d.roadmap != nil {
		h.SendInWaves = d.roadmap.SendRule
	}
	if !d.isAuthority() {
		h.Rules = d.newRuleBook()
		h.Office = func() rules.Office {
			return rules.Office{Engine: d.engine, Scope: d.self.Config.Scopes[0], Desk: d.workspace.Desk()}
		}
	}
	return h
}

func (d *Daemon) newRoadmapRoutes() roadmap.Handlers {
	if d.isAuthority() {
		return roadmap.Handlers{Pack: d.Pack, Roadmap: d.roadmap}
	}
	return roadmap.Handlers{Pack: d.Pack, OnRoad: d.asks.Roadmap}
}

func (d *Daemon) newInvitationRoutes() province.InvitationHandlers {
	return province.InvitationHandlers{Desk: d.desk}
}

func (d *Daemon) newRevocationRoutes() province.MachineHandlers {
	return province.MachineHandlers{Revoker: d.revoker()}
}

func (d *Daemon) newMemberRoutes() members.Handlers { return members.Handlers{Admin: d.admin} }

func (d *Daemon) newOfficeRoutes() watch.OfficeHandlers {
	return watch.OfficeHandlers{Service: d.watch}
}

func (d *Daemon) newAlarmRoutes() alarms.AlarmHandlers {
	return alarms.AlarmHandlers{Watch: d.watch.Watch}
}

func (d *Daemon) newUplinkRoutes() uplink.Handlers { return uplink.Handlers{Uplink: d.uplink} }
