package testkit

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
)

// BookMoney adds a refund, a further payment or a cancellation to a record, and returns the booking's ID.
func (n *Node) BookMoney(c *schema.Collection, id crdt.RecordID, booking feebook.Booking) string {
	book, _, err := n.FeeBook(c, id)
	Check(n.world.t, err)
	change := map[string]any{}
	Check(n.world.t, book.Append(c, change, booking))
	n.Edit(c.ID, id, change)
	list, _ := feebook.Fields(c)
	all := feebook.Parse(change[list])
	return all[len(all)-1].ID
}
