package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/machine/postgres"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) newRunningTokens() *tokensapi.Service {
	d.tokens = d.newTokens()
	return d.tokens
}

func (d *Daemon) newTokens() *tokensapi.Service {
	book := &tokens.Book{
		Store: d.store, Pack: d.pack, Acts: d.acts(), Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	}
	book.MakerDisabled, book.BeforeMake = d.makerDisabled, d.announceToken
	if d.cluster.Clustered() {
		book.Group = tokenGroup{d.cluster}
	}
	return &tokensapi.Service{Tokens: book, Console: d.atConsole()}
}

func (d *Daemon) newPostgres() *postgres.Service {
	s := &postgres.Service{
		Acts: d.acts(), Console: d.atConsole(), Serves: d.cluster.CheckServing,
		Records: postgres.Records{
			Source: string(d.self.Config.Scopes[0]), Pack: d.pack, Changes: d.engine.Changes, Stop: d.closing,
		},
	}
	if d.self.Claims.Role == identity.RoleHub {
		s.Records.Overview = d.serverOverview
	}
	return s
}

func (d *Daemon) newMirrors() *postgres.Mirrors {
	d.mirrors = postgres.NewMirrors(d.engine, d.opts.clock.Or(d.opts.Now).Steady)
	return d.mirrors
}

// tokenGroup replicates API tokens among a province's members. It adapts the cluster to tokens.Group.
type tokenGroup struct{ *members.Cluster }

func (g tokenGroup) Serves() error                   { return g.CheckServing() }
func (g tokenGroup) Ready(ctx context.Context) error { return g.CatchUp(ctx) }
