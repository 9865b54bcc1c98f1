package identity

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"github.com/veraison/go-cose"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

const (
	authorityType        = "application/vnd.vungxa.authority+cwt"
	authorityExternalAAD = "vungxa authority certificate 1"
)

var authorityStatement = statement{"authority certificate", authorityType, authorityExternalAAD}

// AuthorityRole is the level of a certificate authority. An authority may certify those of lower levels.
type AuthorityRole string

// The roles of authorities, lowest first.
const (
	AuthorityOffice   AuthorityRole = "office" // certifies the office's own machines, and no hub
	AuthorityProvince AuthorityRole = "province"
	AuthorityCentre   AuthorityRole = "centre"
)

var authorityRoles = []AuthorityRole{AuthorityOffice, AuthorityProvince, AuthorityCentre}

// Authority is the content of a certificate authority's own certificate, such as an office's that its province has
// signed. An office that was founded alone has a self-signed one.
type Authority struct {
	Issuer string   // the signer's name
	Name   string   // the key holder's name: an office or a province, never a person
	ID     [16]byte // random, names this certificate (cti)
	Key    ed25519.PublicKey
	Scopes []crdt.Scope // for which it may certify; sorted, each once
	Role   AuthorityRole
	Epoch  uint64 // as in Claims
}

type wireAuthority struct {
	Issuer  string       `cbor:"1,keyasint"`
	Subject string       `cbor:"2,keyasint"`
	ID      [16]byte     `cbor:"7,keyasint"`
	Cnf     confirmation `cbor:"8,keyasint"`
	Format  uint         `cbor:"-70000,keyasint"`
	Scopes  []string     `cbor:"-70001,keyasint"`
	Role    string       `cbor:"-70002,keyasint"`
	Epoch   uint64       `cbor:"-70003,keyasint"`
}

// IssueAuthority returns a certificate for authority a, signed with above: a higher authority's key, or a's own.
func IssueAuthority(above ed25519.PrivateKey, a Authority) ([]byte, error) {
	if err := a.validate(); err != nil {
		return nil, fmt.Errorf("issue an authority: %w: %w", ErrCertificate, err)
	}
	w := wireAuthority{
		Issuer: a.Issuer, Subject: a.Name, ID: a.ID, Cnf: confirmation{Key: keyOf(a.Key)}, Format: wire.Format,
		Scopes: make([]string, len(a.Scopes)), Role: string(a.Role), Epoch: a.Epoch,
	}
	for i, s := range a.Scopes {
		w.Scopes[i] = string(s)
	}
	payload, err := wire.Marshal(w)
	if err != nil {
		return nil, fmt.Errorf("issue an authority: %w", err)
	}
	b, err := authorityStatement.sign(above, payload)
	if err != nil {
		return nil, fmt.Errorf("issue an authority: %w", err)
	}
	return b, nil
}

func decodeAuthority(payload []byte) (a Authority, err error) {
	var w wireAuthority
	if err := wire.Unmarshal(payload, MaxCertificate, &w); err != nil {
		return a, fmt.Errorf("claims: %w", err)
	}
	if w.Format != wire.Format {
		return a, fmt.Errorf("claims: format %d; this program knows %d", w.Format, wire.Format)
	}
	key, err := w.Cnf.Key.ed25519()
	if err != nil {
		return a, fmt.Errorf("claims: key: %w", err)
	}
	a = Authority{Issuer: w.Issuer, Name: w.Subject, ID: w.ID, Key: key, Role: AuthorityRole(w.Role), Epoch: w.Epoch}
	for _, s := range w.Scopes {
		a.Scopes = append(a.Scopes, crdt.Scope(s))
	}
	return a, a.validate()
}

func (a *Authority) validate() error {
	switch {
	case len(a.Key) != ed25519.PublicKeySize:
		return errors.New("a key that is not an Ed25519 public key of 32 bytes")
	case a.ID == [16]byte{}:
		return errors.New("no certificate id")
	case !slices.Contains(authorityRoles, a.Role):
		return fmt.Errorf("unknown role %.20q", a.Role)
	case !GoodName(a.Issuer) || !GoodName(a.Name):
		return fmt.Errorf("a name of issuer or holder that is empty, longer than %d bytes or unprintable", MaxName)
	}
	return validateScopes(a.Scopes)
}

