// Package allowance keeps a machine on mobile data within its monthly allowance.
//
// The links report their traffic to a [Meter], which counts what concerns the province's servers. When nine tenths of
// the allowance are used, files and updates stay off those connections, and heartbeats say so. The last tenth is left
// for records, revocations and erasures, which go on beyond it too.
//
// Each month has its own count, and the node's time only chooses among them. So a clock that jumps back and forth gains
// no month twice, and one that was years ahead blocks nothing once it is right.
package allowance

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"log/slog"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	megabyte = 1 << 20

	// The count is stored after this much traffic or time, which bounds both the writes and what a power cut forgets.
	storeBytes = megabyte
	storeEvery = time.Hour

	itemKind, itemName = "allowance", "account"
)

// Items keeps a node's local items. The engine implements it.
type Items interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Config is what a Meter needs.
type Config struct {
	Items     Items
	Directory *identity.Directory
	Now       func() time.Time // in the office's zone
	// Changed is called when the allowance was set, and when files begin or cease to wait.
	Changed func()
	Log     *slog.Logger
}

// Meter counts one machine's traffic with its province, while it has an allowance.
type Meter struct {
	cfg  Config
	wake loop.Signal

	storing sync.Mutex // held while the account is written, so that no older one overwrites a newer

	mu       sync.Mutex // guards what follows; never held during a write, because the links wait for it
	account  account
	unstored int64 // bytes
	wasLow   bool  // when Changed was last called
}

// Open reads the stored allowance. A damaged one counts as none, so that the node still starts and syncs.
func Open(cfg Config) *Meter {
	m := &Meter{cfg: cfg, wake: loop.NewSignal()}
	stored, err := cfg.Items.Local(itemKind, itemName)
	if err == nil && len(stored) > 0 {
		err = json.Unmarshal(stored, &m.account)
	}
	if err != nil {
		cfg.Log.Warn("the monthly data allowance can't be read; set it again", "error", err)
		m.account = account{}
	}
	m.wasLow = m.account.isLow()
	return m
}

// current returns the account, turned to the present month. The caller holds mu.
func (m *Meter) current() *account {
	if m.account.LimitMB > 0 {
		m.account.turnTo(m.cfg.Now())
	}
	return &m.account
}

func (m *Meter) snapshot() account {
	m.mu.Lock()
	defer m.mu.Unlock()
	copied := *m.current()
	copied.Others = slices.Clone(copied.Others)
	return copied
}

// Count adds traffic with a peer, unless that is one of the office's own machines.
func (m *Meter) Count(peer ed25519.PublicKey, bytes int) {
	if !m.isServer(peer) {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	a := m.current()
	if a.LimitMB == 0 {
		return
	}
	a.Month.UsedBytes += int64(bytes)
	if m.unstored += int64(bytes); m.unstored >= storeBytes || a.isLow() != m.wasLow {
		m.wake.Notify()
	}
}

func (m *Meter) isServer(peer ed25519.PublicKey) bool {
	claims, known := m.cfg.Directory.ByPeerKey(peer)
	return known && claims.Role == identity.RoleHub
}

// Room returns how much more traffic with a peer it takes until files have to wait. A nil Meter sets no limit.
func (m *Meter) Room(peer ed25519.PublicKey) int {
	if m == nil || !m.isServer(peer) {
		return math.MaxInt
	}
	return m.snapshot().room()
}

// IsLow reports whether files have to wait. A nil Meter, as a server has, is never low.
func (m *Meter) IsLow() bool { return m != nil && m.snapshot().isLow() }

// LimitMB returns the allowance, or 0 if there is none.
func (m *Meter) LimitMB() int { return m.snapshot().LimitMB }

// set changes the allowance, or nothing if that can't be stored.
func (m *Meter) set(change AllowanceChange) error {
	m.storing.Lock()
	defer m.storing.Unlock()
	if err := m.store(m.snapshot().with(change, m.cfg.Now())); err != nil {
		return err
	}
	m.mu.Lock()
	m.account = m.current().with(change, m.cfg.Now()) // It may have counted on during the write.
	m.wasLow = m.account.isLow()
	m.mu.Unlock()
	m.cfg.Changed()
	m.wake.Notify()
	return nil
}

func (m *Meter) store(a account) error {
	encoded, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return m.cfg.Items.StoreLocal(itemKind, itemName, encoded)
}

// flush stores the count if it has grown. On a full disk it goes on in memory.
func (m *Meter) flush() error {
	m.storing.Lock()
	defer m.storing.Unlock()
	m.mu.Lock()
	grown := m.unstored > 0
	m.unstored = 0
	m.mu.Unlock()
	if !grown {
		return nil
	}
	return store.IgnoreReadOnly(m.store(m.snapshot()))
}

// review announces that files begin or cease to wait, and stores the count.
func (m *Meter) review(context.Context) error {
	m.mu.Lock()
	was, low := m.wasLow, m.current().isLow()
	m.wasLow = low
	m.mu.Unlock()
	if low != was {
		m.cfg.Log.Info("the monthly data allowance has a new state", "files_wait", low)
		m.cfg.Changed()
	}
	return m.flush()
}
