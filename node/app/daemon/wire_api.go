package daemon

import (
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/feature/route"
)

// apiConfig returns what all routes share.
func (d *Daemon) apiConfig() api.Config {
	cfg := api.Config{
		Hosts: hosts(d.front.listener), Proxy: d.self.Config.ProxyHost(), UI: d.opts.UI,
		Routes: d.routes, Kind: d.kind(), Practice: d.self.Config.IsPractice(),
		Auth: d.signIn.Auth, Office: d.signIn.Office, Tokens: d.tokens.Tokens, Revoked: d.revocation.Revoked(),
		Control: api.Control{
			Secret: d.control.Secret, Officer: d.opts.Importer, Jobs: d.jobs(), Authorize: d.guard.Authorize,
		},
		Acts: d.acts(), Access: d.accessLog().Note,
		Node: d, Engine: d.engine, Pack: d.Pack, Scopes: d.self.Config.Scopes, Merges: d.duplicates(),
		Files: api.Attachments{
			Store: d.attachments, Encrypted: d.vault, Loss: d.lostFiles().State, Waits: d.fileWaits,
			Unsent: d.unsentFiles,
		},
		Adapters: authorityAdapters(), OlderMachines: d.olderMachines,
		Now: d.opts.Now, Clock: d.opts.clock, Log: d.opts.Log, Done: d.closing,
	}
	if d.kind() == route.Office {
		cfg.Roll = d.roll
		cfg.SaveTimes = d.redating().SaveTimes
	}
	if d.isAuthority() {
		cfg.Communes, cfg.Metrics = d.communeRecords(), d.watch.Metrics
	}
	return cfg
}

// isAuthority reports whether this node is the server of a province or of the centre.
func (d *Daemon) isAuthority() bool { return d.kind()&route.Servers != 0 }
