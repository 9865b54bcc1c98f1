package testkit

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// CloseBook closes a register's year as it now stands, without the checks that a leader's request passes.
func (n *Node) CloseBook(ctx context.Context, c *schema.Collection, year int) (closedbooks.Book, error) {
	event := closedbooks.Event{
		Key: closedbooks.Key{Register: c.ID, Year: year}, Action: closedbooks.Close, Seq: 1, Leader: "Hà",
	}
	err := n.EachBookEntry(c, func(e closedbooks.Entry) { event.Seen = closedbooks.Union(event.Seen, e.Known()) })
	if err != nil {
		return closedbooks.Book{}, err
	}
	_, err = n.Save(ctx, engine.Save{
		Officer: event.Leader, Class: crdt.ClassRecords, Keeper: closedbooks.Keeper,
		Changes: []engine.Change{{Collection: closedbooks.Collection, Values: Must(event.Values())}},
	})
	return Must(n.Books())[event.Key], err
}
