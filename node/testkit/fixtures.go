package testkit

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"log/slog"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Commune is the code of a commune in the province with the code ProvinceCode.
const Commune, ProvinceCode = "01290", "04"

// Their scopes.
const CommuneScope, ProvinceScope crdt.Scope = "c/" + Commune, "p/" + ProvinceCode

// Log discards everything.
var Log = slog.New(slog.DiscardHandler)

// Start is where the clock of a test begins: Monday, 23 November 2026, at 09:30 in Vietnam.
var Start = time.Date(2026, 11, 23, 2, 30, 0, 0, time.UTC)

// Now is a clock that always shows [Start].
func Now() time.Time { return Start }

var loadPack = sync.OnceValues(func() (*schema.Pack, error) { return packs.Commune() })

// Pack returns the built-in pack. All tests share it, so they must not change it.
func Pack(t testing.TB) *schema.Pack {
	t.Helper()
	pack, err := loadPack()
	Check(t, err)
	return pack
}

// Store opens an empty store with a clock, and closes it when the test ends.
func Store(t testing.TB, now func() time.Time) *store.Store {
	t.Helper()
	keys := keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}
	s, err := store.Open(t.TempDir(), store.Options{Keys: keys, Log: Log, Ballast: -1, Now: now})
	Check(t, err)
	t.Cleanup(func() { Check(t, s.Close()) })
	return s
}

// Key returns the signing key of the machine with a name. It is the same in every run.
func Key(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

// Engine opens an empty engine, and closes it when the test ends. Unless cfg says otherwise, it is the box of
// [Commune] with the built-in pack and the clock [Now]. Its random numbers follow from the key.
func Engine(t testing.TB, key ed25519.PrivateKey, cfg engine.Config) *engine.Bare {
	t.Helper()
	e := OpenEngine(t, t.TempDir(), key, cfg)
	t.Cleanup(func() { Check(t, e.Close()) })
	return e
}

// OpenEngine is like [Engine], for a test that closes the engine itself and may open its directory again.
func OpenEngine(t testing.TB, dir string, key ed25519.PrivateKey, cfg engine.Config) *engine.Bare {
	t.Helper()
	cfg.Pack, cfg.Role = cmp.Or(cfg.Pack, Pack(t)), cmp.Or(cfg.Role, identity.RoleBox)
	if cfg.Scopes == nil {
		cfg.Scopes = []crdt.Scope{CommuneScope}
	}
	if cfg.Now == nil {
		cfg.Now = Now
	}
	if cfg.Rand == nil {
		cfg.Rand = rand.NewChaCha8([32]byte(key.Seed()))
	}
	// The keys are those of engine.OpenBare. Allocating a ballast would take longer than most tests do.
	s, err := store.Open(dir, store.Options{Keys: keyring.Keys{Data: sha256.Sum256(key)}, Log: Log, Ballast: -1})
	Check(t, err)
	e, err := engine.BareOn(s, key, cfg)
	Check(t, err)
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
