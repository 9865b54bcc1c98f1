package identity

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// ScopeAdmission marks the certificate of a province's admission key, with which its servers admit invited offices
// while the province's own key is locked. Such a key certifies the keys of offices, and nothing else. What it has
// signed is never accepted from a peer, and so is never sent to one.
const ScopeAdmission crdt.Scope = "admission"

var (
	errAdmitsOnly     = errors.New("an admission key certifies only the keys of offices")
	errAdmittedByPeer = errors.New("what an admission key has signed isn't accepted from a peer")
)

func (a *Authority) isAdmission() bool { return slices.Contains(a.Scopes, ScopeAdmission) }

// isAdmissionCertificate reports whether a stored certificate is that of an admission key. cert may be nil.
func (d *Directory) isAdmissionCertificate(cert []byte) bool {
	if cert == nil {
		return false
	}
	a, _, err := d.verifyAuthority(cert)
	return err == nil && a.isAdmission()
}

// isByAdmissionKey reports whether cert is an office's certificate that an admission key has signed.
func (d *Directory) isByAdmissionKey(cert []byte) bool {
	if !IsAuthority(cert) {
		return false
	}
	_, above, err := d.verifyAuthority(cert)
	return err == nil && d.isAdmissionCertificate(above)
}
