package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// KeeperDelivery is the Save.Keeper with which [Engine.Compose] puts a document into a commune's incoming register, or
// a notice about it among the commune's notices. Each change needs a key. Only the commune can change these records.
const KeeperDelivery = "delivery"

const noticesCollection = "notices"

var errNoDelivery = node.Errorf(node.Forbidden, "Tỉnh chỉ chuyển được văn bản mới vào sổ văn bản đến của xã.",
	"a province can only add documents to a commune's incoming register")

// deliver creates incoming documents and notices.
func (w *writer) deliver(changes []Change) ([]crdt.RecordID, error) {
	w.delivers = true
	isOpen := func(c *schema.Collection) bool {
		return c.ID == noticesCollection || c.Numbering != nil && c.Numbering.Sender != ""
	}
	return w.createMissing(changes, isOpen, errNoDelivery, func(_ *schema.Collection, change Change) error {
		_, err := w.change(change)
		return err
	})
}

// createMissing calls create for each change whose key has no record, not even a deleted or erased one. It returns
// refusal for a change without a key, or to a collection that isn't open to the province.
func (w *writer) createMissing(
	changes []Change, isOpen func(*schema.Collection) bool, refusal error,
	create func(*schema.Collection, Change) error,
) (ids []crdt.RecordID, err error) {
	for _, change := range changes {
		c, ok := w.engine.cfg.Pack.Collection(change.Collection)
		if !ok || !isOpen(c) || change.Key == "" || change.Record != nil {
			return nil, refusal
		}
		id := crdt.RefByKey(w.log.ID.Scope, c.ID, change.Key).ID()
		known, err := w.tx.HasRecord(c.ID, id)
		if err == nil && !known {
			err = create(c, change)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}
