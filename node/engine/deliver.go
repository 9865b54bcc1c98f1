package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// KeeperDelivery is the Save.Keeper with which [Engine.Compose] puts a document into a commune's incoming register, or
// a notice about it among the commune's notices. Each change needs a key. Only the commune can change these records.
const KeeperDelivery = "delivery"

const noticesCollection = "notices"

var errNoDelivery = node.Errorf(node.Forbidden, "Tỉnh chỉ chuyển được văn bản mới vào sổ văn bản đến của xã.",
	"a province can only add documents to a commune's incoming register")

// deliver creates records. It passes over a key that has one, even a deleted or erased one.
func (w *writer) deliver(changes []Change) (ids []crdt.RecordID, err error) {
	w.delivers = true
	for _, change := range changes {
		c, ok := w.engine.cfg.Pack.Collection(change.Collection)
		isOpen := ok && (c.ID == noticesCollection || c.Numbering != nil && c.Numbering.Sender != "")
		if !isOpen || change.Key == "" || change.Record != nil {
			return nil, errNoDelivery
		}
		id := crdt.RefByKey(w.log.ID.Scope, c.ID, change.Key).ID()
		known, err := w.tx.HasRecord(c.ID, id)
		if err == nil && !known {
			_, err = w.change(change)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}
