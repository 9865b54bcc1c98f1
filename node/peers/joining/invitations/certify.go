package invitations

import (
	"crypto/ed25519"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/sync/identity"
)

// signer is a key that certifies offices. admission is its certificate, or nil if it is the province's own key.
type signer struct {
	key       ed25519.PrivateKey
	admission []byte
}

// waits reports whether an office has come with the invitation, and has yet to be certified.
func (i *Invitation) waits() bool { return i.Used != nil && !i.Cancelled && i.Used.JoinedMS == 0 }

func (d *Desk) admissionKey() (s signer, err error) {
	if d.AdmissionKey != nil {
		s.key, s.admission, err = d.AdmissionKey()
	}
	return s, err
}

func (d *Desk) holds(commune string, byPerson bool) (bool, error) {
	if d.Holds == nil {
		return false, nil
	}
	return d.Holds(commune, byPerson)
}

// signerFor returns the key that may admit a commune's office without a person. Its key is nil if there is none.
func (d *Desk) signerFor(commune string) (signer, error) {
	if held, err := d.holds(commune, false); err != nil || held {
		return signer{}, err
	}
	s, err := d.admissionKey()
	if err != nil || s.key == nil {
		return signer{key: d.opened()}, err
	}
	all, err := d.invitations()
	if err != nil || d.standing(places.Commune{Code: commune}, all).JoinedMS != 0 {
		return signer{}, err
	}
	return s, nil
}

// certify admits the office that waits on an invitation.
func (d *Desk) certify(i *Invitation, by signer) error {
	if d.Admitting != nil {
		if err := d.Admitting(d.presentName(i.Commune), i.Used.Machine, by.admission != nil); err != nil {
			return err
		}
	}
	if err := d.sign(i, by); err != nil {
		return err
	}
	for _, cert := range i.Used.Certificates {
		if err := d.Believe(cert); err != nil {
			return err
		}
	}
	i.Used.JoinedMS = d.Now().UnixMilli()
	return d.put(i)
}

// sign gives the key of an invitation's office a new certificate, and trusts it. The issuer is the province whichever
// key signs, because offices check that name.
func (d *Desk) sign(i *Invitation, by signer) error {
	office := identity.Authority{
		Issuer: d.Province.Name, Name: nameOf(i.Commune), Key: i.Used.Key, Role: identity.AuthorityOffice,
		Scopes: []crdt.Scope{crdt.Scope("c/" + i.Commune)},
	}
	if _, err := io.ReadFull(d.Rand, office.ID[:]); err != nil {
		return fmt.Errorf("name a certificate: %w", err)
	}
	cert, err := identity.IssueAuthority(by.key, office)
	if err == nil && by.admission != nil {
		err = d.Believe(by.admission)
	}
	if err != nil {
		return err
	}
	i.Used.Certificate, i.Used.Admission = cert, by.admission
	return d.Believe(cert)
}

// Open certifies the waiting offices that Holds lets pass, with the province's key and after [Desk.SignAgain]. Without
// an admission key, the province's key then stays unlocked for an hour.
func (d *Desk) Open(key ed25519.PrivateKey) (certified int, err error) {
	if err := d.SignAgain(key); err != nil {
		return 0, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	admission, err := d.admissionKey()
	if err != nil {
		return 0, err
	}
	if admission.key == nil {
		d.key, d.until = key, d.Clock.Or(d.Now).Steady().Add(keyOpen)
	}
	all, err := d.invitations()
	for _, i := range all {
		if err != nil || !i.waits() {
			continue
		}
		var held bool
		if held, err = d.holds(i.Commune, true); err == nil && !held {
			err = d.certify(i, signer{key: key})
			certified++
		}
	}
	return certified, err
}

// SignAgain signs with the province's key the offices that an admission key has admitted. A machine that replaces an
// office's main one accepts the former office key only then. It admits nobody, and leaves the province's key locked.
func (d *Desk) SignAgain(key ed25519.PrivateKey) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.key = nil
	all, err := d.invitations()
	for _, i := range all {
		if err == nil && i.Used != nil && i.Used.Admission != nil {
			if err = d.sign(i, signer{key: key}); err == nil {
				err = d.put(i)
			}
		}
	}
	return err
}
