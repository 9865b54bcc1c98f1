package api

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// resolveCode turns a search for a slip's look-up code or link into one for its dossier's number, and returns any other
// as it is. Of the dossiers it finds only that one, since a number may have been given twice. The search that follows
// applies the officer's limits.
func (s *server) resolveCode(ctx context.Context, q engine.Query) (engine.Query, error) {
	code, notACode := slipcode.Parse(q.Text)
	if notACode != nil {
		return q, nil
	}
	dossier, err := slipcode.Find(ctx, s.Unfiltered, s.Pack(), s.Scopes, code)
	if dossier == nil {
		return q, err
	}
	if q.Collection == dossier.Collection {
		if len(q.IDs) > 0 && !slices.Contains(q.IDs, dossier.ID) {
			return q, nil
		}
		q.IDs = []crdt.RecordID{dossier.ID}
	}
	c, _ := s.Pack().Collection(dossier.Collection)
	q.Text = cmp.Or(fields.Text(c.CodeField).Get(dossier.Values), q.Text)
	return q, nil
}
