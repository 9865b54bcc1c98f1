package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/postgres"
	"github.com/vungxa/vungxa/node/tokens"
)

func (d *Daemon) tokens() *tokens.Book {
	b := &tokens.Book{Store: d.store, Pack: d.pack, Acts: d.acts(), Now: d.opts.Now, Rand: d.opts.Rand}
	if d.cluster.Clustered() {
		b.Group = tokenGroup{d}
	}
	return b
}

// tokenGroup implements tokens.Group.
type tokenGroup struct{ *Daemon }

func (g tokenGroup) Serves() error { return g.cluster.CheckServing() }

func (g tokenGroup) Ready(ctx context.Context) error {
	if g.hub == nil {
		return cluster.ErrNotRunning
	}
	return g.cluster.CatchUp(ctx)
}

// TokenOrder makes a token, revokes one, or does neither.
type TokenOrder struct {
	Make   *tokens.Scope `json:"make"`
	Revoke *string       `json:"revoke"`
}

// TokenList is the tokens after an order, and the secret of the one that it has made.
type TokenList struct {
	Secret string         `json:"secret"`
	Tokens []tokens.Token `json:"tokens"`
}

// Tokens carries out an order of the command line.
func (d *Daemon) Tokens(ctx context.Context, o TokenOrder, _ func(any) error) (list TokenList, err error) {
	book := d.tokens()
	if o.Make != nil {
		list.Secret, err = book.Make(ctx, d.atConsole(), *o.Make)
	} else if o.Revoke != nil {
		err = book.Revoke(ctx, d.atConsole(), *o.Revoke)
	}
	if err == nil {
		list.Tokens, err = book.List()
	}
	return list, err
}

// DatabaseRows gives the next rows for a database. Each load of one is noted in the log of
// administration before its first row goes.
func (d *Daemon) DatabaseRows(ctx context.Context, o postgres.Order, _ func(any) error) (postgres.Page, error) {
	records := postgres.Records{Source: string(d.self.Config.Scopes[0]), Pack: d.pack, Changes: d.engine.Changes, Stop: d.closing}
	page, err := records.Page(ctx, o)
	if err == nil {
		err = d.cluster.CheckServing() // else the database would say that it is in step
	}
	if err == nil && page.Anew {
		err = d.acts().Note(ctx, acts.Act{Kind: acts.Export, By: d.atConsole(), About: "PostgreSQL " + o.Database})
	}
	return page, err
}
