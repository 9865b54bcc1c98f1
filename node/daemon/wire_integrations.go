package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/machine/integrations"
	"github.com/vungxa/vungxa/node/internal/server/cluster"
	"github.com/vungxa/vungxa/node/postgres"
	"github.com/vungxa/vungxa/node/tokens"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) integrationsPart() part.Part {
	d.integrations = d.newIntegrations()
	return d.integrations.Part()
}

func (d *Daemon) newIntegrations() *integrations.Service {
	book := &tokens.Book{
		Store: d.store, Pack: d.pack, Acts: d.acts(), Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	}
	book.MakerDisabled, book.BeforeMake = d.makerDisabled, d.announceToken
	if d.cluster.Clustered() {
		book.Group = tokenGroup{d.cluster}
	}
	s := &integrations.Service{
		Tokens: book, Console: d.atConsole(), Serves: d.cluster.CheckServing,
		Records: postgres.Records{
			Source: string(d.self.Config.Scopes[0]), Pack: d.pack, Changes: d.engine.Changes, Stop: d.closing,
		},
	}
	if d.self.Claims.Role == identity.RoleHub {
		s.Records.Overview = d.serverOverview
	}
	return s
}

// tokenGroup replicates API tokens among a province's members. It adapts the cluster to tokens.Group.
type tokenGroup struct{ *cluster.Cluster }

func (g tokenGroup) Serves() error                   { return g.CheckServing() }
func (g tokenGroup) Ready(ctx context.Context) error { return g.CatchUp(ctx) }
