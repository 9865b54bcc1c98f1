package identity

import (
	"bytes"
	"cmp"
	"crypto/ecdh"
	"crypto/ed25519"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// Directory is a node's trust store: the certificates it has accepted under one pinned root key and the authorities
// below it. Its answers depend on the set of certificates added, not on their order. It is safe for concurrent use.
type Directory struct {
	root ed25519.PublicKey

	mu       sync.RWMutex             // guards the maps
	byDevice map[crdt.Device][]record // newest first, which is the current one
	byPeer   map[[ed25519.PublicKeySize]byte]crdt.Device
	byNoise  map[[32]byte]crdt.Device
	groups   map[crdt.Scope]groupRecord

	authorities map[string][]authorityRecord // by key id; not the root

	cut     func(crdt.Device) bool // reports revoked devices; may be nil
	named   func(crdt.Device) bool // reports devices whose logs a checkpoint names; may be nil
	blocked func(crdt.Device) bool // reports devices that their office has blocked; may be nil
}

type record struct {
	claims Claims
	cert   []byte
}

// New returns an empty directory that trusts the root authority's public key.
func New(root ed25519.PublicKey) (*Directory, error) {
	if len(root) != ed25519.PublicKeySize {
		return nil, fmt.Errorf("authority key of %d bytes; want %d", len(root), ed25519.PublicKeySize)
	}
	return &Directory{
		root: bytes.Clone(root), byDevice: map[crdt.Device][]record{},
		byPeer: map[[ed25519.PublicKeySize]byte]crdt.Device{}, byNoise: map[[32]byte]crdt.Device{},
		groups: map[crdt.Scope]groupRecord{}, authorities: map[string][]authorityRecord{},
	}, nil
}

// Verify reads a certificate and checks it, without adding it. Its errors wrap
// ErrCertificate.
func (d *Directory) Verify(cert []byte) (Claims, error) {
	c, _, err := d.verify(cert)
	return c, err
}

// verify checks a device's certificate, and returns its claims and its signer's certificate, or nil for the root.
func (d *Directory) verify(cert []byte) (c Claims, above []byte, err error) {
	payload, key, err := deviceStatement.open(d.signer, cert)
	if err == nil {
		c, err = decodeClaims(payload)
	}
	if err == nil {
		above, err = d.vouches(key, func(by *Authority) error { return by.mayCertifyDevice(&c) })
	}
	if err == nil && d.mayAdd(key, d.holds(c.Device, cert)) != nil {
		// An office's replacement needs the old machines' certificates to verify what they wrote. Knowing a revoked
		// device gives it nothing, and one that a checkpoint names isn't new. But a revoked key must not replace a
		// known certificate.
		_, known := d.ByDevice(c.Device)
		err = d.mayAdd(key, !known && (d.IsCut(c.Device) || d.isNamed(c.Device)))
	}
	if err != nil {
		return Claims{}, nil, fmt.Errorf("%w: %w", ErrCertificate, err)
	}
	return c, above, nil
}

// Add verifies and stores a device's certificate. The current one is that with the highest epoch, then the one whose
// bytes sort last. Older ones are kept for what the device wrote in scopes it no longer has (see Writer). A peer key or
// Noise key can belong to only one device.
func (d *Directory) Add(cert []byte) (Claims, error) {
	c, err := d.Verify(cert)
	if err != nil {
		return Claims{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	peer := [ed25519.PublicKeySize]byte(c.PeerKey)
	if owner, ok := d.byPeer[peer]; ok && owner != c.Device {
		return Claims{}, fmt.Errorf("%w: its peer key is that of device %s", ErrCertificate, owner)
	}
	if owner, ok := d.byNoise[pointOf(c.NoiseKey)]; ok && owner != c.Device {
		return Claims{}, fmt.Errorf("%w: its Noise key is that of device %s", ErrCertificate, owner)
	}
	all := d.byDevice[c.Device]
	added := record{claims: c, cert: bytes.Clone(cert)}
	place, held := slices.BinarySearchFunc(all, added, newestFirst)
	if !held {
		d.byDevice[c.Device] = slices.Insert(all, place, added)
	}
	if held || place > 0 {
		return c, nil
	}
	if len(all) > 0 {
		old := all[0].claims
		delete(d.byPeer, [ed25519.PublicKeySize]byte(old.PeerKey))
		delete(d.byNoise, pointOf(old.NoiseKey))
	}
	d.byPeer[peer] = c.Device
	if c.NoiseKey != nil {
		d.byNoise[pointOf(c.NoiseKey)] = c.Device
	}
	return c, nil
}

// holds reports whether this certificate of a device was added.
func (d *Directory) holds(device crdt.Device, cert []byte) bool {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return slices.ContainsFunc(d.byDevice[device], func(r record) bool { return bytes.Equal(r.cert, cert) })
}

func newestFirst(a, b record) int {
	return cmp.Or(cmp.Compare(b.claims.Epoch, a.claims.Epoch), bytes.Compare(b.cert, a.cert))
}

// pointOf returns an X25519 public key as an array, for use as a map key. nil gives zeros, which are never a valid key.
func pointOf(k *ecdh.PublicKey) (p [32]byte) {
	if k != nil {
		copy(p[:], k.Bytes())
	}
	return p
}

// ByNoiseKey returns the claims of the device with this X25519 key on the thin link, unless it is revoked or blocked.
func (d *Directory) ByNoiseKey(key []byte) (Claims, bool) {
	if len(key) != 32 {
		return Claims{}, false
	}
	d.mu.RLock()
	device, ok := d.byNoise[[32]byte(key)]
	d.mu.RUnlock()
	return d.peer(device, ok)
}

// peer returns the claims of a device looked up by key, or false if it wasn't found (known), or is revoked or blocked.
func (d *Directory) peer(device crdt.Device, known bool) (Claims, bool) {
	if !known || d.IsCut(device) || d.IsBlocked(device) {
		return Claims{}, false
	}
	return d.ByDevice(device)
}

// ByDevice returns the claims of a device's current certificate. The caller must not modify their slices.
func (d *Directory) ByDevice(device crdt.Device) (Claims, bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	all := d.byDevice[device]
	if len(all) == 0 {
		return Claims{}, false
	}
	return all[0].claims, true
}

// Writer returns a device's newest certificate that covers a scope, or else its current one. What a device wrote stays
// valid after it is certified for other scopes; only a revocation ends its logs. The caller must not modify the
// results.
func (d *Directory) Writer(device crdt.Device, scope crdt.Scope) (c Claims, cert []byte, ok bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	all := d.byDevice[device]
	if len(all) == 0 {
		return Claims{}, nil, false
	}
	i := max(0, slices.IndexFunc(all, func(r record) bool { return r.claims.Covers(scope) }))
	return all[i].claims, all[i].cert, true
}

// ByPeerKey returns the claims of the device that connects with the key, unless it is revoked or blocked.
func (d *Directory) ByPeerKey(peer ed25519.PublicKey) (Claims, bool) {
	if len(peer) != ed25519.PublicKeySize {
		return Claims{}, false
	}
	d.mu.RLock()
	device, ok := d.byPeer[[ed25519.PublicKeySize]byte(peer)]
	d.mu.RUnlock()
	return d.peer(device, ok)
}

// Allows reports whether a peer key belongs to a certified device that is neither revoked nor blocked.
func (d *Directory) Allows(peer ed25519.PublicKey) bool {
	_, ok := d.ByPeerKey(peer)
	return ok
}

// Certificate returns a device's current certificate.
func (d *Directory) Certificate(device crdt.Device) ([]byte, bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	all := d.byDevice[device]
	if len(all) == 0 {
		return nil, false
	}
	return bytes.Clone(all[0].cert), true
}

// All returns the current claims of every device, sorted by device.
func (d *Directory) All() []Claims {
	d.mu.RLock()
	defer d.mu.RUnlock()
	all := make([]Claims, 0, len(d.byDevice))
	for _, r := range d.byDevice {
		all = append(all, r[0].claims)
	}
	slices.SortFunc(all, func(a, b Claims) int { return bytes.Compare(a.Device[:], b.Device[:]) })
	return all
}

// member returns the claims under which a device may, or once could, write in a scope. Its errors wrap ErrUnknown or
// ErrScope.
func (d *Directory) member(device crdt.Device, scope crdt.Scope) (Claims, error) {
	c, _, ok := d.Writer(device, scope)
	if !ok {
		return Claims{}, fmt.Errorf("device %s: %w", device, ErrUnknown)
	}
	if !c.Covers(scope) {
		return Claims{}, fmt.Errorf("device %s, scope %q: %w", device, scope, ErrScope)
	}
	return c, nil
}

// VerifySeal checks that the log's device signed a seal and is certified for the log's scope. Its errors wrap ErrSeal,
// and also ErrUnknown or ErrScope if that is the cause.
func (d *Directory) VerifySeal(log crdt.LogID, s wire.Seal) error {
	c, err := d.member(log.Device, log.Scope)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrSeal, err)
	}
	if !s.Verify(log, c.SealKey) {
		return fmt.Errorf("%w: log %s, seq %d: the signature is not the device's", ErrSeal, log, s.Seq)
	}
	return nil
}
