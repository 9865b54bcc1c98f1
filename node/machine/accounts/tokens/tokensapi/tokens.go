// Package tokensapi is the part of a node that manages the API tokens of other programs. Package
// node/machine/accounts/tokens has the rules; this package adds their routes and their job, and keeps the tokens alike
// on all members of a province.
package tokensapi

import (
	"cmp"
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// Service manages the tokens. Set all of its fields.
type Service struct {
	Tokens *tokens.Book
	// Console is the name of the command line's user, for the audit log.
	Console string
}

// Part returns what the Service adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name:  "tokens",
		Jobs:  []part.Job{part.NewJob("tokens", s.ManageTokens)},
		Items: []part.Item{{Kind: tokens.Kind, Apply: s.applyToken}},
		Loops: []loop.Loop{{
			Name: "tokens.end", Every: time.Hour, Watch: []string{officers.Collection}, LeaderOnly: true,
			Changed: []func() <-chan struct{}{s.Tokens.Clock.Or(s.Tokens.Now).Changed},
			Run:     func(ctx context.Context) error { return store.IgnoreReadOnly(s.Tokens.RevokeEnded(ctx)) },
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
