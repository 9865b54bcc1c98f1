package passwords

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

const (
	signingContext = "vungxa credential 1" // precedes what is signed
	maxCredential  = 750                   // bytes, which fit the record's field in base64
	maxGeneration  = 1 << 62
)

// id is the SHA-256 of a credential's body.
type id [sha256.Size]byte

// body is what a credential says. node/peers/joining/DESIGN.md specifies its bytes.
type body struct {
	_          struct{} `cbor:",toarray"`
	Scope      string
	Officer    string // her handle
	Generation uint64
	Salt       [16]byte
	Unlock     [32]byte // an X25519 public key
	Sign       [32]byte // an Ed25519 public key

	// A slip has these.
	Machine crdt.Device // the main machine that has signed it
	Issuer  string      // the handle of the administrator who has asked for it
	MadeMS  int64

	// Replaces is empty in a slip. In a password, the first is the credential that has signed it.
	Replaces []id
}

// credential is a slip or a password, of which it holds only public keys.
type credential struct {
	body
	id  id
	raw []byte // the body, and then its signature
}

func (c *credential) isSlip() bool { return len(c.Replaces) == 0 }

// withKeys returns the body with the public halves of keys.
func (b body) withKeys(keys keyring.PasswordKeys) body {
	b.Unlock, b.Sign = keys.Public(), [32]byte(keys.Sign.Public().(ed25519.PublicKey))
	return b
}

// signed returns the body with a signature.
func (b body) signed(sign func(message []byte) []byte) ([]byte, error) {
	encoded, err := wire.Marshal(b)
	if err != nil {
		return nil, err
	}
	return append(encoded, sign(append([]byte(signingContext), encoded...))...), nil
}

// parse reads a credential without checking its signature.
func parse(raw []byte) (*credential, bool) {
	end := len(raw) - ed25519.SignatureSize
	if end < 0 || len(raw) > maxCredential {
		return nil, false
	}
	c := &credential{id: sha256.Sum256(raw[:end]), raw: raw}
	return c, wire.Unmarshal(raw[:end], maxCredential, &c.body) == nil && c.Generation < maxGeneration
}

func (c *credential) isSignedBy(key ed25519.PublicKey) bool {
	end := len(c.raw) - ed25519.SignatureSize
	return ed25519.Verify(key, slices.Concat([]byte(signingContext), c.raw[:end]), c.raw[end:])
}

// hasUsableKey reports whether anything can be encrypted to the credential. Otherwise one such record would keep a
// machine from writing its key file for anybody.
func (c *credential) hasUsableKey() bool {
	private, err := ecdh.X25519().NewPrivateKey(c.id[:])
	if err != nil {
		return false
	}
	public, err := ecdh.X25519().NewPublicKey(c.Unlock[:])
	if err == nil {
		_, err = private.ECDH(public)
	}
	return err == nil
}
