package api

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/slips"
)

// registerCode returns the changes, if any, that link the look-up code on a citizen's slip to its dossier.
func (s *server) registerCode(ctx context.Context, dossier *engine.View, slip slips.Slip) ([]engine.Change, error) {
	if slip.LookupCode == "" || s.basicInfo().Role == "province" {
		return nil, nil
	}
	return slipcode.Register(ctx, s.Unfiltered, slipcode.Code(slip.LookupCode), dossier)
}

// resolveCode replaces a slip's look-up code or link by its dossier's number, and returns any other words as they are.
// The search that follows applies the officer's limits.
func (s *server) resolveCode(ctx context.Context, words string) (string, error) {
	code, notACode := slipcode.Parse(words)
	if notACode != nil {
		return words, nil
	}
	dossier, err := slipcode.Find(ctx, s.Unfiltered, s.Pack(), s.Scopes, code)
	if dossier == nil {
		return words, err
	}
	c, _ := s.Pack().Collection(dossier.Collection)
	if number := fields.Text(c.CodeField).Get(dossier.Values); number != "" {
		return number, nil
	}
	return words, nil
}
