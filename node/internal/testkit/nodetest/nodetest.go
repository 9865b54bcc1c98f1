// Package nodetest gives the tests of a part a real store, engine and identity, without a daemon around them.
//
// A test makes an [Authority], has it certify the machines that it needs, and opens an [Engine] for each. All machines
// of one Authority share a directory of certificates. Nothing here uses the network or the machine's clock.
package nodetest

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

// Commune is the code of a commune in the province with the code Province.
const Commune, Province = "01290", "04"

// Their scopes.
const CommuneScope, ProvinceScope crdt.Scope = "c/" + Commune, "p/" + Province

// Log discards everything.
var Log = slog.New(slog.DiscardHandler)

// Now returns a fixed time, on a working day.
func Now() time.Time { return time.Date(2026, 3, 4, 3, 0, 0, 0, time.UTC) }

// Must ends the test if there is an error.
func Must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Authority certifies machines, which all know each other.
type Authority struct {
	Key       ed25519.PrivateKey
	t         testing.TB
	directory *identity.Directory
}

// NewAuthority returns an Authority with a new key.
func NewAuthority(t testing.TB) *Authority {
	key, err := identity.NewKey(rand.Reader)
	Must(t, err)
	directory, err := identity.New(identity.Public(key))
	Must(t, err)
	return &Authority{Key: key, t: t, directory: directory}
}

// Certify returns the identity of a new machine. It writes in the first of its scopes.
func (a *Authority) Certify(name string, role identity.Role, scopes ...crdt.Scope) *home.Self {
	keys, err := identity.NewKeys(rand.Reader)
	Must(a.t, err)
	claims := identity.Claims{Issuer: "Test", Name: name, Role: role, Scopes: slices.Sorted(slices.Values(scopes))}
	keys.Certify(&claims)
	claims.ID = [16]byte(claims.SealKey)
	certificate, err := identity.Issue(a.Key, claims)
	Must(a.t, err)
	Must(a.t, a.directory.Learn(certificate))
	return &home.Self{
		Config: &home.Config{Scopes: scopes}, Authority: identity.Public(a.Key),
		Keys: keys, Claims: claims, Certificate: certificate, Directory: a.directory,
	}
}

var loadPack = sync.OnceValues(func() (*schema.Pack, error) { return packs.Commune() })

// Pack returns the built-in pack of a commune.
func Pack(t testing.TB) *schema.Pack {
	pack, err := loadPack()
	Must(t, err)
	return pack
}

// Engine opens an empty engine for a machine, and closes it when the test ends. Its clock starts at [Now] and advances
// with each reading, so that a later save has a later time.
func Engine(t testing.TB, self *home.Self) *engine.Bare { return EngineWith(t, self, Pack(t)) }

// EngineWith is like [Engine], with another pack.
func EngineWith(t testing.TB, self *home.Self, pack *schema.Pack) *engine.Bare {
	var readings atomic.Int64
	now := func() time.Time { return Now().Add(time.Duration(readings.Add(1)) * time.Millisecond) }
	e, err := engine.OpenBare(t.TempDir(), self.Keys.Seal, engine.Config{
		Pack: pack, Role: self.Claims.Role, Scopes: self.Config.Scopes, Now: now, Rand: rand.Reader,
		RoleOf: func(device crdt.Device) (identity.Role, bool) {
			claims, ok := self.Directory.ByDevice(device)
			return claims.Role, ok
		},
	})
	Must(t, err)
	t.Cleanup(func() { Must(t, e.Close()) })
	return e
}

// SaveIn returns a function that saves as a province's server does for its communes. In place of Raft and syncing, it
// hands each save straight to the server's engine and to the others.
func SaveIn(
	server *engine.Bare, others ...*engine.Bare,
) func(context.Context, []engine.Save) ([][]crdt.RecordID, error) {
	return func(ctx context.Context, saves []engine.Save) (all [][]crdt.RecordID, err error) {
		for _, save := range saves {
			segment, ids, err := server.Compose(ctx, save)
			for _, e := range append(others, server) {
				if err == nil && segment != nil {
					err = e.Ingest(ctx, []*wire.Segment{segment})
				}
			}
			if err != nil {
				return nil, err
			}
			all = append(all, ids)
		}
		return all, nil
	}
}

// Run sends a request to one of a part's jobs as the command line does, and returns the result.
func Run[Result any](t testing.TB, p part.Part, job string, request any) (result Result, err error) {
	body, err := json.Marshal(request)
	Must(t, err)
	i := slices.IndexFunc(p.Jobs, func(j part.Job) bool { return j.Name == job })
	if i < 0 {
		t.Fatalf("the part %s has no job %q", p.Name, job)
	}
	answer, err := p.Jobs[i].Run(t.Context(), body, nil)
	result, _ = answer.(Result) // A refused job has no result.
	return result, err
}

// Group returns the certificate of a group of servers that signs the checkpoints of the first one's scopes. No machine
// knows it yet.
func (a *Authority) Group(epoch uint64, servers ...*home.Self) []byte {
	group := identity.Group{
		Issuer: "Test", Name: "Test", ID: [16]byte{byte(epoch)}, Epoch: epoch, Scopes: servers[0].Claims.Scopes,
	}
	for _, server := range servers {
		group.Members = append(group.Members, server.Claims.SealKey)
	}
	order.Sort(group.Members, slices.Compare)
	certificate, err := identity.IssueGroup(a.Key, group)
	Must(a.t, err)
	return certificate
}

// Replica returns a machine's replica, which has peers but doesn't run.
func Replica(t testing.TB, self *home.Self, e *engine.Engine, peers ...replica.Peer) *replica.Replica {
	r, err := replica.New(replica.Config{
		Root: self.Authority, Certificate: self.Certificate, Directory: self.Directory, Scopes: self.Config.Scopes,
		Peers: peers, Log: e, Ingest: e.Ingest, Hear: e, Notes: e, Carrier: replica.Over((*link.Host)(nil)),
		Sign: func(context.Context, crdt.Scope, []identity.LogHead) (*identity.Receipt, error) {
			return nil, errors.ErrUnsupported
		},
		Now: Now, Rand: rand.Reader,
	})
	Must(t, err)
	return r
}

// Petition returns what a new machine sends when it syncs after saving one petition.
func Petition(t testing.TB, self *home.Self) (segments []*wire.Segment) {
	e := Engine(t, self)
	_, err := e.Save(t.Context(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: "petitions", Values: map[string]any{"NoiDung": "Đường hỏng"}},
	}})
	Must(t, err)
	heads, err := e.Heads(self.Config.Scopes[0])
	Must(t, err)
	for log, head := range heads {
		segment, err := e.Segment(log, 0, head.Seq)
		Must(t, err)
		segments = append(segments, segment)
	}
	return segments
}

// Sealer encrypts a test's Raft files.
var Sealer = home.RaftSealer{Keys: keyring.Keys{Data: [32]byte{1}}}
