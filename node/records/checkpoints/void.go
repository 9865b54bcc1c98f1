package checkpoints

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// VoidChain proves that the province once signed a checkpoint that is now void. It returns the shortest signed chain
// that begins with that checkpoint, or nil if this node holds none.
func (d *Book) VoidChain(scope crdt.Scope, first crdt.Hash) (chain *identity.Chain, err error) {
	all, hashes := d.Authority(scope).Void()
	err = d.Store.View(func(tx *store.Tx) error {
		var bodies [][]byte
		for i := slices.Index(hashes, first); i >= 0; {
			s, err := signed(tx, all[i])
			if err != nil {
				return err
			}
			bodies = append(bodies, s.Bytes)
			if len(s.Signatures) > 0 {
				chain = &identity.Chain{Epoch: s.Epoch, Checkpoints: bodies, Signatures: s.Signatures}
				return nil
			}
			previous := hashes[i]
			i = slices.IndexFunc(all, func(c *crdt.Checkpoint) bool { return c.Prev == previous })
		}
		return nil
	})
	return chain, err
}
