package engine

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// replica is what writes and reads sticks on a townsman's engine.
func (n *townsman) replica() *replica.Replica {
	n.t.Helper()
	r, err := replica.New(replica.Config{
		Root: n.root, Certificate: n.certificate, Directory: n.directory, Scopes: n.claims.Scopes,
		Log: n.Engine, Ingest: n.Ingest, Hear: n.Engine, Notes: n.Engine,
		Sign: func(_ context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error) {
			r := &identity.Receipt{Signer: n.device, Scope: scope, Heads: heads}
			return r, r.Sign(func(m []byte) []byte { return ed25519.Sign(n.key, m) })
		},
		Now: func() time.Time { return n.now }, Rand: rand.NewChaCha8([32]byte{}),
	})
	if err != nil {
		n.t.Fatal(err)
	}
	return r
}

// A stick that lay in a coat pocket for some months comes again, and is read once more.
// Meanwhile the office has compacted what it brought.
func TestAnOldStickIsReadAfterCompaction(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	w := newTown(t)
	laptop := w.join("laptop", oldIDEngine(t, "laptop", identity.RoleLaptop, others))
	box := w.join("box", oldIDEngine(t, "box", identity.RoleBox, others))
	for _, n := range []*townsman{laptop, box} {
		for _, m := range []*townsman{laptop, box} {
			if _, err := n.directory.Add(m.certificate); err != nil {
				t.Fatal(err)
			}
		}
	}
	var sticks []replica.Carrying
	for range 3 {
		laptop.create(map[string]any{"subject": "Việc"})
		o := replica.Order{To: []crdt.Device{box.device}, Room: 1 << 20}
		wrote, err := laptop.replica().Write(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		sticks = append(sticks, replica.Carrying{By: laptop.device, Certificate: laptop.certificate, Counter: wrote.Counter, Scopes: wrote.Scopes, Messages: wrote.Messages})
	}
	for range 2 {
		for i, s := range sticks {
			if took, err := box.replica().Take(t.Context(), s); err != nil {
				t.Fatalf("stick %d: %+v, %v", i, took, err)
			}
		}
	}
	box.checkpoint((&province{}).floor(box.peer))
	if n := box.compact(); n != 3 {
		t.Fatalf("%d entries dropped", n)
	}
	for i, s := range sticks {
		if took, err := box.replica().Take(t.Context(), s); err != nil {
			t.Errorf("after compaction, stick %d, which was taken before: %+v, %v", i, took, err)
		}
	}
}

// A laptop comes back after months away, with entries of a colleague whom it met meanwhile,
// and so with a new receipt of its own: it says how far it holds the box's log, which the
// box has compacted past that. (TestALapsedDeviceComesBack has no colleague.)
func TestALapsedLaptopHasSignedMeanwhile(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	w := newTown(t)
	laptop := w.join("laptop", oldIDEngine(t, "laptop", identity.RoleLaptop, others))
	colleague := w.join("colleague", oldIDEngine(t, "colleague", identity.RoleLaptop, others))
	box := w.join("box", oldIDEngine(t, "box", identity.RoleBox, others))
	for i := range 3 {
		box.create(map[string]any{"subject": fmt.Sprint("Chung ", i)})
	}
	w.meet(laptop, box, toTheEnd)
	for i := range 3 { // while the laptop is away
		box.create(map[string]any{"subject": fmt.Sprint("Sau ", i)})
	}
	floor := (&province{}).floor(box.peer)
	box.checkpoint(floor)
	if n := box.compact(); n != 6 {
		t.Fatalf("%d entries dropped", n)
	}
	colleague.create(map[string]any{"subject": "Của đồng nghiệp"})
	w.meet(colleague, laptop, toTheEnd)
	laptop.create(map[string]any{"subject": "Của máy xách tay"})
	laptop.checkpoint(floor)

	w.partly = true
	w.meet(laptop, box, toTheEnd)
	if n := box.search(Query{}).Total; n != 8 {
		t.Errorf("the box shows %d records; want its 6, the laptop's and the colleague's", n)
	}
}

// A laptop that was away, or is new, has no line but to a box that has compacted. What it
// writes reaches the province all the same; what the box has dropped it gets by a stick of the
// province's, while the line to the box holds, and from then on the box's saves come again.
func TestAStickBringsWhatTheBoxHasCompacted(t *testing.T) {
	for name, away := range map[string]bool{"away": true, "new": false} {
		t.Run(name, func(t *testing.T) {
			others := map[crdt.Device]identity.Role{}
			w := newTown(t)
			laptop := w.join("laptop", oldIDEngine(t, "laptop", identity.RoleLaptop, others))
			box := w.join("box", oldIDEngine(t, "box", identity.RoleBox, others))
			hub := w.join("hub", oldIDEngine(t, "hub", identity.RoleHub, others))
			colleague := w.join("colleague", oldIDEngine(t, "colleague", identity.RoleLaptop, others))
			write := func() {
				box.create(map[string]any{"subject": "Hộp"})
				colleague.create(map[string]any{"subject": "Đồng nghiệp"})
				w.meet(colleague, box, toTheEnd)
			}
			write()
			if away {
				w.meet(laptop, box, toTheEnd)
			}
			write()
			w.meet(hub, box, toTheEnd)
			floor := (&province{}).floor(box.peer)
			for _, n := range w.nodes {
				n.checkpoint(floor)
			}
			if n := box.compact(); n != 4 {
				t.Fatalf("%d entries dropped", n)
			}
			laptop.create(map[string]any{"subject": "Máy xách tay"})
			w.partly = true
			for range refusedOften + 2 {
				w.meet(laptop, box, toTheEnd)
				w.meet(hub, box, toTheEnd)
			}
			if n := hub.search(Query{}).Total; n != 5 {
				t.Errorf("the province has %d records; want 5", n)
			}

			x, y := laptop.begin(box), box.begin(laptop)
			x.far, y.far = y, x
			w.talk(x, y, toTheEnd)
			laptop.read(hub)
			x.dirty = true
			w.talk(x, y, toTheEnd)
			box.create(map[string]any{"subject": "Mới"})
			y.dirty = true
			w.talk(x, y, toTheEnd)
			if n := laptop.search(Query{}).Total; n != 6 || len(y.s.HeldBack()) > 0 {
				t.Errorf("the laptop shows %d records; want 6; the box holds back %v", n, y.s.HeldBack())
			}
			if n, _, err := laptop.Unsent(); n != 1 || err != nil {
				t.Errorf("%d unsent, %v; want the box's newest alone", n, err)
			}
		})
	}
}

// A laptop that waits for what the box has compacted is shown all the same that its saves are
// at the office: whether or not the box still has the hash up to which the laptop holds a log.
func TestWhoWaitsForTheProvinceHasTheBoxesReceipt(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	w := newTown(t)
	laptop := w.join("laptop", oldIDEngine(t, "laptop", identity.RoleLaptop, others))
	colleague := w.join("colleague", oldIDEngine(t, "colleague", identity.RoleLaptop, others))
	box := w.join("box", oldIDEngine(t, "box", identity.RoleBox, others))
	box.create(map[string]any{"subject": "Hộp"})
	colleague.create(map[string]any{"subject": "Đồng nghiệp"})
	w.meet(colleague, box, toTheEnd)
	w.meet(laptop, box, toTheEnd)
	colleague.create(map[string]any{"subject": "Đồng nghiệp"})
	w.meet(laptop, colleague, toTheEnd) // of its log the box will know no seal there
	box.create(map[string]any{"subject": "Hộp"})
	colleague.create(map[string]any{"subject": "Đồng nghiệp"})
	w.meet(colleague, box, toTheEnd)
	floor := (&province{}).floor(box.peer)
	box.checkpoint(floor)
	laptop.checkpoint(floor)
	if n := box.compact(); n != 5 {
		t.Fatalf("%d entries dropped", n)
	}
	w.partly = true
	for i := range refusedOften + 2 {
		laptop.create(map[string]any{"subject": "Máy xách tay"})
		w.meet(laptop, box, toTheEnd)
		if !laptop.hasReceipt(box, uint64(i+1)) {
			t.Errorf("save %d: no receipt of the box's", i+1)
		}
	}
}

// hasReceipt says whether a townsman holds another's receipt for an own entry.
func (n *townsman) hasReceipt(by *townsman, seq uint64) bool {
	n.t.Helper()
	receipts, err := n.Receipts(testScope)
	if err != nil {
		n.t.Fatal(err)
	}
	return slices.ContainsFunc(receipts, func(r *identity.Receipt) bool {
		return r.Signer == by.device && r.Covers(crdt.Dot{Log: n.ownLog(crdt.ClassRecords), Seq: seq})
	})
}

// read takes in a stick that another townsman writes.
func (n *townsman) read(from *townsman) {
	n.t.Helper()
	if _, err := from.directory.Add(n.certificate); err != nil {
		n.t.Fatal(err)
	}
	wrote, err := from.replica().Write(n.t.Context(), replica.Order{To: []crdt.Device{n.device}, Room: 1 << 20})
	if err != nil {
		n.t.Fatal(err)
	}
	if _, err := n.replica().Take(n.t.Context(), replica.Carrying{
		By: from.device, Certificate: from.certificate, Counter: wrote.Counter, Scopes: wrote.Scopes, Messages: wrote.Messages,
	}); err != nil {
		n.t.Fatal(err)
	}
}

// A device that begins with a snapshot has heads and no entries below them. Its first line to a
// province, which has receipts of devices that signed long ago, ends with the same error.
func TestALineAfterASnapshot(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	w := newTown(t)
	hub := w.join("hub", oldIDEngine(t, "hub", identity.RoleHub, others))
	box := w.join("box", oldIDEngine(t, "box", identity.RoleBox, others))
	old := w.join("old", oldIDEngine(t, "old", identity.RoleLaptop, others))
	for i := range 3 {
		box.create(map[string]any{"subject": fmt.Sprint("Đầu ", i)})
	}
	w.meet(box, hub, toTheEnd)
	w.meet(old, hub, toTheEnd) // it signs for 3, and is put away
	for i := range 3 {
		box.create(map[string]any{"subject": fmt.Sprint("Sau ", i)})
	}
	w.meet(box, hub, toTheEnd)
	records, floor := box.snapshotOf()
	fresh := w.join("fresh", oldIDEngine(t, "fresh", identity.RoleBox, others))
	if err := fresh.InstallSnapshot(t.Context(), each(records), floor); err != nil {
		t.Fatal(err)
	}
	fresh.settle()
	if _, err := fresh.directory.Add(box.certificate); err != nil {
		t.Fatal(err)
	}
	w.meet(fresh, hub, toTheEnd)
	if sent := w.meet(fresh, hub, toTheEnd); sent != [2]int{23, 23} {
		t.Errorf("an idle contact is %d bytes; want 23 and 23", sent)
	}
}

// refusedOften is in how many contacts what is refused is offered.
const refusedOften = 3
