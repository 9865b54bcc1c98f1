package cash

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file has what a printed book needs of the cash.

// Payments returns the entries of one register that count in a period.
func (s *Service) Payments(
	ctx context.Context, records *visible.Records, c *schema.Collection, fromMS, toMS int64,
) ([]Payment, error) {
	var cash Cash
	err := s.read(ctx, records, c, fromMS, toMS, &cash)
	return cash.Payments, err
}

// Amended returns the records whose money may have moved in a period on another day than their own. A deleted one has
// only its number and its money.
func (s *Service) Amended(
	ctx context.Context, records *visible.Records, c *schema.Collection, fromMS, toMS int64,
) (found []*engine.View, err error) {
	ids, err := s.amended(c, fromMS, toMS)
	for _, id := range ids {
		v, removed, err := viewOf(ctx, records, c, id)
		if node.CodeOf(err) == node.NotFound { // The officer may not see it.
			continue
		} else if err != nil {
			return nil, err
		}
		if removed || v.Edited {
			book, _, err := s.Unfiltered.FeeBook(c, id)
			if err != nil {
				return nil, err
			}
			v = &engine.View{ID: id, Values: map[string]any{c.CodeField: v.Values[c.CodeField]}, Paid: book.Money(c)}
		}
		found = append(found, v)
	}
	return found, err
}
