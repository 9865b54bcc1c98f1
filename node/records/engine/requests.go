package engine

import (
	"encoding/hex"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine/idempotency"
	"github.com/vungxa/vungxa/node/storage/store"
)

// localRequest is the kind of the items that map an idempotency key to the id of the record that it created,
// followed by the digest of the request's content.
const localRequest = "request"

// Request identifies a request that may be repeated.
type Request = idempotency.Request

// CreatedBy returns the record that a save with the request's key created on this device, or nil if there was no
// such save. It also reports whether that save had the same content.
func (e *Engine) CreatedBy(r Request) (id *crdt.RecordID, same bool, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		b, err := tx.Local(localRequest, hex.EncodeToString(r.Key[:]))
		if n := len(crdt.RecordID{}); len(b) > n {
			id, same = new(crdt.RecordID(b[:n])), slices.Equal(b[n:], r.Content[:])
		}
		return err
	})
	return id, same, err
}

// refuseRepeat fails if the request's key is used up. The caller holds e.write.
func (e *Engine) refuseRepeat(r *Request) error {
	if r == nil {
		return nil
	}
	id, _, err := e.CreatedBy(*r)
	if id != nil {
		return idempotency.ErrKeyUsed
	}
	return err
}

// createdBy is an idempotency key with the record that it created.
type createdBy struct {
	request Request
	record  crdt.RecordID
}

func (c *createdBy) put(tx *store.Tx) error {
	name := hex.EncodeToString(c.request.Key[:])
	return tx.PutLocal(localRequest, name, slices.Concat(c.record[:], c.request.Content[:]))
}
