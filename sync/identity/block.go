package identity

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

var blockStatement = statement{name: "block", typ: "application/vnd.vungxa.block+cbor", aad: "vungxa block 1"}

// Block is an office's statement that one of its machines is lost. The office's key signs it, so no other machine of
// the office can make one. Unlike a revocation, it doesn't end the machine's logs.
type Block struct {
	Scope  crdt.Scope
	Device crdt.Device
	// Entries is how many of the machine's entries the office held at the time. A province waits for that many before
	// it revokes the machine, so that the revocation hides no earlier work.
	Entries uint64
	AtMS    int64 // by the clock of the machine that signed
}

type blockPayload struct {
	_       struct{} `cbor:",toarray"`
	Scope   string
	Device  crdt.Device
	Entries uint64
	AtMS    int64
}

// IssueBlock signs a block with an office's key.
func IssueBlock(key ed25519.PrivateKey, b Block) ([]byte, error) {
	p := blockPayload{Scope: string(b.Scope), Device: b.Device, Entries: b.Entries, AtMS: b.AtMS}
	payload, err := wire.Marshal(p)
	if err != nil {
		return nil, err
	}
	return blockStatement.sign(key, payload)
}

// VerifyBlock reads a block. The key that signed it must be trusted for its scope and not be revoked. If the device is
// known, that key must also have certified it, and it must belong to no other scope.
func (d *Directory) VerifyBlock(signed []byte) (Block, error) {
	payload, key, err := blockStatement.open(d.signer, signed)
	var p blockPayload
	if err == nil {
		err = wire.Unmarshal(payload, MaxCertificate, &p)
	}
	b := Block{Scope: crdt.Scope(p.Scope), Device: p.Device, Entries: p.Entries, AtMS: p.AtMS}
	if err == nil {
		_, err = d.vouches(key, func(by *Authority) error { return by.mayCertify([]crdt.Scope{b.Scope}) })
	}
	if err == nil {
		err = errors.Join(d.mayAdd(key, false), d.mayBlock(key, b))
	}
	if err != nil {
		return Block{}, fmt.Errorf("block: %w", err)
	}
	return b, nil
}

func (d *Directory) mayBlock(key ed25519.PublicKey, b Block) error {
	d.mu.RLock()
	held := append([]record(nil), d.byDevice[b.Device]...)
	d.mu.RUnlock()
	certified := len(held) == 0
	for _, r := range held {
		if r.claims.Role == RoleHub || !r.claims.Covers(b.Scope) {
			return fmt.Errorf("device %s is not a machine of this office alone", b.Device)
		}
		_, certifier, err := deviceStatement.open(d.signer, r.cert)
		certified = certified || err == nil && certifier.Equal(key)
	}
	if !certified {
		return fmt.Errorf("device %s was certified by another key", b.Device)
	}
	return nil
}

// ObeyBlocks sets the function that reports blocked devices. Like revoked ones, they are never accepted as peers.
func (d *Directory) ObeyBlocks(blocked func(crdt.Device) bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.blocked = blocked
}

// IsBlocked reports whether a device's office has blocked it.
func (d *Directory) IsBlocked(device crdt.Device) bool {
	d.mu.RLock()
	blocked := d.blocked
	d.mu.RUnlock()
	return blocked != nil && blocked(device)
}

// RevokedByNoiseKey returns the claims of the device that has this Noise key (the thin link's), if it is revoked.
func (d *Directory) RevokedByNoiseKey(key []byte) (Claims, bool) {
	if len(key) != 32 {
		return Claims{}, false
	}
	d.mu.RLock()
	device, known := d.byNoise[[32]byte(key)]
	d.mu.RUnlock()
	if !known || !d.IsCut(device) {
		return Claims{}, false
	}
	return d.ByDevice(device)
}

// RevokedPeer returns the claims of the device that connects with a key, if that device is revoked.
func (d *Directory) RevokedPeer(peer ed25519.PublicKey) (Claims, bool) {
	if len(peer) != ed25519.PublicKeySize {
		return Claims{}, false
	}
	d.mu.RLock()
	device, known := d.byPeer[[ed25519.PublicKeySize]byte(peer)]
	d.mu.RUnlock()
	if !known || !d.IsCut(device) {
		return Claims{}, false
	}
	return d.ByDevice(device)
}
