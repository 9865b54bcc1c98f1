package reconcile_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// clones are two machines with one device's keys that have gone different ways after
// some entries.
func clones(t check, common, a, b int) (laptop, clone *memlog.Node) {
	t.Helper()
	laptop, clone = newNode(t, "laptop", identity.RoleLaptop), newNode(t, "laptop", identity.RoleLaptop)
	for _, n := range []*memlog.Node{laptop, clone} {
		n.SegmentEntries = 4
		save(t, n, crdt.ClassRecords, common)
		heads(t, n) // a seal where they part
	}
	for i := range a {
		if _, err := laptop.Save(scope, crdt.ClassRecords, fmt.Sprint("here ", i)); err != nil {
			t.Fatalf("save: %v", err)
		}
	}
	for i := range b {
		if _, err := clone.Save(scope, crdt.ClassRecords, fmt.Sprint("there ", i)); err != nil {
			t.Fatalf("save: %v", err)
		}
	}
	return laptop, clone
}

// Two machines of one device have written two histories of a log. The province's stands, at
// the box too; the other machine saves what it wrote again, and in the end everybody has all
// that was saved, and knows it.
func TestOneHistoryStands(t *testing.T) {
	for _, c := range []struct{ common, a, b int }{{3, 2, 2}, {3, 1, 5}, {3, 5, 1}, {40, 3, 9}, {0, 1, 1}, {3, 30, 40}} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			laptop, clone := clones(t, c.common, c.a, c.b)
			box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
			x, y := connect(t, laptop, box)
			settle(t, x, y)
			p, q := connect(t, clone, hub)
			settle(t, p, q)
			d := disk{}
			for range 4 {
				for _, pair := range [][2]*memlog.Node{{box, hub}, {laptop, box}, {clone, hub}} {
					x, y = resume(t, d, pair[0], pair[1], func(c *reconcile.Config) { c.Window = 64 << 10 })
					inTurn(t, x, y)
					if x.refusal != nil || y.refusal != nil {
						t.Errorf("refused: %v, %v", x.refusal, y.refusal)
					}
					if !x.s.Met() || !y.s.Met() || x.s.HeldCount()+y.s.HeldCount() > 0 {
						t.Errorf("%s and %s hold the same and don't know it", pair[0].Claims.Name, pair[1].Claims.Name)
					}
					hangUp(x, y)
				}
			}
			log := clone.Log(scope, crdt.ClassRecords)
			for _, n := range []*memlog.Node{laptop, box, hub} {
				same(t, clone, n)
				if got := heads(t, n)[log].Seq; got != uint64(c.common+c.b) {
					t.Errorf("%s holds %d entries of the log; want the province's %d", n.Claims.Name, got, c.common+c.b)
				}
			}
			all := uint64(0)
			for _, h := range heads(t, hub) {
				all += h.Seq
			}
			if want := uint64(c.common + c.a + c.b); all != want || len(box.Aside) != c.a {
				t.Errorf("%d entries everywhere, %d aside at the box; want %d and %d", all, len(box.Aside), want, c.a)
			}
			if x.frames+y.frames > 2 {
				t.Errorf("the last contact takes %d frames", x.frames+y.frames)
			}
		})
	}
}

// Two laptops that have two histories of a third one's log leave it alone, take everything else,
// and speak of it no more, until one of them has met somebody above.
func TestEqualsLeaveALogAlone(t *testing.T) {
	laptop, clone := clones(t, 3, 2, 4)
	one, other := newNode(t, "one", identity.RoleLaptop), newNode(t, "other", identity.RoleLaptop)
	x, y := connect(t, laptop, one)
	settle(t, x, y)
	p, q := connect(t, clone, other)
	settle(t, p, q)
	save(t, one, crdt.ClassRecords, 2)
	save(t, other, crdt.ClassUrgent, 2)
	d := disk{}
	for range 3 {
		x, y = resume(t, d, one, other)
		settle(t, x, y)
		hangUp(x, y)
	}
	log := laptop.Log(scope, crdt.ClassRecords)
	if a, b := heads(t, one)[log].Seq, heads(t, other)[log].Seq; a != 5 || b != 7 || len(heads(t, one)) != 3 || len(heads(t, other)) != 3 {
		t.Errorf("they hold %d and %d entries of the log, and %d and %d logs; want 5, 7, 3, 3", a, b, len(heads(t, one)), len(heads(t, other)))
	}
	if !x.s.Met() || !y.s.Met() || x.frames+y.frames > 2 {
		t.Errorf("met %v and %v in %d frames", x.s.Met(), y.s.Met(), x.frames+y.frames)
	}
	hub := newNode(t, "hub", identity.RoleHub)
	for _, pair := range [][2]*memlog.Node{{other, hub}, {one, hub}, {one, other}} {
		x, y = resume(t, d, pair[0], pair[1])
		settle(t, x, y)
		hangUp(x, y)
	}
	same(t, one, hub)
	same(t, one, other)
	if !x.s.Met() || x.s.HeldCount() > 0 {
		t.Errorf("met %v, held back %v", x.s.Met(), x.s.HeldBack())
	}
}