// rank returns the role's level, from 0 for an office.
func (a *Authority) rank() int { return slices.Index(authorityRoles, a.Role) }

// mayCertify checks that the authority may sign for the scopes.
func (a *Authority) mayCertify(scopes []crdt.Scope) error {
	if a.isAdmission() {
		return errAdmitsOnly
	}
	return a.covers(scopes)
}

func (a *Authority) covers(scopes []crdt.Scope) error {
	for _, s := range scopes {
		if _, found := slices.BinarySearch(a.Scopes, s); !found {
			return fmt.Errorf("scope %s isn't one for which the key of the %s certifies", s, a.Role)
		}
	}
	return nil
}

// mayCertifyDevice checks that the authority may sign a device's certificate.
func (a *Authority) mayCertifyDevice(c *Claims) error {
	if a.Role == AuthorityOffice && c.Role == RoleHub {
		return errors.New("an office's key certifies no hub")
	}
	return a.mayCertify(c.Scopes)
}

// mayCertifyGroup checks that the authority may name the members of a hub's group.
func (a *Authority) mayCertifyGroup(g *Group) error {
	if a.Role == AuthorityOffice {
		return errors.New("an office's key certifies no hub's group")
	}
	return a.mayCertify(g.Scopes)
}

// mayCertifyKey checks that the authority may certify another authority.
func (a *Authority) mayCertifyKey(other *Authority) error {
	if other.rank() >= a.rank() {
		return fmt.Errorf("the key of a %s certifies none of a %s", a.Role, other.Role)
	}
	return a.covers(other.Scopes)
}

// IsAuthority reports whether a certificate has the type that AddAuthority takes. It doesn't verify it.
func IsAuthority(cert []byte) bool { return typeOf(cert) == authorityType }

// typeOf returns the type that a certificate declares, or "" if it can't be parsed.
func typeOf(cert []byte) string {
	var m cose.Sign1Message
	if len(cert) > MaxCertificate || m.UnmarshalCBOR(cert) != nil {
		return ""
	}
	typ, _ := m.Headers.Protected[cose.HeaderLabelType].(string)
	return typ
}

// ReadOwn reads a self-signed authority certificate, such as that of an office founded alone. The caller must decide
// whether to trust its holder. Its errors wrap ErrCertificate.
func ReadOwn(cert []byte) (Authority, error) {
	var m cose.Sign1Message
	if len(cert) > MaxCertificate || m.UnmarshalCBOR(cert) != nil {
		return Authority{}, fmt.Errorf("%w: not a COSE_Sign1 message", ErrCertificate)
	}
	a, err := decodeAuthority(m.Payload)
	if err != nil {
		return Authority{}, fmt.Errorf("%w: %w", ErrCertificate, err)
	}
	d, err := New(a.Key)
	if err != nil {
		return Authority{}, err
	}
	return d.AddAuthority(cert)
}

type authorityRecord struct {
	claims   Authority
	cert     []byte
	admitted bool // an admission key has signed it; such records come after a key's others
}

// signer returns the key of the root or of a trusted authority by its id, or nil.
func (d *Directory) signer(id []byte) ed25519.PublicKey {
	if root := d.rootOnly(id); root != nil {
		return root
	}
	d.mu.RLock()
	defer d.mu.RUnlock()
	if all := d.authorities[string(id)]; len(all) > 0 {
		return all[0].claims.Key
	}
	return nil
}

// vouches returns a stored certificate that authorises key to sign something, as judged by may, or else may's error. It
// returns nil for the root key, which needs none.
func (d *Directory) vouches(key ed25519.PublicKey, may func(*Authority) error) (cert []byte, err error) {
	if key.Equal(d.root) {
		return nil, nil
	}
	d.mu.RLock()
	defer d.mu.RUnlock()
	for _, r := range d.authorities[string(keyID(key))] {
		if err = may(&r.claims); err == nil {
			return r.cert, nil
		}
	}
	return nil, err
}

