package engine

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// localPeer is the kind of the local items that hold sync state about a peer and partial transfers from it. They are
// encrypted like all values, but are untrusted and may be lost.
const localPeer = "peer"

func peerNote(peer crdt.Device, name string, piece int) string {
	return fmt.Sprintf("%v/%s/%d", peer, name, piece)
}

// notePiece is the size of the pieces in which a peer's sync state is stored: less than the store's largest value.
const notePiece = 384 << 10

// Note returns the sync state stored for a peer under a name, or nil.
func (e *Engine) Note(peer crdt.Device, name string) (note []byte, err error) {
	for i := 0; i == 0 || len(note) == i*notePiece; i++ {
		b, err := e.Local(localPeer, peerNote(peer, name, i))
		if err != nil {
			return nil, fmt.Errorf("what is remembered of the peer %v: %w", peer, err)
		}
		if len(b) == 0 {
			break
		}
		note = append(note, b...)
	}
	return note, nil
}

// PutNote replaces the sync state stored for a peer under a name; an empty value clears it. A crash may leave a mix of
// the old and new value, which the reader must detect.
func (e *Engine) PutNote(peer crdt.Device, name string, value []byte) error {
	for i := 0; ; i++ {
		n := min(len(value), notePiece)
		if err := e.putPiece(peerNote(peer, name, i), value[:n]); err != nil {
			return fmt.Errorf("remember the peer %v: %w", peer, err)
		}
		if value = value[n:]; n < notePiece {
			return e.clearPieces(peer, name, i+1)
		}
	}
}

// clearPieces empties what is left of a longer note from piece i on, the last first. It may be part of a long segment,
// with values that no erasure would reach.
func (e *Engine) clearPieces(peer crdt.Device, name string, i int) error {
	left, err := e.Local(localPeer, peerNote(peer, name, i))
	if err != nil || len(left) == 0 {
		return err
	}
	if err := e.clearPieces(peer, name, i+1); err != nil {
		return err
	}
	return e.putPiece(peerNote(peer, name, i), nil)
}

// putPiece stores one piece of a peer's sync state. It skips the write if the piece is empty and already was.
func (e *Engine) putPiece(name string, b []byte) error {
	e.write.Lock()
	defer e.write.Unlock()
	delete(e.deferredNotes, name)
	if len(b) == 0 {
		have, err := e.Local(localPeer, name)
		if err != nil || len(have) == 0 {
			return err
		}
	}
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := e.arrival.WriteHeard(tx); err != nil { // The note counts deferred receipts as stored.
			return err
		}
		return tx.PutLocal(localPeer, name, b)
	})
}

// Limits on the number and size of deferred sync notes: a fifth of a transaction in all. An office's is about 1 KB.
const maxDeferredNotes, maxDeferredNote = 32, 4 << 10

// DeferNote queues a peer's sync state to be written with the next transaction, and reports whether it did. Only a hub
// defers: its next save is never far off, and the note after each save would otherwise double the disk syncs.
func (e *Engine) DeferNote(peer crdt.Device, name string, value []byte) bool {
	if e.cfg.Role != identity.RoleHub || len(value) == 0 || len(value) > maxDeferredNote {
		return false
	}
	e.write.Lock()
	defer e.write.Unlock()
	if len(e.deferredNotes) >= maxDeferredNotes {
		return false
	}
	e.deferredNotes[peerNote(peer, name, 0)] = value
	return true
}

// writeDeferredNotes adds the notes that wait to a transaction that has ample room for them. If it fails they are lost,
// as any note may be.
func (b *batch) writeDeferredNotes() error {
	if b.tx.Full() > 0.5 {
		return nil
	}
	defer clear(b.engine.deferredNotes)
	for name, value := range b.engine.deferredNotes {
		if err := b.tx.PutLocal(localPeer, name, value); err != nil {
			return err
		}
	}
	return nil
}

// Local returns an item that is stored only on this device, outside the logs, or nil if there is none.
func (e *Engine) Local(kind, name string) (value []byte, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) (err error) {
		value, err = tx.Local(kind, name)
		return err
	})
	return value, err
}

// StoreLocal durably stores an item that stays on this device and is not replicated.
func (e *Engine) StoreLocal(kind, name string, value []byte) error {
	e.write.Lock()
	defer e.write.Unlock()
	return e.cfg.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(kind, name, value) })
}

// StoreCertificate keeps a verified device certificate.
func (e *Engine) StoreCertificate(cert []byte) error {
	name := sha256.Sum256(cert)
	return e.StoreLocal("certificate", hex.EncodeToString(name[:]), cert)
}
