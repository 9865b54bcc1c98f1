package daemon

import (
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/base/firewall"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/office/asks"
	"github.com/vungxa/vungxa/node/internal/office/twins"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file gives package api the services behind the routes that it declares. The list in parts.go constructs them.

func (d *Daemon) apiConfig() api.Config {
	cfg := api.Config{
		Hosts: hosts(d.front.listener), Proxy: d.self.Config.ProxyHost(), UI: d.opts.UI, Scopes: d.self.Config.Scopes,
		Node: d, Engine: d.engine, Files: d.attachments, EncryptedFiles: d.vault, Pack: d.Pack, Numbers: d.numbers,
		Auth: d.signIn.Auth, Office: d.signIn.Office, Tokens: d.tokens.Tokens, Revoked: d.revocation.Revoked(),
		Acts: d.acts(), Access: d.accessLog().Note, Care: d.backups(), BeforeBackup: d.guard.AnnounceBackup,
		Sticks: d.usb, Inviting: d.inviter(), Joining: d.provinceJoiner(), Visit: d.remotePages.Visit,
		Writers: d.Writers, Attendance: d.attendance.Machines, Merges: d.duplicates(), Adapters: authorityAdapters(),
		RolledBack: func() bool { return d.rollback.State() != nil },
		FileLoss:   d.lostFiles().State, UnsentFiles: d.unsentFiles,
		FileWaits: d.fileWaits, OlderMachines: d.olderMachines,
		Control: api.Control{
			Secret: d.control.Secret, Officer: d.opts.Importer, Jobs: d.jobs(), Authorize: d.guard.Authorize,
		},
		Kind: d.kind(), Routes: d.routes, Now: d.opts.Now, Clock: d.opts.clock, Log: d.opts.Log, Done: d.closing,
	}
	if d.self.Config.Demo {
		cfg.Lines = d
	}
	if d.self.Claims.Role == identity.RoleHub && d.self.Config.Province != nil {
		d.configureAuthority(&cfg)
	} else {
		d.configureOffice(&cfg)
	}
	var rules []findings.Rule
	for _, p := range d.parts {
		if cfg.Findings = append(cfg.Findings, p.Findings...); p.Counted != nil {
			rules = append(rules, p.Counted...)
		} else {
			rules = append(rules, p.Findings...)
		}
	}
	if d.self.Claims.Role == identity.RoleHub { // It counts the communes' copies, but only they are asked.
		rules = append((&twins.Service{Env: d.env(), CountsOnly: true}).Part().Counted, rules...)
	}
	cfg.Undecided = findings.Undecided(d.engine, d.Pack(), rules)
	return cfg
}

// configureOffice adds the services of an office's machine, or those of them that a plain hub has.
func (d *Daemon) configureOffice(cfg *api.Config) {
	cfg.Firewall, cfg.Rules = firewall.New(d.dir, d.self.Config.Sync), d.newRuleBook()
	if d.self.Claims.Role != identity.RoleHub {
		cfg.Arriving = d.enrolment.firstSync.Progress
		cfg.SaveTimes = d.redating().SaveTimes
	}
	if d.asks != nil {
		cfg.Asked, cfg.OnRoad = d.asks.Asks, d.asks.Roadmap
	}
	if d.officeUpdates != nil {
		cfg.Updating = d.officeUpdates.Machine
	}
}

// configureAuthority adds the services of a province or of the centre.
func (d *Daemon) configureAuthority(cfg *api.Config) {
	cfg.Province, cfg.Communes, cfg.Members, cfg.Cutting = d.desk, d.communeRecords(), d.admin, d.revoker()
	cfg.Offices, cfg.Watch, cfg.Alarms = d.watch, d.watch.Watch, d.watch.Alarms
	cfg.Asking, cfg.Rules = asks.NewProvince(d.asksConfig(), d.SaveIn), d.rules
	cfg.Releases, cfg.Roadmap, cfg.Sender = d.provinceUpdates.Releases, d.roadmap, d.sender
	if d.uplink != nil {
		cfg.Joining, cfg.Upwards = d.uplink, d.uplink
	}
}
