package reconcile_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/linetest/line"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// simulatedLink drives two sessions over a modelled link in virtual time. Their disks and processors take none.
type simulatedLink struct {
	t                *testing.T
	sender, receiver *end
	now              time.Duration
	shape            line.Shape
	lines            map[*end]*line.Line // by the end that they lead to
	frames           map[*end][]timedFrame

	memory, reserved int // what the sender may have, and has
	mostInFlight     int
}

type timedFrame struct {
	arrives time.Duration
	bytes   []byte
}

const testRoundTrip = 300 * time.Millisecond

func newSimulatedLink(t *testing.T, bitsPerSecond int64, roundTrip time.Duration) *simulatedLink {
	l := &simulatedLink{t: t, lines: map[*end]*line.Line{}, frames: map[*end][]timedFrame{}, memory: 1 << 30}
	l.sender, l.receiver = transferWith(t, func(c *reconcile.Config) {
		c.Window, c.Elapsed = 1<<20, func() time.Duration { return l.now }
		c.Reserve = func(used, wanted int) int {
			if c.Peer == l.receiver.node.Claims.Device {
				l.reserved = max(used, min(wanted, l.memory))
			}
			return min(wanted, l.memory)
		}
	})
	settle(t, l.sender, l.receiver)
	l.shape.Delay = roundTrip / 2
	l.setRate(bitsPerSecond)
	for to := range l.lines {
		to.spoil = func(frame []byte) [][]byte {
			arrives, _ := l.lines[to].Send(l.now, len(frame))
			l.frames[to] = append(l.frames[to], timedFrame{arrives, frame})
			return nil
		}
	}
	return l
}

func (l *simulatedLink) setRate(bitsPerSecond int64) {
	l.shape.BitsPerSecond = bitsPerSecond
	for _, to := range []*end{l.sender, l.receiver} {
		l.lines[to] = line.New(l.shape, rand.New(rand.NewPCG(1, 1)))
	}
}

// until runs the link until done, and returns how long that took.
func (l *simulatedLink) until(done func() bool) time.Duration {
	l.t.Helper()
	began := l.now
	for settle(l.t, l.sender, l.receiver); !done(); settle(l.t, l.sender, l.receiver) {
		l.mostInFlight = max(l.mostInFlight, l.sender.s.Flow().InFlight)
		to, up, down := l.receiver, l.frames[l.receiver], l.frames[l.sender]
		if l.empty() {
			l.t.Fatalf("nothing moves after %v; the refusal is %v", l.now, l.sender.refusal)
		}
		if len(up) == 0 || len(down) > 0 && down[0].arrives < up[0].arrives {
			to = l.sender
		}
		next := l.frames[to][0]
		l.now, l.frames[to], to.in = max(l.now, next.arrives), l.frames[to][1:], append(to.in, next.bytes)
	}
	return l.now - began
}

func (l *simulatedLink) empty() bool { return len(l.frames[l.sender])+len(l.frames[l.receiver]) == 0 }

func (l *simulatedLink) run(d time.Duration) {
	end := l.now + d
	l.until(func() bool { return l.now >= end })
}

func (l *simulatedLink) filesArrived() bool {
	return len(l.receiver.files.held) == len(l.sender.files.held)
}

// untilReceipt returns how long it takes from now until the sender has the receipt of a save.
func (l *simulatedLink) untilReceipt(save crdt.Pos) time.Duration {
	return l.until(func() bool {
		receipts, err := l.sender.node.Receipts(scope)
		l.sender.must(err)
		return slices.ContainsFunc(receipts, func(r *identity.Receipt) bool {
			return r.Signer == l.receiver.node.Claims.Device && r.Covers(crdt.Dot{Log: save.Log, Seq: save.Seq})
		})
	})
}

func (l *simulatedLink) timeSave() time.Duration {
	save, err := l.sender.node.Save(scope, crdt.ClassRecords, "một hồ sơ")
	l.sender.must(err)
	return l.untilReceipt(save)
}

// wantRoundTrips checks the time beyond what the link needs for the bytes themselves, with 2 % for their framing.
func (l *simulatedLink) wantRoundTrips(took time.Duration, bytes int, most float64) {
	l.t.Helper()
	onLink := 1.02 * float64(bytes) * 8 / float64(l.shape.BitsPerSecond)
	trips := (took.Seconds() - onLink) / (2 * l.shape.Delay.Seconds())
	if l.t.Logf("%v, with %.1f round trips", took, trips); trips > most {
		l.t.Errorf("want at most %v round trips", most)
	}
}

