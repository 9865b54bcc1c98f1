package identity

import (
	"fmt"
	"slices"
)

// CheckTakeover refuses a new certificate by which an office's key would take over a server or another office's
// machine. Certifying a device needs only its public key, and the certificate with the highest epoch is current.
// It judges nothing else: any other certificate, valid or not, is left to [Directory.Learn].
func (d *Directory) CheckTakeover(cert []byte) error {
	claims, above, err := d.verify(cert)
	if err != nil || above == nil || d.holds(claims.Device, cert) {
		return nil
	}
	signer, _, err := d.verifyAuthority(above)
	current, known := d.ByDevice(claims.Device)
	if err != nil || !known || signer.Role != AuthorityOffice {
		return nil
	}
	if current.Role == RoleHub || !slices.ContainsFunc(claims.Scopes, current.Covers) {
		return fmt.Errorf("%w: device %s doesn't belong to the office that has signed it", ErrCertificate, claims.Device)
	}
	return nil
}
