package heartbeat

import (
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/fleet"
)

// This file implements replica.Statements. The statement of a machine that can't store is its newest heartbeat, so it
// is kept, relayed and superseded like any other. sync/PROTOCOL.md specifies the bytes.

const (
	nonceBytes     = 16
	challengeBytes = nonceBytes + 4
)

var errStatement = errors.New("the peer's statement isn't its own heartbeat, signed for this connection")

func signedStatement(by, to crdt.Device, challenge, run []byte) []byte {
	return slices.Concat([]byte("vungxa statement 1\x00"), by[:], to[:], challenge, run)
}

// sealKey returns the key of a machine that is known and not revoked, and otherwise nil.
func (k *Keeper) sealKey(d crdt.Device) ed25519.PublicKey {
	c, known := k.cfg.Claims(d)
	if !known || k.cfg.Revoked != nil && k.cfg.Revoked(c) {
		return nil
	}
	return c.SealKey
}

// Challenge returns the request for the statement of a peer that can't store, or nil if it is a server or revoked.
func (k *Keeper) Challenge(peer crdt.Device, nonce [nonceBytes]byte) []byte {
	if k.sealKey(peer) == nil || k.isMember(peer) {
		return nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	return binary.BigEndian.AppendUint32(nonce[:], uint32(k.shared(peer).Held.To()))
}

// State answers a challenge with this machine's newest heartbeat. It writes nothing, and tells a revoked peer nothing.
func (k *Keeper) State(peer crdt.Device, challenge []byte) ([]byte, error) {
	if k.sealKey(peer) == nil || len(challenge) != challengeBytes {
		return nil, nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.refusedAt = k.cfg.Now()
	if k.self.Last.AtMin == 0 {
		return nil, nil // It hasn't been measured yet.
	}
	// A restart forgets the heartbeats that couldn't be stored, so the peer may have others with their numbers.
	held := uint64(binary.BigEndian.Uint32(challenge[nonceBytes:]))
	if held > k.self.Number || held == k.self.Number && held != k.stated {
		k.self.Number = held + 1
	}
	k.stated = k.self.Number
	run, err := k.newest()
	if err != nil {
		return nil, err
	}
	return append(k.cfg.Sign(signedStatement(k.cfg.Own, peer, challenge, run)), run...), nil
}

// TakeStatement verifies a peer's answer to a challenge, and records the heartbeat and the contact.
func (k *Keeper) TakeStatement(peer crdt.Device, challenge, statement []byte) error {
	key := k.sealKey(peer)
	if key == nil || len(statement) <= ed25519.SignatureSize {
		return errStatement
	}
	signature, word := statement[:ed25519.SignatureSize], statement[ed25519.SignatureSize:]
	if !ed25519.Verify(key, signedStatement(peer, k.cfg.Own, challenge, word), signature) {
		return errStatement
	}
	said, err := fleet.Read(word, peer, k.cfg.Own)
	if run, isRun := said.(*fleet.Run); err != nil || !isRun || run.Device != peer {
		return errors.Join(errStatement, err)
	}
	k.Touch(peer)
	if !k.hub && k.cfg.Relay != nil {
		defer k.cfg.Relay()
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	_, _, err = k.read(peer, word, true)
	return err
}

// refusalLasts is how long a refused session counts as a trouble, if no other one follows it.
const refusalLasts = 5 * time.Minute

// noteInSync ends the trouble of a refused session. The caller holds mu.
func (k *Keeper) noteInSync() {
	if k.refusedAt.IsZero() {
		return
	}
	if k.refusedAt = (time.Time{}); k.cfg.Remeasure != nil {
		k.cfg.Remeasure()
	}
}

// CannotStore reports whether this machine has to refuse sessions, or its store still fails the keeper's writes.
func (k *Keeper) CannotStore() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.unstored && (k.store() != nil || k.unstored) || k.cfg.Now().Sub(k.refusedAt).Abs() < refusalLasts
}
