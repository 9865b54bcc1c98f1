package testkit

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Authority certifies machines, which all know each other.
type Authority struct {
	Key       ed25519.PrivateKey
	t         testing.TB
	directory *identity.Directory
}

// NewAuthority returns an Authority with a new key.
func NewAuthority(t testing.TB) *Authority {
	key, err := identity.NewKey(rand.Reader)
	Check(t, err)
	directory, err := identity.New(identity.Public(key))
	Check(t, err)
	return &Authority{Key: key, t: t, directory: directory}
}

// Certify returns the identity of a new machine. It writes in the first of its scopes.
func (a *Authority) Certify(name string, role identity.Role, scopes ...crdt.Scope) *datadir.Self {
	keys, err := identity.NewKeys(rand.Reader)
	Check(a.t, err)
	claims := identity.Claims{Issuer: "Test", Name: name, Role: role, Scopes: slices.Sorted(slices.Values(scopes))}
	keys.Certify(&claims)
	claims.ID = [16]byte(claims.SealKey)
	certificate, err := identity.Issue(a.Key, claims)
	Check(a.t, err)
	Check(a.t, a.directory.Learn(certificate))
	return &datadir.Self{
		Config: &datadir.Config{Scopes: scopes}, Authority: identity.Public(a.Key),
		Keys: keys, Claims: claims, Certificate: certificate, Directory: a.directory,
	}
}

// Group returns the certificate of a group of servers that signs the checkpoints of the first one's scopes. No machine
// knows it yet.
func (a *Authority) Group(epoch uint64, servers ...*datadir.Self) []byte {
	group := identity.Group{
		Issuer: "Test", Name: "Test", ID: [16]byte{byte(epoch)}, Epoch: epoch, Scopes: servers[0].Claims.Scopes,
	}
	for _, server := range servers {
		group.Members = append(group.Members, server.Claims.SealKey)
	}
	slices.SortFunc(group.Members, slices.Compare)
	certificate, err := identity.IssueGroup(a.Key, group)
	Check(a.t, err)
	return certificate
}

// EngineOf opens an empty engine for a certified machine, and closes it when the test ends. Its clock advances with
// each reading, so that a later save has a later time.
func EngineOf(t testing.TB, self *datadir.Self) *engine.Bare { return EngineWith(t, self, Pack(t)) }

// EngineWith is like [EngineOf], with another pack.
func EngineWith(t testing.TB, self *datadir.Self, pack *schema.Pack) *engine.Bare {
	var readings atomic.Int64
	now := func() time.Time { return Now().Add(time.Duration(readings.Add(1)) * time.Millisecond) }
	return Engine(t, self.Keys.Seal, engine.Config{
		Pack: pack, Role: self.Claims.Role, Scopes: self.Config.Scopes, Now: now, Rand: rand.Reader,
		RoleOf: func(device crdt.Device) (identity.Role, bool) {
			claims, ok := self.Directory.ByDevice(device)
			return claims.Role, ok
		},
	})
}

// Replica returns a machine's replica, which has peers but doesn't run.
func Replica(t testing.TB, self *datadir.Self, e *engine.Engine, peers ...replica.Peer) *replica.Replica {
	r, err := replica.New(replica.Config{
		Root: self.Authority, Certificate: self.Certificate, Directory: self.Directory, Scopes: self.Config.Scopes,
		Peers: peers, Log: e, Ingest: e.Ingest, Hear: e, Notes: e, Carrier: noNetwork{},
		Sign: func(context.Context, crdt.Scope, []identity.LogHead) (*identity.Receipt, error) {
			return nil, errors.ErrUnsupported
		},
		Now: Now, Rand: rand.Reader,
	})
	Check(t, err)
	return r
}

// noNetwork is the carrier of a replica that doesn't run. Importing sync/link here would link libp2p into the tests of
// a hundred packages.
type noNetwork struct{}

func (noNetwork) Dial(context.Context, string, ed25519.PublicKey) (replica.Conn, error) {
	return nil, errors.ErrUnsupported
}

func (noNetwork) Accept(context.Context) (replica.Conn, error) { return nil, errors.ErrUnsupported }

// Petition returns what a new machine sends when it syncs after saving one petition.
func Petition(t testing.TB, self *datadir.Self) (segments []*wire.Segment) {
	e := EngineOf(t, self)
	_, err := e.Save(t.Context(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: "petitions", Values: map[string]any{"NoiDung": "Đường hỏng"}},
	}})
	Check(t, err)
	heads, err := e.Heads(self.Config.Scopes[0])
	Check(t, err)
	for log, head := range heads {
		segment, err := e.Segment(log, 0, head.Seq)
		Check(t, err)
		segments = append(segments, segment)
	}
	return segments
}

// Sealer encrypts a test's Raft files.
var Sealer = datadir.RaftSealer{Keys: keyring.Keys{Data: [32]byte{1}}}

// Ring opens the key ring in a node's directory, which must need no secret.
func Ring(dir string) *keyring.Ring { return Must(keyring.Open(dir, rand.Reader)) }

// SelfIn returns the identity of the node in a directory, whose key ring must need no secret.
func SelfIn(dir string) *datadir.Self { return Must(datadir.ReadSelf(dir, Ring(dir).Keys())) }
