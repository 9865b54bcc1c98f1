package simtest

import (
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"math/rand/v2"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// Spec describes a simulated device to a Maker.
type Spec struct {
	Name   string
	Role   identity.Role
	Scopes []crdt.Scope
	Now    func() time.Time // its own clock, which may be wrong
	Rand   *rand.Rand       // its own source of randomness
}

// Maker creates the stores on which a simulation runs.
type Maker interface {
	// Make opens a device on a disk image from Store.Image, or on a new disk if image is nil. copied is set if another
	// machine continues with the same disk.
	Make(spec Spec, image any, copied bool) (Store, error)
}

// Store is a simulated device's storage engine. A method's effect is durable when it returns.
type Store interface {
	replica.Log
	replica.Notes
	// Self returns the device's identity and trust store.
	Self() Self
	// Incarnation returns the incarnation under which it writes now.
	Incarnation() crdt.Incarnation
	// Ingest is a replica.Ingest, and Sign a replica.Sign.
	Ingest(ctx context.Context, segments []*wire.Segment) error
	Sign(ctx context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error)
	// Save makes a random save, and returns a token by which Holds finds it on any device.
	Save(draw *rand.Rand) (proof string, err error)
	// Holds returns an error unless the save is stored here, in any log.
	Holds(proof string) error
	// Aside reports whether the save lost a fork and is kept here for a person.
	Aside(proof string) (bool, error)
	// Image returns what the disk would hold after a power cut now. The store keeps running.
	Image() (any, error)
	// Sound checks what the store has derived from its logs. It is called when the store is idle.
	Sound() error
	// State returns a digest of the visible data.
	State() (crdt.Hash, error)
	// Close ends the store as a power cut does; any work still in progress doesn't count.
	Close() error
}

// Self is a device's identity.
type Self struct {
	Claims      identity.Claims
	Certificate []byte
	Directory   *identity.Directory
	Opens       *ecdh.PrivateKey // the key to which bundles are encrypted
	Sign        func([]byte) []byte
}

// SelfOf returns the identity of a node made by Card.
func SelfOf(n *memlog.Node) Self {
	return Self{n.Claims, n.Certificate, n.Directory, n.Keys.HPKE, signer(n.Keys.Seal)}
}

// Root is the root authority's key in every history. It is derived from a name, and isn't secret.
var Root = memlog.Key("authority")

func rootKey() ed25519.PublicKey { return identity.Public(Root) }

func signWith(key ed25519.PrivateKey, m []byte) []byte { return ed25519.Sign(key, m) }
