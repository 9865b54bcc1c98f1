// Package online knows whether what is saved on an office's machine reaches the province now.
//
// A connection to a colleague doesn't count, and a connection that has died looks open for minutes. So a machine is
// online only while it or its main machine is connected to the province, and no save has gone unanswered.
package online

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// The states of a [ProvinceLink].
const (
	connected  = "connected"
	unanswered = "unanswered"
	down       = "down"
	unknown    = "unknown"
)

// patience is how long a peer may send nothing while a save waits. It is twice a receipt's budget on a bad link.
const patience = 20 * time.Second

// Watch follows one machine's way to its province.
type Watch struct {
	Peers  func() []replica.State
	RoleOf func(crdt.Device) (identity.Role, bool)
	// OfMain returns what the main machine has last said of its own way, or nil.
	OfMain  func() *ProvinceLink
	Unsent  func() (count int, oldestMS *int64, err error)
	Elapsed func() time.Duration
	// Changed has the changes of the peers and of the records.
	Changed []func() <-chan struct{}
	// Announce is called when a save has gone unanswered, and when that has ended.
	Announce func()

	silent atomic.Bool

	// Only follow uses these.
	waiting  bool
	heardMS  int64         // the peer's last message when the wait began
	deadline time.Duration // by Elapsed
}

// Part returns what the watch adds to an office's machine.
func (w *Watch) Part() part.Part {
	return part.Part{Name: "online", Loops: []loop.Loop{
		{Name: "online.follow", Run: w.follow, Changed: w.Changed, Next: w.next},
	}}
}

// Link returns the present state. It is nil on a nil Watch, which a server has.
func (w *Watch) Link() *ProvinceLink {
	if w == nil {
		return nil
	}
	link, _ := w.way()
	if link.State == connected && w.silent.Load() {
		link.State = unanswered
	}
	return &link
}

// contact sums up the peers of one role.
type contact struct {
	connected, refuses bool
	lastMS             int64
}

// way returns the state of the connections, and the peers to which saves go first.
func (w *Watch) way() (ProvinceLink, contact) {
	byRole := map[identity.Role]contact{}
	for _, peer := range w.Peers() {
		role, _ := w.RoleOf(peer.Device)
		c := byRole[role]
		c.connected, c.refuses = c.connected || peer.Connected, c.refuses || len(peer.Held) > 0
		if peer.LastContactMS != nil {
			c.lastMS = max(c.lastMS, *peer.LastContactMS)
		}
		byRole[role] = c
	}
	servers, main, said := byRole[identity.RoleHub], byRole[identity.RoleBox], w.OfMain()
	switch {
	case servers.connected:
		return ProvinceLink{State: connected, Refuses: servers.refuses}, servers
	case said != nil && said.State == down:
		return ProvinceLink{State: down, SinceMS: max(servers.lastMS, said.SinceMS)}, main
	case !main.connected:
		return ProvinceLink{State: down, SinceMS: max(servers.lastMS, main.lastMS)}, main
	case said != nil && (said.State == connected || said.State == unanswered):
		return ProvinceLink{State: said.State, Refuses: said.Refuses || main.refuses}, main
	}
	return ProvinceLink{State: unknown}, main
}

// follow notices a peer that says nothing although a save waits. Any message renews its time, since a backlog may take
// long, and a refusal is an answer too.
func (w *Watch) follow(context.Context) (err error) {
	link, first := w.way()
	unsent := 0
	if link.State == connected && !link.Refuses {
		unsent, _, err = w.Unsent()
	}
	if !w.waiting || first.lastMS != w.heardMS {
		w.heardMS, w.deadline = first.lastMS, w.Elapsed()+patience
	}
	w.waiting = unsent > 0
	if silent := w.waiting && w.Elapsed() >= w.deadline; w.silent.Swap(silent) != silent {
		w.Announce()
	}
	return err
}

// next sets no timer unless a save waits, so that an idle machine isn't woken.
func (w *Watch) next() time.Duration {
	if !w.waiting {
		return 0
	}
	return patience / 4
}
