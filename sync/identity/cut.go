package identity

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
)

// ErrCut is wrapped by what is refused since a device, or the key of an authority, was cut off.
var ErrCut = errors.New("it was cut off")

// ObeyCuts has the directory ask who was cut off, by the checkpoints that are held. Such a
// device is nobody's peer any more, on whatever line. A key that certifies is asked for by the
// name that a device with it as its seal key would have (DeviceOf): nothing further that it
// signs is believed, and what is held stays. So who has stolen an office's key gets in under
// no new name.
func (d *Directory) ObeyCuts(cut func(crdt.Device) bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.cut = cut
}

// ObeyNames has the directory ask whose logs the checkpoints name. The province knows such a device,
// so its first certificate is believed although the key that has signed it was cut off since.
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

// IsCut says whether a device was cut off.
func (d *Directory) IsCut(device crdt.Device) bool {
	d.mu.RLock()
	cut := d.cut
	d.mu.RUnlock()
	return cut != nil && cut(device)
}

// mayAdd says whether a certificate by a key is believed: the key was not cut off, or the
// certificate came before.
func (d *Directory) mayAdd(key []byte, held bool) error {
	if id := crdt.Device(keyID(key)); !held && d.IsCut(id) {
		return fmt.Errorf("the key %s that has signed it: %w", id, ErrCut)
	}
	return nil
}

// CheckFrom is Check for a certificate that a peer has handed over. Whoever has stolen a key could
// certify a named device again, with peer keys of his own. So such a certificate isn't taken from a
// stranger, nor from a machine of that key's, which may not have heard of the cut.
func (d *Directory) CheckFrom(peer crdt.Device, cert []byte) error {
	if err := d.Check(cert); err != nil || !d.byCutKey(cert) {
		return err
	}
	c, err := d.Verify(cert)
	if own, known := d.Certificate(peer); err != nil || d.holds(c.Device, cert) || d.IsCut(c.Device) || known && !d.byCutKey(own) {
		return err
	}
	return fmt.Errorf("%w: the key that has signed it: %w", ErrCertificate, ErrCut)
}

// byCutKey says whether a device's certificate was signed by a key that is cut off.
func (d *Directory) byCutKey(cert []byte) bool {
	_, key, err := deviceStatement.open(d.signer, cert)
	return err == nil && d.mayAdd(key, false) != nil
}
