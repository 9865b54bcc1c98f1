package protection

import (
	"context"
	"crypto/ed25519"
	"io"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// MaxOfficers is how many officers' passwords unlock one machine. The key file's other slots are kept for recovery.
const MaxOfficers = 12

// officerPrefix begins the label of an officer's slot. The rest is her password's stamp, which names nobody.
const officerPrefix = "officer "

func isOfficer(slot keyring.Slot) bool {
	return slot.Is(keyring.Password) && strings.HasPrefix(slot.Label, officerPrefix)
}

// officerSlots returns the stamps of the passwords that have a slot.
func officerSlots(slots keyring.Protection) (stamps []string) {
	for _, slot := range slots.Slots {
		if isOfficer(slot) {
			stamps = append(stamps, strings.TrimPrefix(slot.Label, officerPrefix))
		}
	}
	return stamps
}

// KeeperConfig is what a Keeper needs.
type KeeperConfig struct {
	Dir     string
	Key     keyring.Secret  // opens the key file
	Machine keyring.Subject // this machine, as its province finds it
	// Stamps returns the stamps of the current passwords that may have a slot, by handle.
	Stamps func() map[string]string
	// Province returns the key of the province that the office has joined, or nil.
	Province func() ed25519.PublicKey
	Rand     io.Reader
	Log      *slog.Logger
}

// Keeper keeps the slots of a protected machine in step with its officers' passwords and with its province. It
// implements auth.Observer.
type Keeper struct {
	cfg    KeeperConfig
	wake   loop.Signal
	opened loop.Signal // notified after each call of change

	mu sync.Mutex // held while the key file is changed

	escrowed ed25519.PublicKey // the province that the last pass found; only the loop uses it
}

// NewKeeper returns a Keeper.
func NewKeeper(cfg KeeperConfig) *Keeper {
	return &Keeper{cfg: cfg, wake: loop.NewSignal(), opened: loop.NewSignal()}
}

// change opens the key file again, because a command may have changed it since the node started.
func (k *Keeper) change(apply func(*keyring.Ring) error) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	defer k.opened.Notify()
	ring, err := keyring.Open(k.cfg.Dir, k.cfg.Rand, k.cfg.Key)
	if err != nil {
		return err
	}
	return apply(ring)
}

// stale returns a test for the slots of passwords that may no longer have one.
func (k *Keeper) stale() func(keyring.Slot) bool {
	current := slices.Collect(maps.Values(k.cfg.Stamps()))
	return func(slot keyring.Slot) bool {
		return isOfficer(slot) && !slices.Contains(current, strings.TrimPrefix(slot.Label, officerPrefix))
	}
}

// PasswordEntered gives a password a slot if it has none and there is room, in place of those that are stale. A failure
// doesn't keep the officer from working: the settings show that she has no slot, and her next sign-in tries again.
func (k *Keeper) PasswordEntered(stamp, password string) {
	if !slices.Contains(slices.Collect(maps.Values(k.cfg.Stamps())), stamp) {
		return
	}
	err := k.change(func(ring *keyring.Ring) error {
		stale, slots := k.stale(), ring.Protection()
		slots.Slots = slices.DeleteFunc(slots.Slots, stale)
		if taken := officerSlots(slots); slices.Contains(taken, stamp) || len(taken) >= MaxOfficers {
			return nil
		}
		return ring.Swap(keyring.TypedPassword(password), officerPrefix+stamp, stale)
	})
	if err != nil {
		k.cfg.Log.Error("an officer's password can't be added to the key file", "error", err)
	}
	k.wake.Notify() // The password may have been replaced in the meantime.
}

// PasswordRemoved has the loop remove the password's slot.
func (k *Keeper) PasswordRemoved() { k.wake.Notify() }

// Loops returns the Keeper's background work. changed fires when the office may have joined a province.
func (k *Keeper) Loops(changed func() <-chan struct{}) []loop.Loop {
	return []loop.Loop{
		{ // The timer is for a collided account that is settled without a change of its roles.
			Name: "protection.passwords", Wake: k.wake, Every: time.Hour,
			Run: func(context.Context) error { return k.RemoveStale() },
		},
		{
			Name: "protection.escrow", Every: time.Hour, Changed: []func() <-chan struct{}{changed},
			Run: func(context.Context) error { return k.FollowProvince() },
		},
	}
}

// RemoveStale removes the slots of passwords that were replaced, or whose officer has left or may no longer unlock.
func (k *Keeper) RemoveStale() error {
	return k.change(func(ring *keyring.Ring) error { return removeSlots(ring, k.stale()) })
}

// FollowProvince gives the office's province a slot, unless it has one.
func (k *Keeper) FollowProvince() error {
	province := k.cfg.Province()
	if province == nil || province.Equal(k.escrowed) {
		return nil
	}
	err := k.escrow(province, false)
	if err == nil {
		k.escrowed = province
	}
	return err
}

// escrow makes the province's slot. With renew it replaces a good one too, so that an earlier answer is spent.
func (k *Keeper) escrow(province ed25519.PublicKey, renew bool) error {
	secret, err := keyring.EscrowTo(province, k.cfg.Machine)
	if err != nil {
		return err
	}
	return k.change(func(ring *keyring.Ring) error {
		for _, slot := range ring.Protection().Slots {
			if recipient, ok := ring.Recipient(slot.Number); ok && recipient.SameRecipient(secret) && !renew {
				return nil
			}
		}
		return ring.Swap(secret, "", func(slot keyring.Slot) bool { return slot.Is(keyring.Escrow) })
	})
}
