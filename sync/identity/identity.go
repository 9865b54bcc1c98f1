// Package identity defines devices' keys, and the certificates and receipts that are signed with them.
//
// A device has two distinct Ed25519 keys. The seal key signs what the device writes (its logs' seals and its receipts),
// and the peer key authenticates its connections. Two X25519 keys serve the transports that have no room for
// signatures: the Noise key authenticates the device on the thin link, and bundles are encrypted to the HPKE key. Older
// certificates have neither. The device's id, crdt.Device, is the first 16 bytes of the seal key's SHA-256, so nobody
// can claim an id without the key.
//
// A certificate authority binds the keys to a role and a list of scopes. A certificate is a COSE_Sign1 message (RFC
// 9052) whose payload is a CWT (RFC 8392). It has no expiry date, because a device may be offline for a year without a
// trustworthy clock. It carries its authority's epoch instead.
//
// Certificates are issued either by the root authority, whose key is pinned, or by an intermediate [Authority] that it
// vouches for, such as an office that certifies its own machines.
//
// A [Group] lists the members of a hub's cluster. A [Chain] of checkpoints is trusted if a majority of them has signed
// it.
//
// A [Directory] is a node's trust store: the pinned key, and the certificates accepted under it. A [Receipt] is a
// device's signed statement of the log heads that it has stored durably. A record's delivery status is derived from
// receipts.
//
// The package uses no clock or I/O, and takes randomness from the caller's reader. FORMAT.md specifies every byte.
package identity

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
)

// Limits of a certificate, in bytes and items.
const (
	MaxCertificate = 16 << 10
	MaxScopes      = 256
	MaxName        = 64 // of a device or of its issuer
)

// Role is what a device is for. It decides which statements it may sign.
type Role string

// The roles.
const (
	RoleBox    Role = "box"    // the office's own machine
	RoleLaptop Role = "laptop" // an officer's machine
	RoleHub    Role = "hub"    // a member of a province's or the centre's cluster
)

// Claims are the contents of a device's certificate.
type Claims struct {
	Issuer  string   // the authority's name
	Name    string   // the device's name: of a machine, never of a person
	ID      [16]byte // random, names this certificate (cti)
	Device  crdt.Device
	SealKey ed25519.PublicKey // verifies the device's seals and receipts
	PeerKey ed25519.PublicKey // authenticates its connections
	Scopes  []crdt.Scope      // sorted, each once
	Role    Role
	Epoch   uint64 // the authority epoch that the issuer cites
	// The X25519 keys are nil in older certificates. Without NoiseKey the device can't use the thin link, and without
	// HPKEKey it can't receive bundles.
	NoiseKey *ecdh.PublicKey
	HPKEKey  *ecdh.PublicKey
}

// Errors of this package. Every failure wraps one of them.
var (
	ErrCertificate = errors.New("certificate refused")
	ErrAuthority   = errors.New("issued under another authority's key than the one pinned here, or one that it vouches for") // with ErrCertificate
	ErrReceipt     = errors.New("receipt refused")
	ErrSeal        = errors.New("seal refused")
	ErrUnknown     = errors.New("device without a certificate; enrol it first")
	ErrScope       = errors.New("outside the scopes of the device's certificate")
)

// Keys are a device's private keys. Noise and HPKE are nil on a device whose
// certificate doesn't have them.
type Keys struct {
	Seal  ed25519.PrivateKey // signs its logs and receipts
	Peer  ed25519.PrivateKey // authenticates its connections
	Noise *ecdh.PrivateKey   // for the thin link
	HPKE  *ecdh.PrivateKey   // decrypts bundles

	// Office is the key of the office, on the machine that founded it; nil elsewhere. It
	// certifies the office's machines.
	Office ed25519.PrivateKey

	// NoiseBefore is the Noise key of the previous certificate, or nil. Peers that only have that one still use it.
	NoiseBefore *ecdh.PrivateKey
}

// NewKeys generates a device's keys from rand, which must be cryptographically random.
func NewKeys(rand io.Reader) (Keys, error) {
	seal, err := NewKey(rand)
	if err != nil {
		return Keys{}, err
	}
	peer, err := NewKey(rand)
	if err != nil {
		return Keys{}, err
	}
	noise, err := NewAgreementKey(rand)
	if err != nil {
		return Keys{}, err
	}
	hpke, err := NewAgreementKey(rand)
	return Keys{Seal: seal, Peer: peer, Noise: noise, HPKE: hpke}, err
}

// NewKey generates an Ed25519 key from 32 bytes of rand.
func NewKey(rand io.Reader) (ed25519.PrivateKey, error) {
	var seed [ed25519.SeedSize]byte
	if _, err := io.ReadFull(rand, seed[:]); err != nil {
		return nil, fmt.Errorf("draw a key: %w", err)
	}
	return ed25519.NewKeyFromSeed(seed[:]), nil
}

