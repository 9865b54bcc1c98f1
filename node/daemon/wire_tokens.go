package daemon

import (
	"context"

	postgrespart "github.com/vungxa/vungxa/node/internal/machine/postgres"
	tokenspart "github.com/vungxa/vungxa/node/internal/machine/tokens"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/postgres"
	"github.com/vungxa/vungxa/node/tokens"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) newRunningTokens() *tokenspart.Service {
	d.tokens = d.newTokens()
	return d.tokens
}

func (d *Daemon) newTokens() *tokenspart.Service {
	book := &tokens.Book{
		Store: d.store, Pack: d.pack, Acts: d.acts(), Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	}
	book.MakerDisabled, book.BeforeMake = d.makerDisabled, d.announceToken
	if d.cluster.Clustered() {
		book.Group = tokenGroup{d.cluster}
	}
	return &tokenspart.Service{Tokens: book, Console: d.atConsole()}
}

func (d *Daemon) newPostgres() *postgrespart.Service {
	s := &postgrespart.Service{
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

func (d *Daemon) newMirrors() *postgrespart.Mirrors {
	d.mirrors = postgrespart.NewMirrors(d.engine, d.opts.clock.Or(d.opts.Now).Steady)
	return d.mirrors
}

// tokenGroup replicates API tokens among a province's members. It adapts the cluster to tokens.Group.
type tokenGroup struct{ *members.Cluster }

func (g tokenGroup) Serves() error                   { return g.CheckServing() }
func (g tokenGroup) Ready(ctx context.Context) error { return g.CatchUp(ctx) }
