package engine

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"log/slog"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Bare is an engine with its own store and no daemon, for benchmarks and power-failure tests.
type Bare struct {
	*Engine
	Store *store.Store
}

// OpenBare opens the store in dir and an engine on it. Both the data key and the device are derived from key. It
// overwrites cfg's Store, Device and Sign; a nil RoleOf defaults to one that knows no other device.
func OpenBare(dir string, key ed25519.PrivateKey, cfg Config) (*Bare, error) {
	s, err := store.Open(dir, store.Options{
		Log: slog.New(slog.DiscardHandler), Keys: keyring.Keys{Data: sha256.Sum256(key)},
	})
	if err != nil {
		return nil, err
	}
	return BareOn(s, key, cfg)
}

// BareOn is like [OpenBare] for a store that is open. The engine owns the store, and closes it also if it fails.
func BareOn(s *store.Store, key ed25519.PrivateKey, cfg Config) (*Bare, error) {
	cfg.Store, cfg.Device = s, identity.DeviceOf(identity.Public(key))
	cfg.Sign = func(m []byte) []byte { return ed25519.Sign(key, m) }
	if cfg.RoleOf == nil {
		cfg.RoleOf = func(crdt.Device) (identity.Role, bool) { return "", false }
	}
	e, err := Open(cfg)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return &Bare{e, s}, nil
}

// Close closes the engine, and then its store.
func (b *Bare) Close() error { return errors.Join(b.Engine.Close(), b.Store.Close()) }