// A copy begins by looking for where its log parts from what the box had, and the box, which was
// made anew, remembers nothing: its hello passes that question by, and nobody waits for the answer.
func TestASearchEndsWithAHello(t *testing.T) {
	laptop, clone := clones(t, 3, 2, 4)
	box := newNode(t, "box", identity.RoleBox)
	d := disk{}
	x, y := resume(t, d, laptop, box)
	settle(t, x, y)
	hangUp(x, y)
	if err := clone.StoreCertificate(box.Certificate); err != nil {
		t.Fatal(err)
	}
	box = newNode(t, "box", identity.RoleBox)
	delete(d, [2]crdt.Device{box.Claims.Device, clone.Claims.Device})
	x, y = resume(t, d, clone, box)
	settle(t, x, y)
	same(t, clone, box)
	if !x.s.Met() || !y.s.Met() {
		t.Errorf("met %v %v", x.s.Met(), y.s.Met())
	}
}

// A device's logs end at its cut: what lies above is refused, what lies below is
// taken, and the rest of the line isn't held up.
func TestCutDevice(t *testing.T) {
	laptop, box, hub := newNode(t, "laptop", identity.RoleLaptop), newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	laptop.SegmentEntries, box.SegmentEntries = 1, 1
	save(t, laptop, crdt.ClassRecords, 5)
	x, y := connect(t, laptop, box)
	settle(t, x, y)
	save(t, box, crdt.ClassRecords, 2)
	log := laptop.Log(scope, crdt.ClassRecords)
	ends := func(c *reconcile.Config) {
		c.Cut = func(l crdt.LogID) (uint64, bool) { return 3, l.Device == laptop.Claims.Device }
	}
	p, q := newEnd(t, box, hub, nil), newEnd(t, hub, box, nil, ends)
	p.far, q.far = q, p
	box.SegmentEntries = 5
	settle(t, p, q)
	if got := heads(t, hub); got[log].Seq != 3 || got[box.Log(scope, crdt.ClassRecords)].Seq != 2 {
		t.Errorf("the hub holds %v", got)
	}
	if h := p.s.HeldBack()[log]; h.Code != reconcile.Ended || h.UpTo != 3 || !p.s.Met() || !q.s.Met() {
		t.Errorf("held back %+v; met %v and %v", p.s.HeldBack(), p.s.Met(), q.s.Met())
	}
}

// Attachments go piece by piece when all else is there, go on after a cut, and are
// compared with their names.
func TestAttachments(t *testing.T) {
	laptop, box := newNode(t, "laptop", identity.RoleLaptop), newNode(t, "box", identity.RoleBox)
	d := disk{}
	picture, other := []byte(noise(1, 100_000)), []byte(noise(2, 5))
	hash, small, forged, nowhere := sha256.Sum256(picture), sha256.Sum256(other), sha256.Sum256([]byte("forged")), [32]byte{9}
	has := &files{held: map[[32]byte][]byte{hash: picture, small: other, forged: []byte("something else")}, part: map[[32]byte][]byte{}}
	wants := &files{held: map[[32]byte][]byte{}, part: map[[32]byte][]byte{}, wanted: [][32]byte{nowhere, hash, forged, small}}
	save(t, laptop, crdt.ClassBulk, 3)
	for round := range 3 {
		a, b := resume(t, d, laptop, box)
		a.files, b.files = has, wants
		chunks := 0
		a.hook = func(f []byte) {
			if k := parse(t, f).Kind; (k == "part" || k == "content") && heads(t, box)[laptop.Log(scope, crdt.ClassBulk)].Seq < 3 {
				t.Error("an attachment goes before records")
			}
			chunks++
		}
		if round < 2 {
			for chunks < 40 {
				for _, e := range []*end{a, b} {
					for _, step := range steps {
						step(e)
					}
				}
			}
			a.finish()
			b.finish()
		} else {
			settle(t, a, b)
		}
		hangUp(a, b)
		if round < 2 && (wants.held[hash] != nil || len(wants.part[hash])+len(d.of(box, laptop).staged[4].Bytes) == 0) {
			t.Fatalf("round %d: nothing to go on with", round)
		}
	}
	if !bytes.Equal(wants.held[hash], picture) || !bytes.Equal(wants.held[small], other) || wants.held[forged] != nil || wants.held[nowhere] != nil {
		t.Errorf("the box holds %d attachments", len(wants.held))
	}
}

