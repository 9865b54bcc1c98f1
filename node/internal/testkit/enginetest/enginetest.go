// Package enginetest gives tests real engines on temporary stores, without a daemon, Raft or a network.
//
// A [World] is a set of nodes with one clock, which moves only when the test says so. Its province commits saves as a
// single-member cluster would, and can be told to fail half way. [World.Sync] stands for a contact between two nodes.
package enginetest

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// Start is where a world's clock begins: Monday, 23 November 2026, at 09:30 in Vietnam.
var Start = time.Date(2026, 11, 23, 2, 30, 0, 0, time.UTC)

// ProvinceScope is the province's own scope.
const ProvinceScope crdt.Scope = "p/04"

// ErrInterrupted is what [Node.SaveIn] returns after [Node.FailAfter].
var ErrInterrupted = errors.New("the save was interrupted")

var loadPack = sync.OnceValues(func() (*schema.Pack, error) { return packs.Commune() })

// Pack returns the built-in pack. All tests share it, so they must not change it.
func Pack(t testing.TB) *schema.Pack {
	t.Helper()
	pack, err := loadPack()
	Check(t, err)
	return pack
}

// Check ends the test if err isn't nil.
func Check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Must returns v, and panics if err isn't nil.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Equal fails the test unless got and want print alike.
func Equal(t testing.TB, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// Refused fails the test unless err is an error with the given code.
func Refused(t testing.TB, what string, err error, code node.Code) {
	t.Helper()
	if err == nil || node.CodeOf(err) != code {
		t.Errorf("%s: got the error %v, want one with the code %s", what, err, code)
	}
}

// World is a set of nodes that know each other's roles.
type World struct {
	// Pack is what the nodes use that are added from now on. It is the built-in one if nil.
	Pack *schema.Pack

	t       testing.TB
	elapsed atomic.Int64
	roles   sync.Map // identity.Role by crdt.Device
	nodes   int
}

// New returns a world without nodes. The nodes that are added are closed when the test ends.
func New(t testing.TB) *World { return &World{t: t} }

// Now returns the world's time.
func (w *World) Now() time.Time { return Start.Add(time.Duration(w.elapsed.Load())) }

// Advance moves the clock.
func (w *World) Advance(d time.Duration) { w.elapsed.Add(int64(d)) }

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
	seed := sha256.Sum256(fmt.Append(nil, "node ", w.nodes))
	n := &Node{world: w, dir: w.t.TempDir(), key: ed25519.NewKeyFromSeed(seed[:]), savesLeft: -1}
	n.ID = identity.DeviceOf(identity.Public(n.key))
	n.config = engine.Config{
		Pack: cmp.Or(w.Pack, Pack(w.t)), Role: role, Scopes: scopes, RoleOf: w.roleOf, Now: w.Now,
		Rand: rand.NewChaCha8(seed),
	}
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

// Node is an engine on its own store.
type Node struct {
	*engine.Bare
	ID crdt.Device

	world     *World
	dir       string
	key       ed25519.PrivateKey
	config    engine.Config
	savesLeft int // until SaveIn fails; negative if it doesn't
}

func (n *Node) open() {
	n.world.t.Helper()
	var err error
	n.Bare, err = engine.OpenBare(n.dir, n.key, n.config)
	Check(n.world.t, err)
	n.Figures().Wait()
}

// Restart closes the engine and its store, and opens them again.
func (n *Node) Restart() {
	n.world.t.Helper()
	Check(n.world.t, n.Close())
	n.open()
}

// RestartWith is like Restart, with another pack.
func (n *Node) RestartWith(pack *schema.Pack) {
	n.world.t.Helper()
	n.config.Pack = pack
	n.Restart()
}

// Backup copies the node's directory as it is now, and returns a function that opens that copy as a further node with
// the same key. That is a restored machine, or a second copy of one that still runs. It begins logs of its own.
func (n *Node) Backup() (open func() *Node) {
	w := n.world
	w.t.Helper()
	dir := w.t.TempDir()
	Check(w.t, n.Close())
	Check(w.t, os.CopyFS(dir, os.DirFS(n.dir)))
	n.open()
	return func() *Node {
		w.t.Helper()
		w.nodes++
		restored := &Node{ID: n.ID, world: w, dir: dir, key: n.key, config: n.config, savesLeft: -1}
		restored.config.Rand = rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, "node ", w.nodes)))
		restored.config.Elsewhere = func(kept []byte) ([]byte, bool, error) { return []byte(dir), string(kept) != dir, nil }
		restored.open()
		w.t.Cleanup(func() { Check(w.t, restored.Close()) })
		return restored
	}
}

