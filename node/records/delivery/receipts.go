package delivery

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

type receiptName struct {
	signer crdt.Device
	scope  crdt.Scope
}

func receiptItem(signer crdt.Device, scope crdt.Scope) string {
	return signer.String() + " " + string(scope)
}

// StoreReceipt durably stores a verified receipt before any delivery status reflects it. It ignores one that covers
// less than the signer's stored receipt.
//
// On a hub, the receipts of hubs are written with the next transaction instead. No status depends on them there, and
// what they promise is already durable. If a crash loses one, it is signed or sent again.
func (t *Tracker) StoreReceipt(r *identity.Receipt) error {
	b, err := r.Encode()
	if err != nil {
		return err
	}
	if t.deferReceipt(r) {
		t.TellIn(r.Scope)
		return nil
	}
	t.Write.Lock()
	defer t.Write.Unlock()
	t.state.Lock()
	held := t.receipts[receiptName{r.Signer, r.Scope}]
	t.state.Unlock()
	if !reconcile.Newer(r, held) {
		return nil
	}
	err = t.Store.Update(func(tx *store.Tx) error {
		if err := t.WriteHeard(tx); err != nil { // first, since it may write an older receipt of the same signer
			return err
		}
		return tx.PutLocal("receipt", receiptItem(r.Signer, r.Scope), b)
	})
	if err != nil {
		return fmt.Errorf("keep a receipt: %w", err)
	}
	t.state.Lock()
	if reconcile.Newer(r, t.receipts[receiptName{r.Signer, r.Scope}]) {
		t.keepReceipt(r)
	}
	t.state.Unlock()
	t.TellIn(r.Scope)
	return nil
}

// maxDeferred bounds the receipts that wait, so that they always fit into somebody else's transaction.
const maxDeferred = 64

// deferReceipt keeps a new receipt in memory and returns true, if it may wait for the next transaction.
func (t *Tracker) deferReceipt(r *identity.Receipt) bool {
	if role, _ := t.RoleOf(r.Signer); t.Role != identity.RoleHub || role != identity.RoleHub {
		return false
	}
	t.state.Lock()
	defer t.state.Unlock()
	name := receiptName{r.Signer, r.Scope}
	if len(t.deferred) >= maxDeferred || !reconcile.Newer(r, t.receipts[name]) {
		return false
	}
	t.keepReceipt(r)
	t.deferred[name] = true
	return true
}

// writeDeferred writes the receipts that wait. The caller holds t.state.
func (t *Tracker) writeDeferred(tx *store.Tx) error {
	for name := range t.deferred {
		b, err := t.receipts[name].Encode()
		if err != nil {
			return err
		}
		if err := tx.PutLocal("receipt", receiptItem(name.signer, name.scope), b); err != nil {
			return err
		}
	}
	clear(t.deferred)
	return nil
}

func (t *Tracker) keepReceipt(r *identity.Receipt) {
	t.receipts[receiptName{r.Signer, r.Scope}] = r
	if t.signers[r.Scope] == nil {
		t.signers[r.Scope] = map[crdt.Device]bool{}
	}
	t.signers[r.Scope][r.Signer] = true
	role, known := t.RoleOf(r.Signer)
	if !known {
		return
	}
	if role == identity.RoleHub {
		t.hubReceipts++
	}
	if t.covered[role] == nil {
		t.covered[role] = map[crdt.LogID]uint64{}
	}
	for _, h := range r.Heads {
		t.covered[role][h.Log] = max(t.covered[role][h.Log], h.Head.Seq)
	}
}

// HubReceipts counts the receipts of hubs that the Tracker has taken.
func (t *Tracker) HubReceipts() uint64 {
	t.state.Lock()
	defer t.state.Unlock()
	return t.hubReceipts
}

// Receipts returns each signer's newest receipt for a scope.
func (t *Tracker) Receipts(scope crdt.Scope) ([]*identity.Receipt, error) {
	t.state.Lock()
	defer t.state.Unlock()
	var out []*identity.Receipt
	for signer := range t.signers[scope] {
		if r := t.receipts[receiptName{signer, scope}]; r != nil {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(a, b *identity.Receipt) int { return slices.Compare(a.Signer[:], b.Signer[:]) })
	return out, nil
}

// MayHaveArrived is false at a province that has no receipt from any machine of a scope's office. Nothing that the
// province has written there counts as arrived then.
func (t *Tracker) MayHaveArrived(scope crdt.Scope) bool {
	t.state.Lock()
	defer t.state.Unlock()
	for signer := range t.signers[scope] {
		if role, known := t.RoleOf(signer); known && role != identity.RoleHub {
			return true
		}
	}
	return t.Role != identity.RoleHub
}

// ForgetReceipts drops the receipts that cover a log beyond past, after those entries were removed. Their signers sign
// again.
func (t *Tracker) ForgetReceipts(log crdt.LogID, past uint64) error {
	return t.Store.Update(func(tx *store.Tx) error {
		t.state.Lock()
		defer t.state.Unlock()
		for name, r := range t.receipts {
			if h, _ := r.Head(log); h.Seq <= past {
				continue
			}
			if err := tx.DeleteLocal("receipt", receiptItem(r.Signer, r.Scope)); err != nil {
				return err
			}
			delete(t.receipts, name)
			delete(t.deferred, name)
		}
		for _, upTo := range t.covered {
			upTo[log] = min(upTo[log], past)
		}
		return nil
	})
}

// KeepDropped records that the province has a log's compacted entries: they lie below the floor, which only a hub
// moves.
func (t *Tracker) KeepDropped(l store.Log) error {
	if l.Dropped.Seq == 0 {
		return nil
	}
	t.state.Lock()
	defer t.state.Unlock()
	if t.covered[identity.RoleHub] == nil {
		t.covered[identity.RoleHub] = map[crdt.LogID]uint64{}
	}
	t.covered[identity.RoleHub][l.ID] = max(t.covered[identity.RoleHub][l.ID], l.Dropped.Seq)
	return nil
}