// Past its budget a contact goes on with what is urgent, and ends at the hard limit;
// the rest comes in the next ones.
func TestBudget(t *testing.T) {
	laptop, box := newNode(t, "laptop", identity.RoleLaptop), newNode(t, "box", identity.RoleBox)
	laptop.SegmentEntries = 1
	for i := range 30 {
		if _, err := laptop.Save(scope, crdt.ClassBulk, noise(i, 1000)); err != nil {
			t.Fatal(err)
		}
	}
	d := disk{}
	rounds, ended := 0, 0
	for ; rounds < 40 && heads(t, box)[laptop.Log(scope, crdt.ClassBulk)].Seq < 30; rounds++ {
		frugal := func(c *reconcile.Config) { c.Budget = reconcile.Allowance{Bytes: 6000, Hard: 9000} }
		a, b := newEnd(t, laptop, box, d.of(laptop, box), frugal), newEnd(t, box, laptop, d.of(box, laptop))
		a.far, b.far = b, a
		settle(t, a, b)
		save(t, laptop, crdt.ClassUrgent, 1)
		settle(t, a, b)
		if _, held, _ := box.HashAt(laptop.Log(scope, crdt.ClassUrgent), uint64(rounds+1)); !held && a.refusal == nil {
			t.Fatalf("round %d: what is urgent waits for the budget", rounds)
		}
		if a.refusal != nil {
			ended++
			if a.refusal.Code != reconcile.Budget {
				t.Fatalf("round %d: %v", rounds, a.refusal)
			}
		}
		if used := a.bytes + b.bytes; used > 9000+2*reconcile.MaxFrame+reconcile.MinWindow {
			t.Fatalf("round %d: %d bytes", rounds, used)
		}
		hangUp(a, b)
	}
	if rounds < 3 || rounds == 40 {
		t.Errorf("it took %d contacts; %d ended at the limit", rounds, ended)
	}
}

// inTurn lets every end do all that it can, and look at what it holds only when no frame
// waits, as drivers do.
func inTurn(t check, ends ...*end) {
	t.Helper()
	for moved := true; moved; {
		moved = false
		for _, e := range ends {
			for e.ask() || e.work() || e.write() || e.read() {
				moved = true
			}
			moved = e.notice() || moved
		}
	}
}

// A program of before keeps a second history of a log and states it under a name of its own. What
// it sends of that is refused, also from above: under the log's name it has the one that stands.
func TestAHistoryOfAnOlderProgramIsRefused(t *testing.T) {
	laptop, clone := clones(t, 3, 2, 4)
	box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	for _, pair := range [][2]*memlog.Node{{laptop, box}, {clone, hub}} {
		x, y := connect(t, pair[0], pair[1])
		settle(t, x, y)
	}
	log := clone.Log(scope, crdt.ClassRecords)
	first, _, err := hub.HashAt(log, 4)
	if err != nil {
		t.Fatal(err)
	}
	x, y := connect(t, box, hub)
	x.spoil = func(frame []byte) [][]byte {
		if parse(t, frame).Kind != "heads" {
			return [][]byte{frame}
		}
		stated := holding(t, box, scope)
		stated.Heads[crdt.BranchName(log, first)] = heads(t, hub)[log]
		return [][]byte{reconcile.HeadsFrame(scope, stated)}
	}
	settle(t, x, y)
	if got := heads(t, box)[log].Seq; got != 5 || len(box.Aside) > 0 || x.refusal != nil {
		t.Errorf("the box holds %d entries, %d aside, refused %v; want its own 5", got, len(box.Aside), x.refusal)
	}
}

func TestWithoutAProvinceTheHistoryOfTheBoxStands(t *testing.T) {
	laptop, clone := clones(t, 3, 2, 4)
	box, log, d := newNode(t, "box", identity.RoleBox), laptop.Log(scope, crdt.ClassRecords), disk{}
	for _, n := range []*memlog.Node{laptop, clone, clone, laptop} {
		x, y := resume(t, d, n, box)
		settle(t, x, y)
		hangUp(x, y)
	}
	same(t, box, laptop)
	same(t, box, clone)
	all := uint64(0)
	for _, h := range heads(t, box) {
		all += h.Seq
	}
	if got := heads(t, box)[log].Seq; got != 5 || all != 9 {
		t.Errorf("%d entries in the log and %d in all; want the box's 5, and 9", got, all)
	}
}

