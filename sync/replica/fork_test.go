package replica_test

import (
	"fmt"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// forkedOffice is a hub, a box and a chain of PCs, of which only the first reaches the box.
type forkedOffice struct {
	t        *testing.T
	hub, box *station
	pcs      []*station
	saved    int
}

func newForkedOffice(t *testing.T, pcs int) *forkedOffice {
	net, first, box, hub := office(t)
	o := &forkedOffice{t: t, hub: hub, box: box, pcs: []*station{first}}
	for i := 1; i < pcs; i++ {
		o.pcs = append(o.pcs, newStation(t, net, fmt.Sprint("pc ", i), identity.RoleLaptop))
		join(o.pcs[i], o.pcs[i-1])
	}
	return o
}

func (o *forkedOffice) all() []*station { return append([]*station{o.hub, o.box}, o.pcs...) }

// work saves entries that differ from all others in each of three logs, and leaves time to sync them.
func (o *forkedOffice) work(s *station, entries int) {
	for range entries {
		for _, class := range []crdt.Class{crdt.ClassUrgent, crdt.ClassRecords, crdt.ClassBulk} {
			o.saved++
			_, err := s.node.Save(scope, class, fmt.Sprint("save ", o.saved))
			must(o.t, err)
		}
	}
	time.Sleep(5 * time.Minute)
}

// image copies a station's disk, and returns a function that puts the copy back while the station is stopped.
func (s *station) image() (putBack func()) {
	s.halt()
	node, err := s.node.Clone(identity.Public(root))
	must(s.t, err)
	notes := maps.Clone(s.notes)
	s.start()
	return func() {
		s.node, err = node.Clone(identity.Public(root))
		must(s.t, err)
		s.notes = maps.Clone(notes)
	}
}

// fork gives the hub one history of the box's log and the PCs another. The hub returns while the PCs are connected.
func (o *forkedOffice) fork(putBack func(), winning, losing int) {
	halt(o.pcs...)
	o.work(o.box, winning)
	halt(o.hub, o.box)
	putBack()
	o.box.start()
	o.work(o.box, losing)
	start(o.pcs...)
	o.work(o.pcs[0], 1)
	o.hub.start()
	time.Sleep(10 * time.Minute)
}

// check wants the same entries and receipts everywhere, each save once, and working links.
func (o *forkedOffice) check() {
	o.t.Helper()
	heads, err := o.hub.node.Heads(scope)
	must(o.t, err)
	for _, s := range o.all() {
		if got, err := s.node.Heads(scope); err != nil || !maps.Equal(got, heads) {
			o.t.Errorf("%s holds %v (%v), and the hub %v", s.name, got, err, heads)
		}
	}
	entries := 0
	for _, head := range heads {
		entries += int(head.Seq)
	}
	if entries != o.saved {
		o.t.Errorf("the hub has %d entries for %d saves", entries, o.saved)
	}
	for _, s := range o.all() {
		for _, p := range s.r.Peers() {
			if !p.Connected || len(p.Held) > 0 {
				o.t.Errorf("%s has the link %+v", s.name, p)
			}
		}
	}
	o.work(o.pcs[0], 1) // The box replaces the receipt of its forgotten self only when it next owes one.
	same(o.t, o.all()...)
}

// playForks puts one image back some times, with a winning history that is shorter than the losing one, as long, and
// longer. prepare changes the office before it starts.
func playForks(t *testing.T, pcs, rollbacks int, prepare func(*forkedOffice)) {
	const losing = 5
	for _, winning := range []int{2, losing, 9} {
		t.Run(fmt.Sprintf("%d against %d", winning, losing), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o := newForkedOffice(t, pcs)
				for _, s := range o.all() {
					s.node.SegmentEntries = 4
				}
				prepare(o)
				start(o.all()...)
				o.work(o.box, 3)
				putBack := o.box.image()
				for range rollbacks {
					o.fork(putBack, winning, losing)
					o.check()
				}
				halt(o.all()...)
			})
		})
	}
}

func TestAConnectedPCTakesTheWinningHistory(t *testing.T) { playForks(t, 1, 1, func(*forkedOffice) {}) }

func TestAChainOfPCsTakesTheWinningHistory(t *testing.T) { playForks(t, 3, 1, func(*forkedOffice) {}) }

func TestMachinesAgreeAfterRepeatedRollbacks(t *testing.T) {
	playForks(t, 2, 3, func(*forkedOffice) {})
}

func TestPCsThatAllReachTheBoxTakeTheWinningHistory(t *testing.T) {
	playForks(t, 3, 1, func(o *forkedOffice) {
		for _, pc := range o.pcs[1:] {
			join(pc, o.box)
		}
	})
}

// slowReceipts is a store at which one signer's receipts are slow to arrive.
type slowReceipts struct {
	replica.Log
	signer crdt.Device
}

func (l slowReceipts) StoreReceipt(r *identity.Receipt) error {
	if r.Signer == l.signer {
		time.Sleep(90 * time.Second)
	}
	return l.Log.StoreReceipt(r)
}

// On a slow link the hub's receipt comes long after its history. Meanwhile the PC offers the losing one.
func TestTheBoxKeepsTheHubsHistoryBeforeItsReceiptArrives(t *testing.T) {
	playForks(t, 2, 1, func(o *forkedOffice) {
		o.box.configure = func(c *replica.Config) { c.Log = slowReceipts{c.Log, o.hub.node.Claims.Device} }
	})
}
