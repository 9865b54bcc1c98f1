package ledger

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A seal is made at the latest when SealEntries or sealBytes are unsealed, so that the entries between two seals fit an
// ordinary segment until some are erased. A segment takes in further seals up to sendBytes.
const (
	SealEntries = 256
	sealBytes   = 128 << 10
	sendBytes   = 192 << 10
)

// Heads returns the sealed heads of a scope's logs. It first seals this device's unsealed entries, including those of
// earlier incarnations.
func (led *Ledger) Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	heads, unsealed, err := led.sealedHeads(scope)
	for _, l := range unsealed {
		if err == nil {
			heads[l.ID], err = led.seal(l.ID)
		}
	}
	return heads, err
}

// HeldHeads returns what Heads would, but seals nothing. It works on a disk that refuses writes, and isn't for peers.
func (led *Ledger) HeldHeads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	heads, unsealed, err := led.sealedHeads(scope)
	for _, l := range unsealed {
		heads[l.ID] = l.Head
	}
	return heads, err
}

// sealedHeads also returns this device's logs that have unsealed entries.
func (led *Ledger) sealedHeads(scope crdt.Scope) (heads map[crdt.LogID]crdt.Head, unsealed []store.Log, err error) {
	heads = map[crdt.LogID]crdt.Head{}
	err = led.Store.View(func(tx *store.Tx) error {
		gaps, err := tx.Gaps()
		if err != nil {
			return err
		}
		return tx.LogsOf(scope, func(l store.Log) error {
			head, gap := l.Sealed, gaps[l.ID]
			if gap > 0 {
				if head, err = tx.SealedBelow(l, gap); err != nil {
					return err
				}
			}
			if head.Seq > 0 {
				heads[l.ID] = head
			}
			if gap == 0 && l.Sealed != l.Head && l.ID.Device == led.Device {
				unsealed = append(unsealed, l)
			}
			return nil
		})
	})
	return heads, unsealed, err
}

func (led *Ledger) seal(id crdt.LogID) (crdt.Head, error) {
	led.Write.Lock()
	defer led.Write.Unlock()
	var head crdt.Head
	err := led.Store.Update(func(tx *store.Tx) error {
		l, err := tx.Log(id)
		if err != nil {
			return err
		}
		head = l.Head
		return led.sealAt(tx, &l)
	})
	return head, err
}

func (led *Ledger) sealAt(tx *store.Tx, l *store.Log) error {
	seal, err := wire.Sign(l.ID, l.Head, led.Sign)
	if err != nil {
		return fmt.Errorf("seal a log: %w", err)
	}
	return tx.Seal(l, seal)
}

// SealIfLong seals a log of this device once a segment's worth of it is unsealed.
func (led *Ledger) SealIfLong(tx *store.Tx, l *store.Log) error {
	if l.Head.Seq-l.Sealed.Seq < SealEntries && l.Unsealed < sealBytes {
		return nil
	}
	return led.sealAt(tx, l)
}

// MendSeals signs this device's damaged seals again, and removes other devices' damaged seals that a newer one makes
// redundant.
func (led *Ledger) MendSeals() error {
	var seals []crdt.Pos
	err := led.Store.View(func(tx *store.Tx) (err error) {
		seals, err = tx.DamagedSeals()
		return err
	})
	for _, at := range seals {
		if err == nil {
			err = led.Store.Update(func(tx *store.Tx) error { return led.mendSeal(tx, at) })
		}
	}
	return err
}

func (led *Ledger) mendSeal(tx *store.Tx, at crdt.Pos) error {
	l, err := tx.Log(at.Log)
	if err != nil {
		return err
	}
	head, known := l.Sealed, true
	if at.Seq < l.Sealed.Seq {
		head.Seq = at.Seq
		if head.Hash, known, err = sealedHash(tx, l, at.Seq); err != nil {
			return err
		}
	}
	switch {
	case known && at.Log.Device == led.Device:
		seal, err := wire.Sign(at.Log, head, led.Sign)
		if err != nil {
			return fmt.Errorf("seal a log: %w", err)
		}
		return tx.Seal(&l, seal)
	case at.Seq < l.Sealed.Seq:
		return tx.DropSeal(l, at.Seq)
	}
	return nil // a peer has it
}

// SealBelow seals a log of this device just below a hole, so that what lies before it
// can be sent.
func (led *Ledger) SealBelow(log crdt.LogID, hole uint64) error {
	return led.Store.Update(func(tx *store.Tx) error {
		l, err := tx.Log(log)
		if err != nil {
			return err
		}
		below, err := tx.SealedBelow(l, hole)
		if err != nil || below.Seq+1 >= hole {
			return err
		}
		hash, known, err := sealedHash(tx, l, hole-1)
		if err != nil || !known {
			return err
		}
		seal, err := wire.Sign(log, crdt.Head{Seq: hole - 1, Hash: hash}, led.Sign)
		if err != nil {
			return fmt.Errorf("seal a log: %w", err)
		}
		return tx.Seal(&l, seal)
	})
}
