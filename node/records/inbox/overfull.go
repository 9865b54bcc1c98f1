package inbox

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// eachOverfull visits the overfull records after a cursor. The notes also lead to large records that ask nothing.
func (in *Inbox) eachOverfull(tx *store.Tx, after string, f visit) error {
	return ledger.EachOverfull(tx, after, func(name ledger.RecordName, cursor string) error {
		v, err := in.Show(tx, name.Collection, name.ID)
		if node.CodeOf(err) == node.NotFound { // It was deleted.
			return nil
		}
		if err != nil || !v.Overfull || v.Edited { // Whether it exists is asked first.
			return err
		}
		return f(Item{
			ID: itemID(Overfull, name.Collection, name.ID.String()), Collection: name.Collection, Record: name.ID,
			View: v, Officer: v.UpdatedBy, AtMS: v.UpdatedMS,
		}, cursor)
	})
}
