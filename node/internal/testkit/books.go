package testkit

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/closing"
	"github.com/vungxa/vungxa/node/schema"
)

// CloseBook closes a register's year as it now stands, without the checks that a leader's request passes.
func (n *Node) CloseBook(ctx context.Context, c *schema.Collection, year int) (closing.Book, error) {
	event := closing.Event{Key: closing.Key{Register: c.ID, Year: year}, Action: closing.Close, Seq: 1, Leader: "Hà"}
	err := n.EachBookEntry(c, func(e closing.Entry) { event.Seen = closing.Union(event.Seen, e.Known()) })
	if err != nil {
		return closing.Book{}, err
	}
	_, err = n.Save(ctx, engine.Save{
		Officer: event.Leader, Class: crdt.ClassRecords, Keeper: closing.Keeper,
		Changes: []engine.Change{{Collection: closing.Collection, Values: Must(event.Values())}},
	})
	return Must(n.Books())[event.Key], err
}
