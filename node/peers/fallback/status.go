package fallback

import (
	"context"
	"crypto/ed25519"
	"reflect"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// lookEvery is how often a main machine that isn't connected is asked whether it is locked.
const lookEvery = 15 * time.Second

// Found notes where discovery has found a machine. A locked main machine may have got a new address that morning.
func (c *Caller) Found(key ed25519.PublicKey, address string) {
	if c == nil {
		return
	}
	claims, _ := c.cfg.Self.Directory.ByPeerKey(key)
	c.mu.Lock()
	defer c.mu.Unlock()
	if claims.Role == identity.RoleBox && c.nearby[string(key)] != address {
		c.nearby[string(key)] = address
		c.wakeLook.Notify()
	}
}

// look asks the main machine whether it is locked, unless it is connected.
func (c *Caller) look(ctx context.Context) error {
	mains := c.mains()
	locked := !slices.ContainsFunc(mains, isThere) && slices.ContainsFunc(mains, func(main replica.State) bool {
		c.mu.Lock()
		addresses := slices.Compact([]string{c.nearby[string(main.PeerKey)], main.Address})
		c.mu.Unlock()
		return slices.ContainsFunc(addresses, func(address string) bool {
			return address != "" && c.cfg.IsLocked(ctx, address, main.PeerKey)
		})
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	if locked != c.locked && ctx.Err() == nil { // The last heartbeat before a shutdown keeps what was seen.
		c.locked = locked
		c.wake.Notify()
	}
	return nil
}

func (c *Caller) nextLook() time.Duration {
	if slices.ContainsFunc(c.mains(), isThere) {
		return time.Hour // A lost connection wakes the loop.
	}
	return lookEvery
}

// report updates what the page and the heartbeats say. The province hears of a lock only once the calls are due,
// because a protected main machine is locked for some minutes on every morning.
func (c *Caller) report(due bool, usable []datadir.Peer) {
	var status *MainMachine
	if (due || !c.timing.connected) && (len(c.mains()) > 0 || len(usable) > 0) {
		status = c.describe(due, usable)
	}
	c.mu.Lock()
	locked := c.locked && !c.timing.connected
	if status != nil {
		status.Locked = locked
	}
	newStatus, newReport := !reflect.DeepEqual(status, c.status), c.reports != (locked && due)
	c.status, c.reports = status, locked && due
	c.mu.Unlock()
	if newStatus {
		c.cfg.Syncer().Announce()
	}
	if newReport {
		c.cfg.SendHeartbeat()
	}
}

func (c *Caller) describe(due bool, usable []datadir.Peer) *MainMachine {
	status := &MainMachine{}
	isOpen := true
	if len(usable) > 0 { // An office has the same terms for all servers.
		status.RecordsOnly = isMetered(usable[0])
		if terms := usable[0].Terms; terms != nil {
			status.Hours = terms.Hours
		}
		isOpen = c.peerOf(usable[0]).Terms.Allows(c.cfg.Now())
	}
	switch {
	case slices.ContainsFunc(c.cfg.Syncer().Peers(), func(peer replica.State) bool {
		return peer.Connected && c.is(peer.Device, identity.RoleHub)
	}):
		status.Sending = SendingDirect
	case c.ownServers:
		status.Sending = SendingCalling
	case len(usable) == 0:
		status.Sending = SendingNone
	case !isOpen:
		status.Sending = SendingClosed
	case due:
		status.Sending = SendingCalling
	default:
		status.Sending = SendingWaiting
	}
	return status
}

// Status returns how this PC's saves travel without the main machine, or nil while that is connected.
func (c *Caller) Status() *MainMachine {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.status
}

// ReportsLocked reports whether this PC's heartbeats should say that its main machine is locked.
func (c *Caller) ReportsLocked() bool {
	if c == nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reports
}

// ReliesOnMain reports whether this is a PC that has no connection of its own to the province.
func (c *Caller) ReliesOnMain() bool { return c != nil && !c.ownServers }
