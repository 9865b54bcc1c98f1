package identity

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// MaxMembers is how many members a hub's group may have.
const MaxMembers = 15

const (
	groupType        = "application/vnd.vungxa.group+cwt"
	groupExternalAAD = "vungxa hub group 1"
)

var groupStatement = statement{"hub group certificate", groupType, groupExternalAAD}

// Group is the content of the certificate in which a province or the centre lists a hub's members. They sign its
// scopes' checkpoints with their seal keys, and what a majority has signed is trusted. Changing the members takes a new
// certificate with a higher epoch.
type Group struct {
	Issuer  string   // the authority's name
	Name    string   // a display name, never a person's
	ID      [16]byte // random, names this certificate (cti)
	Epoch   uint64   // from 1
	Scopes  []crdt.Scope
	Members []ed25519.PublicKey // their seal keys, sorted by bytes, each once
}

// Majority returns how many members have to sign a checkpoint.
func (g *Group) Majority() int { return len(g.Members)/2 + 1 }

// Covers reports whether the group signs the checkpoints of a scope.
func (g *Group) Covers(scope crdt.Scope) bool {
	_, found := slices.BinarySearch(g.Scopes, scope)
	return found
}

// Member returns a member's seal key, or nil if the device isn't a member.
func (g *Group) Member(d crdt.Device) ed25519.PublicKey {
	for _, m := range g.Members {
		if DeviceOf(m) == d {
			return m
		}
	}
	return nil
}

type wireGroup struct {
	Issuer  string    `cbor:"1,keyasint"`
	Subject string    `cbor:"2,keyasint"`
	ID      [16]byte  `cbor:"7,keyasint"`
	Format  uint      `cbor:"-70000,keyasint"`
	Scopes  []string  `cbor:"-70001,keyasint"`
	Epoch   uint64    `cbor:"-70003,keyasint"`
	Members []coseKey `cbor:"-70008,keyasint"`
}

// IssueGroup certifies a group under the authority's key. It refuses what
// Directory.VerifyGroup would refuse.
func IssueGroup(root ed25519.PrivateKey, g Group) ([]byte, error) {
	if err := g.validate(); err != nil {
		return nil, fmt.Errorf("issue a group: %w: %w", ErrCertificate, err)
	}
	w := wireGroup{Issuer: g.Issuer, Subject: g.Name, ID: g.ID, Format: wire.Format, Epoch: g.Epoch}
	for _, s := range g.Scopes {
		w.Scopes = append(w.Scopes, string(s))
	}
	for _, m := range g.Members {
		w.Members = append(w.Members, keyOf(m))
	}
	payload, err := wire.Marshal(w)
	if err != nil {
		return nil, fmt.Errorf("issue a group: %w", err)
	}
	b, err := groupStatement.sign(root, payload)
	if err != nil {
		return nil, fmt.Errorf("issue a group: %w", err)
	}
	return b, nil
}

func decodeGroup(payload []byte) (g Group, err error) {
	var w wireGroup
	if err := wire.Unmarshal(payload, MaxCertificate, &w); err != nil {
		return g, fmt.Errorf("claims: %w", err)
	}
	if w.Format != wire.Format {
		return g, fmt.Errorf("claims: format %d; this program knows %d", w.Format, wire.Format)
	}
	g = Group{Issuer: w.Issuer, Name: w.Subject, ID: w.ID, Epoch: w.Epoch}
	for _, s := range w.Scopes {
		g.Scopes = append(g.Scopes, crdt.Scope(s))
	}
	for i, m := range w.Members {
		key, err := m.ed25519()
		if err != nil {
			return Group{}, fmt.Errorf("claims: member %d: %w", i, err)
		}
		g.Members = append(g.Members, key)
	}
	return g, g.validate()
}

func (g *Group) validate() error {
	switch {
	case g.ID == [16]byte{}:
		return errors.New("no certificate id")
	case g.Epoch == 0:
		return errors.New("no epoch: the first is 1")
	case !GoodName(g.Issuer) || !GoodName(g.Name):
		return fmt.Errorf("a name of issuer or group that is empty, longer than %d bytes or unprintable", MaxName)
	case len(g.Members) == 0 || len(g.Members) > MaxMembers:
		return fmt.Errorf("%d members; want 1 to %d", len(g.Members), MaxMembers)
	}
	for i, m := range g.Members {
		if len(m) != ed25519.PublicKeySize {
			return fmt.Errorf("member %d: no Ed25519 public key of %d bytes", i, ed25519.PublicKeySize)
		}
		if i > 0 && bytes.Compare(g.Members[i-1], m) >= 0 {
			return errors.New("members that are not sorted by their keys, or one twice")
		}
	}
	return validateScopes(g.Scopes)
}

// IsGroup reports whether a certificate has the type that AddGroup takes. It doesn't verify it.
func IsGroup(cert []byte) bool { return typeOf(cert) == groupType }

type groupRecord struct {
	group Group
	cert  []byte
}

// VerifyGroup reads a group's certificate and checks it, without adding it. Its errors
// wrap ErrCertificate.
func (d *Directory) VerifyGroup(cert []byte) (Group, error) {
	g, _, err := d.verifyGroup(cert)
	return g, err
}

// verifyGroup checks a hub group's certificate, and returns the group and its signer's certificate (nil for the root).
func (d *Directory) verifyGroup(cert []byte) (g Group, above []byte, err error) {
	payload, key, err := groupStatement.open(d.signer, cert)
	if err == nil {
		g, err = decodeGroup(payload)
	}
	if err == nil {
		above, err = d.vouches(key, func(by *Authority) error { return by.mayCertifyGroup(&g) })
	}
	if err != nil {
		return Group{}, nil, fmt.Errorf("%w: %w", ErrCertificate, err)
	}
	return g, above, nil
}

// rootOnly returns the pinned root key if id names it, and otherwise nil.
func (d *Directory) rootOnly(id []byte) ed25519.PublicKey {
	if bytes.Equal(id, keyID(d.root)) {
		return d.root
	}
	return nil
}

// AddGroup verifies and stores a group's certificate. For each scope, the current one is that with the highest epoch,
// then the one whose bytes sort last. So a higher epoch can move a scope to another group.
func (d *Directory) AddGroup(cert []byte) (Group, error) {
	g, err := d.VerifyGroup(cert)
	if err != nil {
		return Group{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range g.Scopes {
		old, held := d.groups[s]
		if !held || cmp.Or(cmp.Compare(g.Epoch, old.group.Epoch), bytes.Compare(cert, old.cert)) > 0 {
			d.groups[s] = groupRecord{group: g, cert: bytes.Clone(cert)}
		}
	}
	return g, nil
}

// Group returns a scope's current hub group. The caller must not modify its slices.
func (d *Directory) Group(scope crdt.Scope) (Group, bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	r, ok := d.groups[scope]
	return r.group, ok
}

// GroupCertificate returns the certificate of a scope's current hub group, or nil if there is none.
func (d *Directory) GroupCertificate(scope crdt.Scope) []byte {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return bytes.Clone(d.groups[scope].cert)
}

// HasGroupCertificate reports whether GroupCertificate would return cert, without copying it.
func (d *Directory) HasGroupCertificate(scope crdt.Scope, cert []byte) bool {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return bytes.Equal(d.groups[scope].cert, cert)
}
