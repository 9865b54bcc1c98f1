package testkit

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// ErrInterrupted is what [Node.SaveIn] returns after [Node.FailAfter].
var ErrInterrupted = errors.New("the save was interrupted")

// World is a set of nodes that know each other's roles.
type World struct {
	// Pack is what the nodes use that are added from now on. It is the built-in one if nil.
	Pack *schema.Pack

	t       testing.TB
	elapsed atomic.Int64
	roles   sync.Map // identity.Role by crdt.Device
	nodes   int
}

// NewWorld returns a world without nodes. The nodes that are added are closed when the test ends.
func NewWorld(t testing.TB) *World { return &World{t: t} }

// Now returns the world's time.
func (w *World) Now() time.Time { return Start.Add(time.Duration(w.elapsed.Load())) }

// Advance moves the clock.
func (w *World) Advance(d time.Duration) { w.elapsed.Add(int64(d)) }

// Clock is one node's time. It is the world's until a test makes it wrong.
type Clock struct {
	world   *World
	ahead   atomic.Int64
	doubted atomic.Bool
}

// Now returns the node's time.
func (c *Clock) Now() time.Time { return c.world.Now().Add(time.Duration(c.ahead.Load())) }

// Shift sets how far the node's time is ahead of the world's.
func (c *Clock) Shift(ahead time.Duration) { c.ahead.Store(int64(ahead)) }

// Doubt sets whether the node doubts its time.
func (c *Clock) Doubt(doubted bool) { c.doubted.Store(doubted) }

// Province adds the server of a province that has the communes with the given codes.
func (w *World) Province(communes ...string) *Node {
	scopes := []crdt.Scope{ProvinceScope}
	for _, code := range communes {
		scopes = append(scopes, crdt.Scope("c/"+code))
	}
	return w.add(identity.RoleHub, scopes...)
}

// Box adds the box of a commune's office.
func (w *World) Box(commune string) *Node { return w.add(identity.RoleBox, crdt.Scope("c/"+commune)) }

// Laptop adds a laptop of a commune's office.
func (w *World) Laptop(commune string) *Node {
	return w.add(identity.RoleLaptop, crdt.Scope("c/"+commune))
}

// Impostor adds a machine that is certified as a commune's box, but whose [Node.SaveIn] writes what a province does.
func (w *World) Impostor(commune string) *Node {
	n := w.add(identity.RoleHub, crdt.Scope("c/"+commune))
	w.roles.Store(n.ID, identity.RoleBox)
	return n
}

func (w *World) add(role identity.Role, scopes ...crdt.Scope) *Node {
	w.t.Helper()
	w.nodes++
	n := &Node{world: w, dir: w.t.TempDir(), key: Key(fmt.Sprint("node ", w.nodes)), savesLeft: -1}
	n.ID = identity.DeviceOf(identity.Public(n.key))
	n.config = engine.Config{Pack: w.Pack, Role: role, Scopes: scopes, RoleOf: w.roleOf}
	n.Clock = &Clock{world: w}
	n.config.Now, n.config.Doubted = n.Clock.Now, n.Clock.doubted.Load
	n.config.Rand = rand.NewChaCha8([32]byte(n.key.Seed())) // It goes on after a restart.
	w.roles.Store(n.ID, role)
	n.open()
	w.t.Cleanup(func() { Check(w.t, n.Close()) })
	return n
}

func (w *World) roleOf(device crdt.Device) (identity.Role, bool) {
	stored, _ := w.roles.Load(device)
	role, known := stored.(identity.Role)
	return role, known
}

// Sync gives each of two nodes the entries and the receipt of the other, in the scopes that they share.
func (w *World) Sync(a, b *Node) {
	w.t.Helper()
	w.Push(a, b)
	w.Push(b, a)
	for _, scope := range sharedScopes(a, b) {
		Check(w.t, a.StoreReceipt(b.Receipt(scope)))
		Check(w.t, b.StoreReceipt(a.Receipt(scope)))
	}
}

// Push gives one node the entries of another. No receipt comes back, as with a USB drive that goes one way.
func (w *World) Push(from, to *Node) {
	w.t.Helper()
	for _, scope := range sharedScopes(from, to) {
		held := Must(to.Heads(scope))
		for log, head := range Must(from.Heads(scope)) {
			for seq := held[log].Seq; seq < head.Seq; {
				segment := Must(from.Segment(log, seq, head.Seq))
				Check(w.t, to.Ingest(w.t.Context(), []*wire.Segment{segment}))
				seq = segment.Last()
			}
		}
	}
}

func sharedScopes(a, b *Node) []crdt.Scope {
	return slices.DeleteFunc(slices.Clone(a.config.Scopes), func(scope crdt.Scope) bool {
		return !slices.Contains(b.config.Scopes, scope)
	})
}