func TestFilesCostAFewRoundTripsHoweverManyTheyAre(t *testing.T) {
	for _, c := range []struct {
		bitsPerSecond int64
		roundTrip     time.Duration
		files, bytes  int
		trips         float64
	}{
		{10e6, testRoundTrip, 1, 4_000_000, 4},
		{10e6, testRoundTrip, 200, 20_000, 5},
		{1e6, testRoundTrip, 300, 4000, 5},
		{1e6, 600 * time.Millisecond, 3, 400_000, 3},
		{64e3, 1500 * time.Millisecond, 2, 150_000, 3},
		{40e3, testRoundTrip, 10, 20_000, 1},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			l := newSimulatedLink(t, c.bitsPerSecond, c.roundTrip)
			addPictures(l.sender, l.receiver, slices.Repeat([]int{c.bytes}, c.files)...)
			l.wantRoundTrips(l.until(l.filesArrived), c.files*c.bytes, c.trips)
			wantPictures(t, l.sender, l.receiver, l.receiver.files.wanted...)
		})
	}
}

func TestABacklogOfRecordsCostsAFewRoundTrips(t *testing.T) {
	const saves, bytes = 600, 5000
	l, random := newSimulatedLink(t, 10e6, testRoundTrip), rand.NewChaCha8([32]byte{})
	l.sender.node.SegmentEntries = 30
	var last crdt.Pos
	for range saves {
		value := make([]byte, bytes)
		_, err := random.Read(value)
		l.sender.must(err)
		last, err = l.sender.node.SaveValue(scope, crdt.ClassRecords, value)
		l.sender.must(err)
	}
	l.wantRoundTrips(l.untilReceipt(last), saves*bytes, 4)
}

func TestASaveBehindFilesHasItsReceiptSoonAtEveryRate(t *testing.T) {
	l := newSimulatedLink(t, 40e3, testRoundTrip)
	addPictures(l.sender, l.receiver, 6_000_000)
	for _, rate := range []int64{40e3, 400e3, 40e3} {
		l.setRate(rate)
		l.run(40 * time.Second)
		for range 3 {
			if took := l.timeSave(); took > 3500*time.Millisecond {
				t.Errorf("at %d bit/s a receipt took %v", rate, took)
			}
		}
		if seconds := float64(l.sender.s.Flow().InFlight*8) / float64(rate); seconds < 1.5 || seconds > 3 {
			t.Errorf("at %d bit/s, %.1f s are under way", rate, seconds)
		}
	}
}

func TestTheWindowKeepsToItsMemoryAndGivesItBack(t *testing.T) {
	const floor = 12 << 10
	for memory, want := range map[int]int{0: floor, 100_000: floor + 100_000, 1 << 30: 1 << 20} {
		l := newSimulatedLink(t, 10e6, testRoundTrip)
		l.memory = memory
		addPictures(l.sender, l.receiver, 3*want)
		l.until(l.filesArrived)
		if l.mostInFlight < want || l.mostInFlight > want+reconcile.MaxFrame {
			t.Errorf("with %d bytes to spare, %d were in flight", memory, l.mostInFlight)
		}
		if l.until(l.empty); l.reserved > 0 || l.sender.s.Flow().Awaits || l.receiver.s.Flow().Awaits {
			t.Errorf("an idle session keeps %d bytes, or awaits something", l.reserved)
		}
	}
}

func TestAPeerThatDoesNotStreamGetsAPieceInEachRoundTrip(t *testing.T) {
	const pieces = 10
	l := newSimulatedLink(t, 10e6, testRoundTrip)
	withoutStreams(t, l.sender)
	addPictures(l.sender, l.receiver, pieces*reconcile.MaxChunk)
	l.wantRoundTrips(l.until(l.filesArrived), pieces*reconcile.MaxChunk, pieces+0.1)
}

func TestAPeerThatDoesNotStreamStillFillsASlowLink(t *testing.T) {
	const bytes = 10 * reconcile.MaxChunk
	l := newSimulatedLink(t, 40e3, testRoundTrip)
	withoutStreams(t, l.sender)
	addPictures(l.sender, l.receiver, bytes)
	l.wantRoundTrips(l.until(l.filesArrived), bytes, 1)
}
