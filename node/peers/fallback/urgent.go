package fallback

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// urgentSaves is how far the office's disaster reports have travelled. An office writes nothing else in urgent logs.
type urgentSaves struct {
	held      uint64 // how many this machine has
	unsent    bool   // the province hasn't confirmed them all
	notAtMain bool   // no main machine has confirmed all of this machine's own
}

// readUrgent reads the receipts only if something is new since before, or was still on its way then.
func (c *Caller) readUrgent(before urgentSaves) (now urgentSaves, err error) {
	self := c.cfg.Self
	scope, heads := self.Config.Scopes[0], map[crdt.LogID]uint64{}
	err = c.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			if l.ID.Class == crdt.ClassUrgent && l.ID.Scope == scope && !c.is(l.ID.Device, identity.RoleHub) {
				heads[l.ID] = l.Head.Seq
				now.held += l.Head.Seq
			}
			return nil
		})
	})
	if err != nil || now == before {
		return now, err
	}
	receipts, err := c.cfg.Engine.Receipts(scope)
	if err != nil {
		return before, err
	}
	confirmed := func(role identity.Role, log crdt.LogID) (seq uint64) {
		for _, receipt := range receipts {
			for _, head := range receipt.Heads {
				if head.Log == log && c.is(receipt.Signer, role) {
					seq = max(seq, head.Head.Seq)
				}
			}
		}
		return seq
	}
	for log, seq := range heads {
		now.unsent = now.unsent || confirmed(identity.RoleHub, log) < seq
		now.notAtMain = now.notAtMain || log.Device == self.Claims.Device && confirmed(identity.RoleBox, log) < seq
	}
	return now, nil
}
