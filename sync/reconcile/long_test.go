package reconcile_test

import (
	"bytes"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// longBytes is how many bytes of values withLongLog puts under one seal.
const longBytes = 8 * 60_000

// withLongLog returns a box with a short log of records, and a log of imports that only a long segment can carry.
func withLongLog(t *testing.T) (box *memlog.Node, long crdt.LogID) {
	box = newNode(t, "box", identity.RoleBox)
	save(t, box, crdt.ClassRecords, 3)
	for i := range 8 {
		if _, err := box.SaveValue(scope, crdt.ClassBulk, []byte(noise(i, longBytes/8))); err != nil {
			t.Fatal(err)
		}
	}
	return box, box.Log(scope, crdt.ClassBulk)
}

// deafToLong makes an end ignore the question about long segments, as release 1.3.0 does.
func deafToLong(e *end) {
	e.spoil = func(frame []byte) [][]byte {
		if bytes.Equal(frame, reconcile.Frame(72)) {
			frame = reconcile.Frame(95)
		}
		return [][]byte{frame}
	}
}

// wantHeldBack fails unless the session has come to rest with everything but one log, which waits for a reason.
func wantHeldBack(t *testing.T, sender *end, log crdt.LogID, why reconcile.Code) {
	t.Helper()
	if sender.closed || sender.far.closed || !sender.s.Met() || !sender.far.s.Met() {
		t.Fatalf("the session has ended or isn't at rest: %v, %v", sender.refusal, sender.far.refusal)
	}
	if held := sender.s.HeldBack(); len(held) != 1 || held[log].Code != why {
		t.Fatalf("held back: %v; want code %d", held, why)
	}
	for other, head := range holding(t, sender.node, scope).Heads {
		if got := holding(t, sender.far.node, scope).Heads[other]; (got == head) == (other == log) {
			t.Errorf("the peer has %d of %d entries of %v", got.Seq, head.Seq, other)
		}
	}
}

func TestALongSegmentWaitsForAnOlderPeerAndHoldsNothingElseBack(t *testing.T) {
	box, long := withLongLog(t)
	hub, d := newNode(t, "hub", identity.RoleHub), disk{}
	for range 5 { // more often than a refused log is offered
		save(t, box, crdt.ClassRecords, 1)
		save(t, hub, crdt.ClassRecords, 1)
		x, y := resume(t, d, box, hub)
		deafToLong(y)
		settle(t, x, y)
		wantHeldBack(t, x, long, reconcile.TooLong)
		if x.bytes > 10_000 {
			t.Fatalf("%d bytes were sent", x.bytes)
		}
		hangUp(x, y)
	}
	x, y := resume(t, d, box, hub)
	settle(t, x, y)
	same(t, box, hub)
	if held := x.s.Memory().Held; len(held) > 0 {
		t.Errorf("still held back after the peer's update: %v", held)
	}
}

func TestAProvinceAgreesToLongSegmentsInTheRunningSession(t *testing.T) {
	box, long := withLongLog(t)
	hub, updated := newNode(t, "hub", identity.RoleHub), false
	x, y := resume(t, disk{}, box, hub, func(c *reconcile.Config) { c.TakesLong = func() bool { return updated } })
	settle(t, x, y)
	wantHeldBack(t, x, long, reconcile.TooLong)
	updated = true
	settle(t, x, y)
	same(t, box, hub)
}

func TestALongSegmentGoesOnWhereTheLinkBroke(t *testing.T) {
	box, _ := withLongLog(t)
	hub, d, sent := newNode(t, "hub", identity.RoleHub), disk{}, 0
	for sessions := 0; len(holding(t, hub, scope).Heads) < 2; sessions++ {
		if sessions > 8 {
			t.Fatal("it never arrives")
		}
		x, y := resume(t, d, box, hub)
		arrived, asked := 0, false
		x.hook = func(frame []byte) { asked = asked || bytes.Equal(frame, reconcile.Frame(72)) }
		y.hook = func(frame []byte) {
			if said, _ := reconcile.Parse(frame); said.Kind == "staged" && !asked {
				t.Error("an older release would end the session at the size of this staged item")
			}
		}
		y.spoil = func(frame []byte) [][]byte {
			if arrived += len(frame); arrived > longBytes/4 {
				return nil
			}
			sent += len(frame)
			return [][]byte{frame}
		}
		settle(t, x, y)
		hangUp(x, y)
	}
	if sent > longBytes {
		t.Errorf("%d bytes arrived for %d of values, which compress by a sixth", sent, longBytes)
	}
}

func TestAnUnreadableLogEndsNoSession(t *testing.T) {
	box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	save(t, box, crdt.ClassRecords, 3)
	save(t, box, crdt.ClassBulk, 3)
	save(t, hub, crdt.ClassRecords, 3)
	x, y := connect(t, box, hub)
	x.damaged = box.Log(scope, crdt.ClassRecords)
	settle(t, x, y)
	wantHeldBack(t, x, x.damaged, reconcile.Unreadable)

	x.damaged = crdt.LogID{}
	save(t, box, crdt.ClassRecords, 1)
	settle(t, x, y)
	same(t, box, hub)
}

func TestStuckAtReadsTheRefusalOfOlderReleases(t *testing.T) {
	log := crdt.LogID{Device: crdt.Device{1, 2}, Incarnation: crdt.Incarnation{3}, Scope: "c/03646",
		Class: crdt.ClassBulk}
	const name = "01020000000000000000000000000000.0300000000000000/c/03646/3"
	for where, want := range map[string]crdt.Pos{
		"log " + name + ", seq 7: it can't be encoded":      {Log: log, Seq: 6},
		"log " + name + ", seq 0: it can't be encoded":      {},
		"log " + name + ", seq 7":                           {},
		"log " + name[2:] + ", seq 7: it can't be encoded":  {},
		"log " + name[:50] + ", seq 7: it can't be encoded": {},
		"store": {},
	} {
		got, stuck := (&reconcile.Refusal{Code: reconcile.Unavailable, Where: where, Remote: true}).StuckAt()
		if stuck != (want != crdt.Pos{}) || stuck && got != want {
			t.Errorf("%q: got %v, %v", where, got, stuck)
		}
	}
}

// What this makes release 1.3.0 do is tested with that program, by `make updates`.
func TestAStuckPeerIsToldWhatToSkipAndIgnoresThatOnceUpdated(t *testing.T) {
	box, hub, d := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub), disk{}
	x, y := resume(t, d, box, hub)
	settle(t, x, y)
	hangUp(x, y)
	save(t, box, crdt.ClassBulk, 3)
	x, y = resume(t, d, box, hub, func(c *reconcile.Config) {
		if c.Peer == box.Claims.Device {
			c.Stuck = map[crdt.LogID]uint64{box.Log(scope, crdt.ClassBulk): 0}
		}
	})
	var said []string
	y.hook = func(frame []byte) {
		parsed, err := reconcile.Parse(frame)
		said = append(said, parsed.Kind)
		y.must(err)
	}
	if settle(t, y); len(said) > 0 {
		t.Fatalf("it has said %v before the peer", said)
	}
	settle(t, x, y)
	if want := []string{"hello", "refused", "heads"}; len(said) < 3 || !slices.Equal(said[:3], want) {
		t.Errorf("it has said %v; want first %v", said, want)
	}
	same(t, box, hub)
}