// NewAgreementKey generates an X25519 key from 32 bytes of rand.
func NewAgreementKey(rand io.Reader) (*ecdh.PrivateKey, error) {
	var secret [32]byte
	if _, err := io.ReadFull(rand, secret[:]); err != nil {
		return nil, fmt.Errorf("draw a key: %w", err)
	}
	return ecdh.X25519().NewPrivateKey(secret[:])
}

// Certify fills in the device's id and public keys in c.
func (k Keys) Certify(c *Claims) {
	c.Device, c.SealKey, c.PeerKey = k.Device(), Public(k.Seal), Public(k.Peer)
	if k.Noise != nil {
		c.NoiseKey = k.Noise.PublicKey()
	}
	if k.HPKE != nil {
		c.HPKEKey = k.HPKE.PublicKey()
	}
}

// Fit reports whether a certificate's claims name exactly these keys.
func (k Keys) Fit(c *Claims) bool {
	var own Claims
	k.Certify(&own)
	same := func(a, b *ecdh.PublicKey) bool { return a == b || a != nil && b != nil && a.Equal(b) }
	return own.SealKey.Equal(c.SealKey) && own.PeerKey.Equal(c.PeerKey) && same(own.NoiseKey, c.NoiseKey) && same(own.HPKEKey, c.HPKEKey)
}

// Device returns the device's id, which is derived from its seal key.
func (k Keys) Device() crdt.Device { return DeviceOf(Public(k.Seal)) }

// Public returns the public half of a key.
func Public(key ed25519.PrivateKey) ed25519.PublicKey {
	return key.Public().(ed25519.PublicKey)
}

// DeviceOf returns the id of the device that has this seal key.
func DeviceOf(seal ed25519.PublicKey) crdt.Device {
	h := sha256.Sum256(seal)
	return crdt.Device(h[:16])
}

// Covers reports whether the device may write and receive a scope. Scopes don't nest: "p/04" doesn't include the
// province's communes.
func (c *Claims) Covers(scope crdt.Scope) bool {
	_, found := slices.BinarySearch(c.Scopes, scope)
	return found
}

// validate checks that claims are well formed, whoever signed them.
func (c *Claims) validate() error {
	switch {
	case len(c.SealKey) != ed25519.PublicKeySize || len(c.PeerKey) != ed25519.PublicKeySize:
		return errors.New("a key that is not an Ed25519 public key of 32 bytes")
	case c.SealKey.Equal(c.PeerKey):
		return errors.New("one key for seals and connections; draw two")
	case c.NoiseKey != nil && c.HPKEKey != nil && c.NoiseKey.Equal(c.HPKEKey):
		return errors.New("one key for the thin link and for bundles; draw two")
	case !x25519(c.NoiseKey) || !x25519(c.HPKEKey):
		return errors.New("a key for the thin link or for bundles that is not an X25519 key other than zero")
	case c.Device != DeviceOf(c.SealKey):
		return errors.New("the device's name is not the hash of its seal key")
	case c.ID == [16]byte{}:
		return errors.New("no certificate id")
	case c.Role != RoleBox && c.Role != RoleLaptop && c.Role != RoleHub:
		return fmt.Errorf("unknown role %.20q", c.Role)
	case !GoodName(c.Issuer) || !GoodName(c.Name):
		return fmt.Errorf("a name of issuer or device that is empty, longer than %d bytes or unprintable", MaxName)
	}
	return validateScopes(c.Scopes)
}

// x25519 reports whether k is nil or an X25519 key other than zero, with which every shared secret would be zero.
func x25519(k *ecdh.PublicKey) bool {
	return k == nil || k.Curve() == ecdh.X25519() && [32]byte(k.Bytes()) != [32]byte{}
}

func validateScopes(scopes []crdt.Scope) error {
	if len(scopes) == 0 || len(scopes) > MaxScopes {
		return fmt.Errorf("%d scopes; want 1 to %d", len(scopes), MaxScopes)
	}
	for i, s := range scopes {
		if !goodScope(s) {
			return fmt.Errorf("scope %.40q: want 1 to %d of a-z, 0-9, '/', '-', '.'", s, crdt.MaxScope)
		}
		if i > 0 && s <= scopes[i-1] {
			return errors.New("scopes that are not sorted, or one twice")
		}
	}
	return nil
}

// GoodName reports whether s is valid as a machine's or an authority's name in a certificate.
func GoodName(s string) bool {
	return s != "" && len(s) <= MaxName && utf8.ValidString(s) &&
		!strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) })
}

func goodScope(s crdt.Scope) bool {
	return s != "" && len(s) <= crdt.MaxScope &&
		strings.Trim(string(s), "abcdefghijklmnopqrstuvwxyz0123456789/-.") == ""
}