// A second log that has parted waits for the search in the first, without being read over and over.
func TestTwoLogsHaveParted(t *testing.T) {
	laptop, clone := clones(t, 3, 2, 5)
	for n, more := range map[*memlog.Node]int{laptop: 2, clone: 5} {
		save(t, n, crdt.ClassBulk, 3)
		heads(t, n)
		for range more {
			if _, err := n.Save(scope, crdt.ClassBulk, fmt.Sprint("one of ", more)); err != nil {
				t.Fatal(err)
			}
		}
	}
	box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	for _, pair := range [][2]*memlog.Node{{laptop, box}, {clone, hub}, {box, hub}} {
		x, y := connect(t, pair[0], pair[1])
		for range 30 { // each comes to rest while the other is silent
			settle(t, x)
			settle(t, y)
		}
	}
	for _, class := range []crdt.Class{crdt.ClassRecords, crdt.ClassBulk} {
		if log := clone.Log(scope, class); heads(t, box)[log] != heads(t, clone)[log] {
			t.Errorf("the box doesn't hold the province's history of %v", log)
		}
	}
}

// Release 1.0.0 goes on with its other sessions after it has given way, as the box does here.
func TestAHubsReceiptRevealsAForkInARunningSession(t *testing.T) {
	laptop, clone := clones(t, 3, 4, 4)
	box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	for _, pair := range [][2]*memlog.Node{{laptop, box}, {clone, hub}} {
		x, y := connect(t, pair[0], pair[1])
		settle(t, x, y)
	}
	pc := newNode(t, "pc", identity.RoleLaptop)
	x, y := connect(t, pc, box)
	settle(t, x, y)
	p, q := connect(t, box, hub)
	settle(t, p, q)
	settle(t, x, y, p, q)
	same(t, hub, pc)
}

// saveInThreeLogs saves at least some entries with a text in each of three logs.
func saveInThreeLogs(t *testing.T, rng *rand.Rand, n *memlog.Node, least int, text string) {
	for _, class := range []crdt.Class{crdt.ClassUrgent, crdt.ClassRecords, crdt.ClassBulk} {
		for range least + rng.IntN(2+3*least) {
			if _, err := n.Save(scope, class, text); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestOneSessionResolvesAllForksInAnyOrderOfEvents(t *testing.T) {
	for seed := range uint64(30) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			rng, d := rand.New(rand.NewPCG(seed, 0)), disk{}
			box := newNode(t, "box", identity.RoleBox)
			hub, pc := newNode(t, "hub", identity.RoleHub), newNode(t, "pc", identity.RoleLaptop)
			box.SegmentEntries, hub.SegmentEntries, pc.SegmentEntries = 1+rng.IntN(6), 1+rng.IntN(6), 1+rng.IntN(6)
			sync := func(a, b *memlog.Node) {
				t.Helper()
				x, y := resume(t, d, a, b)
				for range 200 {
					e := []*end{x, y}[rng.IntN(2)]
					for range rng.IntN(40) {
						steps[rng.IntN(len(steps))](e)
					}
				}
				settle(t, x, y)
				if equal := maps.Equal(heads(t, a), heads(t, b)); !equal || x.s.HeldCount()+y.s.HeldCount() > 0 {
					t.Fatalf("equal heads: %t; logs held back: %d and %d", equal, x.s.HeldCount(), y.s.HeldCount())
				}
				hangUp(x, y)
			}
			saveInThreeLogs(t, rng, box, 0, "common")
			sync(box, hub)
			image, err := box.Clone(identity.Public(root))
			if err != nil {
				t.Fatal(err)
			}
			remembered := *d.of(box, hub)
			saveInThreeLogs(t, rng, box, 1, "winning")
			sync(box, hub)
			for rollback := range 1 + seed%2 {
				if box, err = image.Clone(identity.Public(root)); err != nil {
					t.Fatal(err)
				}
				*d.of(box, hub), *d.of(box, pc) = remembered, kept{}
				saveInThreeLogs(t, rng, box, 1, fmt.Sprint("losing ", rollback))
				sync(box, pc)
			}
			sync(box, hub)
			clear(d) // as package replica does
			sync(box, pc)
		})
	}
}
