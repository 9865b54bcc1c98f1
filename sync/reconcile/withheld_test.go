package reconcile_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

func TestAWithheldLogGoesOnOnceThePeerHasGotPastItElsewhere(t *testing.T) {
	writer, long := withLongLog(t)
	relay, old := newNode(t, "relay", identity.RoleLaptop), newNode(t, "old", identity.RoleLaptop)
	hand(t, writer, relay)
	x, y := connect(t, relay, old)
	deafToLong(y)
	settle(t, x, y)
	wantHeldBack(t, x, long, reconcile.TooLong)

	hand(t, writer, old) // A real writer seals it in shorter runs.
	settle(t, x, y)
	save(t, writer, crdt.ClassBulk, 1)
	p, q := connect(t, writer, relay)
	settle(t, p, q, x, y)
	same(t, relay, old)
	if held := x.s.Memory().Held; len(held) > 0 {
		t.Errorf("still held back: %v", held)
	}
}

func TestAnotherLogMayTakeTheLaneOfAnUnfinishedLongSegment(t *testing.T) {
	box, _ := withLongLog(t)
	hub, laptop, d := newNode(t, "hub", identity.RoleHub), newNode(t, "laptop", identity.RoleLaptop), disk{}
	x, y := resume(t, d, box, hub)
	arrived := 0
	y.spoil = func(frame []byte) [][]byte {
		if arrived += len(frame); arrived > longBytes/4 {
			return nil
		}
		return [][]byte{frame}
	}
	settle(t, x, y)
	hangUp(x, y)

	if _, err := laptop.SaveValue(scope, crdt.ClassBulk, []byte(noise(9, 3000))); err != nil {
		t.Fatal(err)
	}
	hand(t, laptop, box)
	x, y = resume(t, d, box, hub)
	for range 5 { // Each side does all that it can before its frames arrive, as on a link with some delay.
		settle(t, x)
		settle(t, y)
	}
	if settle(t, x, y); x.refusal != nil || y.refusal != nil {
		t.Fatalf("the session has ended: %v, %v", x.refusal, y.refusal)
	}
	same(t, box, hub)
}

func TestAProvinceAgreesAgainAfterItHadToRefuseALongSegment(t *testing.T) {
	box, long := withLongLog(t)
	hub, updated := newNode(t, "hub", identity.RoleHub), true
	x, y := resume(t, disk{}, box, hub, func(c *reconcile.Config) { c.TakesLong = func() bool { return updated } })
	y.refuses = func(a reconcile.Ingest) *reconcile.Refusal {
		if !a.Segment.IsLong() {
			return nil
		}
		updated = false // A member has been added, and hasn't reported yet.
		return reconcile.Refuse(reconcile.TooLong, "members")
	}
	settle(t, x, y)
	wantHeldBack(t, x, long, reconcile.TooLong)
	updated, y.refuses = true, nil
	settle(t, x, y)
	same(t, box, hub)
}

func TestAMissingCertificateHoldsBackOnlyWhatItVouchesFor(t *testing.T) {
	laptop, box := newNode(t, "laptop", identity.RoleLaptop), newNode(t, "box", identity.RoleBox)
	hub, lost := newNode(t, "hub", identity.RoleHub), true
	save(t, box, crdt.ClassRecords, 1)
	save(t, laptop, crdt.ClassRecords, 3)
	p, q := connect(t, laptop, box)
	settle(t, p, q)
	x, y := resume(t, disk{}, box, hub, withoutCertificate(laptop, &lost))
	settle(t, x, y)
	wantHeldBack(t, x, laptop.Log(scope, crdt.ClassRecords), reconcile.Unreadable)
	lost, x.dirty = false, true
	settle(t, x, y)
	same(t, box, hub)
}

func TestAReceiptWithoutItsCertificateKeepsNoSessionFromRest(t *testing.T) {
	laptop, box := newNode(t, "laptop", identity.RoleLaptop), newNode(t, "box", identity.RoleBox)
	hub := newNode(t, "hub", identity.RoleHub)
	save(t, box, crdt.ClassRecords, 1)
	p, q := connect(t, laptop, box)
	settle(t, p, q)
	x, y := resume(t, disk{}, box, hub, withoutCertificate(laptop, new(true)))
	if settle(t, x, y); !x.s.Met() || !y.s.Met() { // Attachments and heartbeats wait for that.
		t.Errorf("the session isn't at rest: %v, %v", x.refusal, y.refusal)
	}
}

// withoutCertificate hides a device's certificate from both sides while it is lost.
func withoutCertificate(of *memlog.Node, lost *bool) func(*reconcile.Config) {
	return func(c *reconcile.Config) {
		known := c.Known
		c.Known = func(d crdt.Device) ([]byte, bool) {
			if *lost && d == of.Claims.Device {
				return nil, false
			}
			return known(d)
		}
	}
}
