// Package integrations is the part of a node that serves other programs: it manages their API tokens, and feeds a
// PostgreSQL database. Packages tokens and postgres have the rules; this package adds their jobs, and keeps the
// tokens alike on all members of a province.
package integrations

import (
	"cmp"
	"context"
	"time"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/base/readonly"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/machine/cmdguard"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/postgres"
	"github.com/vungxa/vungxa/node/tokens"
	"github.com/vungxa/vungxa/sync/hub"
)

// Service serves other programs. Set all of its fields.
type Service struct {
	Tokens  *tokens.Book
	Records postgres.Records
	// Console is the name of the command line's user, for the audit log.
	Console string
	// Serves returns an error while this node may be out of date.
	Serves func() error
}

// Part returns what the Service adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name:  "integrations",
		Jobs:  []part.Job{part.NewJob("tokens", s.ManageTokens), part.NewJob("database", s.DatabaseRows)},
		Items: []part.Item{{Kind: tokens.Kind, Apply: s.applyToken}},
		Loops: []loop.Loop{{
			Name: "tokens.end", Every: time.Hour, Watch: []string{officers.Collection}, LeaderOnly: true,
			Changed: []func() <-chan struct{}{s.Tokens.Clock.Or(s.Tokens.Now).Changed},
			Run:     func(ctx context.Context) error { return readonly.Ignore(s.Tokens.RevokeEnded(ctx)) },
		}},
	}
}

// applyToken stores a shared token. A server that has left its cluster sees old items again when a repair replays
// Raft's log. It then takes only revocations, because it may since have revoked a token without Raft.
func (s *Service) applyToken(item hub.Item, store func() error) error {
	if s.Tokens.Group == nil && !tokens.Revoked(item.Value) {
		return nil
	}
	return store()
}

// TokenRequest creates a token, revokes one, or does neither.
type TokenRequest struct {
	Make   *tokens.Scope `json:"make"`
	Revoke *string       `json:"revoke"`
	// Days, unless zero, sets the new token's expiry by the node's time, which a command doesn't know.
	Days int `json:"days,omitempty"`
}

// TokenList has the tokens after a request, and the secret of the one that it has created.
type TokenList struct {
	Secret string         `json:"secret"`
	Tokens []tokens.Token `json:"tokens"`
}

// ManageTokens carries out a request of the command line.
func (s *Service) ManageTokens(ctx context.Context, r TokenRequest) (list TokenList, err error) {
	operator := cmdguard.OperatorOf(ctx)
	by := cmp.Or(operator.Name, s.Console)
	if r.Make != nil {
		scope := *r.Make
		if r.Days > 0 {
			scope.ExpiresMS = s.Tokens.Now().AddDate(0, 0, r.Days).UnixMilli()
		}
		list.Secret, err = s.Tokens.MakeAs(ctx, operator.ID, by, scope)
	} else if r.Revoke != nil {
		err = s.Tokens.Revoke(ctx, by, *r.Revoke)
	}
	if err == nil {
		list.Tokens, err = s.Tokens.List()
	}
	return list, err
}

// DatabaseRows returns the next rows for a database. A full load is audited before its first row leaves.
func (s *Service) DatabaseRows(ctx context.Context, r postgres.Order) (postgres.Page, error) {
	page, err := s.Records.Page(ctx, r)
	if err == nil {
		err = s.Serves() // Otherwise the database would claim to be up to date.
	}
	if err == nil && page.Anew {
		by := cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console)
		err = s.Tokens.Acts.Note(ctx, acts.Act{Kind: acts.Export, By: by, About: "PostgreSQL " + r.Database})
	}
	return page, err
}