// Sign signs a message with the node's key.
func (n *Node) Sign(message []byte) []byte { return ed25519.Sign(n.key, message) }

// Receipt returns the node's signed receipt for all that it holds in a scope.
func (n *Node) Receipt(scope crdt.Scope) *identity.Receipt {
	n.world.t.Helper()
	receipt := &identity.Receipt{Signer: n.ID, Scope: scope, HubEpoch: 1, Index: Must(n.Applied())}
	for log, head := range Must(n.Heads(scope)) {
		receipt.Heads = append(receipt.Heads, identity.LogHead{Log: log, Head: head})
	}
	order.Sort(receipt.Heads, func(a, b identity.LogHead) int { return a.Log.Compare(b.Log) })
	Check(n.world.t, receipt.Sign(n.Sign))
	return receipt
}

// Write saves one change at an office, and returns the ID of its record.
func (n *Node) Write(change engine.Change) crdt.RecordID {
	n.world.t.Helper()
	save := engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{change}}
	ids, err := n.Save(n.world.t.Context(), save)
	Check(n.world.t, err)
	return ids[0]
}

// Create saves a new record at an office.
func (n *Node) Create(collection string, values map[string]any) crdt.RecordID {
	n.world.t.Helper()
	return n.Write(engine.Change{Collection: collection, Values: values})
}

// Edit saves some fields of a record at an office.
func (n *Node) Edit(collection string, id crdt.RecordID, values map[string]any) {
	n.world.t.Helper()
	n.Write(engine.Change{Collection: collection, Record: &id, Values: values})
}

// All returns the records of a collection.
func (n *Node) All(collection string) (all []engine.Placed) {
	n.world.t.Helper()
	Check(n.world.t, n.EachPlaced(collection, func(record engine.Placed) error {
		all = append(all, record)
		return nil
	}))
	return all
}

// Log returns the log in which the node's officers write. They must have saved something.
func (n *Node) Log() crdt.LogID {
	n.world.t.Helper()
	for log := range Must(n.Heads(n.config.Scopes[0])) {
		if log.Device == n.ID && log.Class == crdt.ClassRecords {
			return log
		}
	}
	n.world.t.Fatal("the node has saved nothing")
	return crdt.LogID{}
}

// Obey applies a checkpoint at an office, as the next one of its scope. It fills in the place and the time.
func (n *Node) Obey(c crdt.Checkpoint) {
	n.world.t.Helper()
	c.Scope, c.At, c.TimeMS = n.config.Scopes[0], crdt.Cite{Epoch: 1, Index: 1}, n.world.Now().UnixMilli()
	if held := n.Authority(c.Scope); held != nil {
		c.At.Index, c.Prev = held.Newest.Index+1, held.Hash()
	}
	Check(n.world.t, n.ApplyCheckpoint(&c, wire.CheckpointHash(Must(wire.EncodeCheckpoint(&c)))))
}

// Revocation returns a checkpoint that hides everything that the node has written.
func (n *Node) Revocation() crdt.Checkpoint {
	return crdt.Checkpoint{Cuts: []crdt.Cut{{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: n.ID}, Epoch: 1}}}
}

// FailAfter makes SaveIn fail once, as soon as it has committed the given number of further saves. If that is the
// last save of a call, everything is committed and the caller still gets an error, as when an answer is lost.
func (n *Node) FailAfter(saves int) { n.savesLeft = saves }

// SaveIn commits a province's saves for its communes, one after the other.
func (n *Node) SaveIn(ctx context.Context, saves []engine.Save) (ids [][]crdt.RecordID, err error) {
	for _, save := range saves {
		if n.savesLeft == 0 {
			break
		}
		segment, created, err := n.Compose(ctx, save)
		if err == nil && segment != nil {
			err = n.ApplySegments(Must(n.Applied())+1, []*wire.Segment{segment})
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, created)
		n.savesLeft--
	}
	if n.savesLeft == 0 {
		n.savesLeft = -1
		return nil, ErrInterrupted
	}
	return ids, nil
}
