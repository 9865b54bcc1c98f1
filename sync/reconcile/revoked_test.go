package reconcile_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
	"github.com/vungxa/vungxa/sync/replica/memlog/hubtest"
)

// A device that a checkpoint has cut gets nothing more: not at the next contact, though both
// remember each other, and not on a line that is open when the cut comes. It is told why,
// and others go on.
func TestARevokedDeviceIsGivenNothing(t *testing.T) {
	hub, box, laptop := newNode(t, "hub", identity.RoleHub), newNode(t, "box", identity.RoleBox), newNode(t, "laptop", identity.RoleLaptop)
	d := disk{}
	save(t, laptop, crdt.ClassRecords, 1)
	x, y := resume(t, d, laptop, box)
	settle(t, x, y)
	p := hubtest.NewProvince(1, 3, scope)
	announce(t, p, hub)
	decide(t, p, cutOf(laptop, 1), 2, hub)
	up, down := resume(t, d, box, hub)
	save(t, box, crdt.ClassRecords, 1) // known to the box alone when the cut comes
	settle(t, up, down)
	settle(t, x, y)
	for contact, e := range []*end{x, y} {
		if e.refusal == nil || e.refusal.Code != reconcile.Revoked || e.refusal.Remote != (e == x) {
			t.Errorf("end %d: %v; want it refused as revoked, by the box", contact, e.refusal)
		}
	}
	hangUp(x, y)
	for _, again := range []disk{d, {}} {
		save(t, box, crdt.ClassRecords, 1)
		settle(t, up, down)
		x, y = resume(t, again, laptop, box)
		settle(t, x, y)
		if y.frames != 1 || x.refusal == nil || x.refusal.Code != reconcile.Revoked {
			t.Errorf("the box sends a revoked device %d frames, which ends with %v; want the refusal alone", y.frames, x.refusal)
		}
		hangUp(x, y)
	}
	if got := heads(t, laptop)[box.Log(scope, crdt.ClassRecords)].Seq; got != 0 {
		t.Errorf("the revoked device holds %d entries that were written after its cut", got)
	}
	if got := heads(t, hub)[box.Log(scope, crdt.ClassRecords)].Seq; got != 3 || !up.s.Met() {
		t.Errorf("the hub holds %d entries of the box; want 3", got)
	}
}

// A stolen box was revoked. It still signs that it holds what others write, and a laptop that
// hasn't heard of the cut carries its word on: nobody who has believes it. What it signed for
// before stays, and keeps nobody from being found to hold the same.
func TestTheWordOfARevokedDevice(t *testing.T) {
	box, stolen, laptop, fresh := newNode(t, "box", identity.RoleBox), newNode(t, "stolen", identity.RoleBox), newNode(t, "laptop", identity.RoleLaptop), newNode(t, "fresh", identity.RoleLaptop)
	save(t, laptop, crdt.ClassRecords, 1)
	for _, n := range []*memlog.Node{stolen, box} {
		x, y := connect(t, laptop, n)
		settle(t, x, y)
	}
	p := hubtest.NewProvince(1, 3, scope)
	announce(t, p, box, fresh)
	decide(t, p, cutOf(stolen, 0), 2, box, fresh)
	save(t, laptop, crdt.ClassRecords, 1)
	x, y := connect(t, laptop, stolen)
	settle(t, x, y)
	own := laptop.Log(scope, crdt.ClassRecords)
	if !signedFor(t, laptop, stolen.Claims.Device, crdt.Dot{Log: own, Seq: 2}) {
		t.Fatal("the stolen box doesn't sign")
	}
	for _, peer := range []*memlog.Node{laptop, fresh} {
		x, y = connect(t, peer, box)
		if settle(t, x, y); !x.s.Met() || !y.s.Met() {
			t.Errorf("%s and the box: met %v %v; refusals %v, %v", peer.Claims.Name, x.s.Met(), y.s.Met(), x.refusal, y.refusal)
		}
	}
	if !signedFor(t, box, stolen.Claims.Device, crdt.Dot{Log: own, Seq: 1}) || signedFor(t, box, stolen.Claims.Device, crdt.Dot{Log: own, Seq: 2}) {
		t.Error("the box is to keep what the stolen one signed before its cut, and nothing later")
	}
}
