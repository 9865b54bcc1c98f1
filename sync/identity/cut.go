package identity

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
)

// ErrCut is wrapped by the errors for anything refused because a device or an authority's key was revoked.
var ErrCut = errors.New("it was revoked")

// ObeyCuts sets the function that reports which devices the checkpoints have revoked. Those are never accepted as
// peers. An authority's key is looked up by its [DeviceOf]. Once it is revoked, its certificates that are already
// stored stay valid but new ones are refused, so a thief of an office's key can't add a device.
func (d *Directory) ObeyCuts(cut func(crdt.Device) bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.cut = cut
}

// ObeyNames sets the function that reports whether checkpoints name a device's logs. The province knows such a device,
// so its first certificate is accepted even if the key that signed it has since been revoked.
func (d *Directory) ObeyNames(named func(crdt.Device) bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.named = named
}

func (d *Directory) isNamed(device crdt.Device) bool {
	d.mu.RLock()
	named := d.named
	d.mu.RUnlock()
	return named != nil && named(device)
}

// IsCut reports whether a device was revoked.
func (d *Directory) IsCut(device crdt.Device) bool {
	d.mu.RLock()
	cut := d.cut
	d.mu.RUnlock()
	return cut != nil && cut(device)
}

// mayAdd refuses a certificate signed by a revoked key, unless it is already held.
func (d *Directory) mayAdd(key []byte, held bool) error {
	if id := crdt.Device(keyID(key)); !held && d.IsCut(id) {
		return fmt.Errorf("the key %s that has signed it: %w", id, ErrCut)
	}
	return nil
}

// CheckFrom is like Check, for a certificate received from a peer. A thief of a revoked key could certify a known
// device again with other peer keys. So a new certificate by a revoked key isn't accepted from an unknown peer, nor
// from one certified by a revoked key, which may not have heard of the revocation. Nothing that an admission key has
// signed is accepted.
func (d *Directory) CheckFrom(peer crdt.Device, cert []byte) error {
	if d.isByAdmissionKey(cert) {
		return fmt.Errorf("%w: %w", ErrCertificate, errAdmittedByPeer)
	}
	if err := d.Check(cert); err != nil || !d.byCutKey(cert) {
		return err
	}
	c, err := d.Verify(cert)
	if own, known := d.Certificate(peer); err != nil || d.holds(c.Device, cert) || d.IsCut(c.Device) || known && !d.byCutKey(own) {
		return err
	}
	return fmt.Errorf("%w: the key that has signed it: %w", ErrCertificate, ErrCut)
}

// byCutKey reports whether a device's certificate was signed by a revoked key.
func (d *Directory) byCutKey(cert []byte) bool {
	_, key, err := deviceStatement.open(d.signer, cert)
	return err == nil && d.mayAdd(key, false) != nil
}
