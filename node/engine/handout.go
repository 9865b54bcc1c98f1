package engine

import (
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// KeeperHandout is the Save.Keeper with which [Engine.Compose] gives a commune the rows of a list, as new records in a
// register that the province has defined. Each change needs a key. Only the commune can change these records.
const KeeperHandout = "handout"

var errNoHandout = node.Errorf(node.Forbidden,
	"Tỉnh chỉ gửi được danh sách vào sổ do tỉnh tạo và không hạn chế người xem.",
	"a province can send a list only into a register that it has made, and that isn't restricted")

// handOut creates the records that an import of the same rows at the office would create, so that such an import later
// changes nothing. It passes over a key that has a record, even a deleted or erased one.
func (w *writer) handOut(rows []Change) (ids []crdt.RecordID, err error) {
	for _, row := range rows {
		c, ok := w.engine.cfg.Pack.Collection(row.Collection)
		isOpen := ok && strings.HasPrefix(c.ID, schema.ProvincePrefix) && c.Secret == nil
		if !isOpen || row.Key == "" || row.Record != nil {
			return nil, errNoHandout
		}
		id := crdt.RefByKey(w.log.ID.Scope, c.ID, row.Key).ID()
		known, err := w.tx.HasRecord(c.ID, id)
		if err == nil && !known {
			err = w.createFromRow(c, row)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func (w *writer) createFromRow(c *schema.Collection, row Change) error {
	said, err := digest(row.Values, false)
	if err != nil {
		return err
	}
	t, _, err := w.target(row)
	if err != nil {
		return err
	}
	outcome, err := w.applyRow(c, Row{}, t, row, said, Outcome{})
	if err != nil {
		return err
	}
	return outcome.Err
}