// verifyAuthority verifies an authority's certificate. above is its signer's certificate, or nil for the root.
func (d *Directory) verifyAuthority(cert []byte) (a Authority, above []byte, err error) {
	payload, key, err := authorityStatement.open(d.signer, cert)
	if err == nil {
		a, err = decodeAuthority(payload)
	}
	if err == nil {
		above, err = d.vouches(key, func(by *Authority) error { return by.mayCertifyKey(&a) })
	}
	if err == nil {
		err = d.mayAdd(key, slices.ContainsFunc(d.Authorities(), func(held []byte) bool { return bytes.Equal(held, cert) }))
	}
	if err != nil {
		return Authority{}, nil, fmt.Errorf("%w: %w", ErrCertificate, err)
	}
	return a, above, nil
}

// AddAuthority verifies and stores an authority's certificate, so that what its key signs for its scopes is trusted.
// All certificates of one key stay valid, so narrowing an authority takes a new key. Its errors wrap ErrCertificate.
func (d *Directory) AddAuthority(cert []byte) (Authority, error) {
	a, above, err := d.verifyAuthority(cert)
	if err != nil {
		return Authority{}, err
	}
	admitted := d.isAdmissionCertificate(above)
	d.mu.Lock()
	defer d.mu.Unlock()
	id := string(keyID(a.Key))
	same := func(r authorityRecord) bool { return bytes.Equal(r.cert, cert) }
	if !a.Key.Equal(d.root) && !slices.ContainsFunc(d.authorities[id], same) {
		all := d.authorities[id]
		place := slices.IndexFunc(all, func(r authorityRecord) bool { return r.admitted })
		if admitted || place < 0 {
			place = len(all)
		}
		d.authorities[id] = slices.Insert(all, place, authorityRecord{a, bytes.Clone(cert), admitted})
	}
	return a, nil
}

// Authorities returns the certificates of the trusted authorities, in an order in which another directory can add them.
func (d *Directory) Authorities() (certs [][]byte) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	var all []authorityRecord
	for _, records := range d.authorities {
		all = append(all, records...)
	}
	slices.SortFunc(all, func(a, b authorityRecord) int {
		return cmp.Or(cmp.Compare(b.claims.rank(), a.claims.rank()), bytes.Compare(a.cert, b.cert))
	})
	for _, r := range all {
		certs = append(certs, r.cert)
	}
	return certs
}

// Above returns the trusted authorities that have a role, other than the pinned root and admission keys.
func (d *Directory) Above(role AuthorityRole) (all []Authority) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	for _, records := range d.authorities {
		if records[0].claims.Role == role && !records[0].claims.isAdmission() {
			all = append(all, records[0].claims)
		}
	}
	return all
}

// Check verifies the certificate of a device, an authority or a hub's group, without adding it to the directory.
func (d *Directory) Check(cert []byte) (err error) {
	switch typeOf(cert) {
	case authorityType:
		_, _, err = d.verifyAuthority(cert)
	case groupType:
		_, err = d.VerifyGroup(cert)
	default:
		_, err = d.Verify(cert)
	}
	return err
}

// Learn adds the certificate of a device, an authority or a hub's group.
func (d *Directory) Learn(cert []byte) (err error) {
	switch typeOf(cert) {
	case authorityType:
		_, err = d.AddAuthority(cert)
	case groupType:
		_, err = d.AddGroup(cert)
	default:
		_, err = d.Add(cert)
	}
	return err
}

// Way returns the authorities' certificates between the root and a device's or group's certificate. They start at the
// root's end, the order in which they must be added. The result is empty if the root itself signed cert,
// or if the only way leads through an admission key: no peer would accept it, and the office has pinned its own key.
func (d *Directory) Way(cert []byte) (way [][]byte, err error) {
	var above []byte
	if IsGroup(cert) {
		_, above, err = d.verifyGroup(cert)
	} else {
		_, above, err = d.verify(cert)
	}
	for err == nil && above != nil {
		way = append(way, above)
		var a Authority
		if a, above, err = d.verifyAuthority(above); a.isAdmission() {
			return nil, nil
		}
	}
	slices.Reverse(way)
	return way, err
}
