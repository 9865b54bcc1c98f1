package testkit

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// Node is an engine on its own store.
type Node struct {
	*engine.Bare
	ID    crdt.Device
	Clock *Clock // its copies share it

	world     *World
	dir       string
	key       ed25519.PrivateKey
	config    engine.Config
	savesLeft int // until SaveIn fails; negative if it doesn't
}

func (n *Node) open() {
	n.world.t.Helper()
	n.Bare = OpenEngine(n.world.t, n.dir, n.key, n.config)
	n.Figures().Wait()
}

// Restart closes the engine and its store, and opens them again.
func (n *Node) Restart() {
	n.world.t.Helper()
	Check(n.world.t, n.Close())
	n.open()
}

// Reads runs f and counts the items that it reads from the store in its own goroutine. What the engine reads in the
// background meanwhile, as it does after every start, doesn't count.
func (n *Node) Reads(f func()) (count int) {
	n.Store.OnRead(func(int) {
		// The bracket tells this method's frame from that of the callback, which is on every reader's stack.
		if bytes.Contains(debug.Stack(), []byte("testkit.(*Node).Reads(")) {
			count++
		}
	})
	defer n.Store.OnRead(func(int) {})
	f()
	return count
}

// RestartWithStampsOnly is like Restart. With true, saves then carry no time, as those of earlier releases don't.
func (n *Node) RestartWithStampsOnly(only bool) {
	n.world.t.Helper()
	if n.config.Doubted = n.Clock.doubted.Load; only {
		n.config.Doubted = nil
	}
	n.Restart()
}

// RestartWithPositionalIDs is like Restart. With true, new records then get the ids that releases up to 1.0.0 give.
func (n *Node) RestartWithPositionalIDs(positional bool) {
	n.world.t.Helper()
	n.config.PositionalIDs = positional
	n.Restart()
}

// RestartWithDigit is like Restart. The machine then numbers its records.
func (n *Node) RestartWithDigit(digit int) {
	n.world.t.Helper()
	n.config.Series = func() (engine.Series, error) { return engine.Series{Letters: "BL", Digit: digit}, nil }
	n.Restart()
}

// RestartWith is like Restart, with another pack.
func (n *Node) RestartWith(pack *schema.Pack) {
	n.world.t.Helper()
	n.config.Pack = pack
	n.Restart()
}

// Backup copies the node's directory as it is now, and returns a function that opens that copy as a further node with
// the same key. That is a restored machine, or a second copy of one that still runs. It begins logs of its own.
func (n *Node) Backup() (open func() *Node) { return n.copy(true) }

// Image is like Backup, for a whole disk: the node that it opens can't tell that it is a copy, and goes on in its logs.
func (n *Node) Image() (open func() *Node) { return n.copy(false) }

func (n *Node) copy(notices bool) (open func() *Node) {
	w := n.world
	w.t.Helper()
	dir := w.t.TempDir()
	Check(w.t, n.Close())
	Check(w.t, os.CopyFS(dir, os.DirFS(n.dir)))
	n.open()
	return func() *Node {
		w.t.Helper()
		w.nodes++
		restored := &Node{Clock: n.Clock, ID: n.ID, world: w, dir: dir, key: n.key, config: n.config, savesLeft: -1}
		restored.config.Rand = rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, "node ", w.nodes)))
		restored.config.Elsewhere = func(kept []byte) ([]byte, bool, error) {
			return []byte(dir), notices && string(kept) != dir, nil
		}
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
	slices.SortFunc(receipt.Heads, func(a, b identity.LogHead) int { return a.Log.Compare(b.Log) })
	Check(n.world.t, receipt.Sign(n.Sign))
	return receipt
}

// Write saves one change at an office, and returns the ID of its record.
func (n *Node) Write(change engine.Change) crdt.RecordID {
	n.world.t.Helper()
	save := engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{change}}
	if c, known := cmp.Or(n.config.Pack, Pack(n.world.t)).Collection(change.Collection); known && c.Erasable() {
		save.Keeper = c.KeptBy // Tests of erasure fill every register that may name a citizen.
	}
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

// Obey applies a checkpoint at an office, as the next one of its scope. It fills in the place, and a missing time.
func (n *Node) Obey(c crdt.Checkpoint) {
	n.world.t.Helper()
	c.Scope, c.At = n.config.Scopes[0], crdt.Cite{Epoch: 1, Index: 1}
	c.TimeMS = cmp.Or(c.TimeMS, n.world.Now().UnixMilli())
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
