package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/machine/cmdguard"
	"github.com/vungxa/vungxa/node/internal/machine/tokens"
	"github.com/vungxa/vungxa/node/postgres"
)

type (
	// TokenOrder creates a token, revokes one, or does neither.
	TokenOrder tokens.TokenRequest
	// TokenList has the tokens after a request, and the secret of the one that it has created.
	TokenList tokens.TokenList
)

// Tokens creates, revokes or lists API tokens for `vungxa token`.
func (d *Daemon) Tokens(ctx context.Context, o TokenOrder, _ func(any) error) (TokenList, error) {
	list, err := d.newTokens().ManageTokens(cmdguard.WithOperator(ctx, d.operator), tokens.TokenRequest(o))
	return TokenList(list), err
}

// DatabaseRows returns the next page of changed records, as rows for the export to PostgreSQL.
func (d *Daemon) DatabaseRows(ctx context.Context, o postgres.Order, _ func(any) error) (postgres.Page, error) {
	return d.newPostgres().DatabaseRows(ctx, o)
}
