package reconcile_test

import (
	"crypto/sha256"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// twoMembers are two members of a province and an office's box, whose saves the test hands to them as Raft would.
type twoMembers struct {
	t              *testing.T
	box, near, far *memlog.Node
	disk           disk
	ends           []*end
}

func newTwoMembers(t *testing.T) *twoMembers {
	m := &twoMembers{
		t: t, disk: disk{}, box: newNode(t, "box", identity.RoleBox),
		near: newNode(t, "near", identity.RoleHub), far: newNode(t, "far", identity.RoleHub),
	}
	for _, member := range []*memlog.Node{m.near, m.far} {
		if err := member.StoreCertificate(m.box.Certificate); err != nil {
			t.Fatal(err)
		}
	}
	return m
}

func (m *twoMembers) connect() {
	x, y := resume(m.t, m.disk, m.near, m.far, func(c *reconcile.Config) { c.SharesRaft = true })
	m.ends = []*end{x, y}
	settle(m.t, m.ends...)
}

// apply gives a member all saves of the box, and lets the sessions come to rest.
func (m *twoMembers) apply(member *memlog.Node) {
	m.t.Helper()
	holding(m.t, m.box, scope) // It seals the log.
	segment, err := m.box.Segment(m.box.Log(scope, crdt.ClassRecords), 0, 0)
	if err == nil {
		err = member.IngestOne(segment)
	}
	if err != nil {
		m.t.Fatal(err)
	}
	settle(m.t, m.ends...)
}

func (m *twoMembers) savesAt(member *memlog.Node) uint64 {
	return holding(m.t, member, scope).Heads[m.box.Log(scope, crdt.ClassRecords)].Seq
}

func TestMembersLeaveSavesToRaftAndReceiptsWaitForThem(t *testing.T) {
	m := newTwoMembers(t)
	m.connect()
	for round := range uint64(3) {
		save(t, m.box, crdt.ClassRecords, 1)
		m.apply(m.near)
		if got := m.savesAt(m.far); got != round {
			t.Fatalf("the session has brought the other member to %d saves; want it to stay at %d", got, round)
		}
		for _, r := range holding(t, m.far, scope).Receipts {
			if r.Heads[0].Head.Seq > round {
				t.Fatal("a member has stored a receipt for a save that it lacks")
			}
		}
		m.apply(m.far)
		same(t, m.near, m.far)
	}
}

func TestAMembersOwnSavesAreSentToTheOthers(t *testing.T) {
	m := newTwoMembers(t)
	m.connect()
	save(t, m.near, crdt.ClassRecords, 2)
	settle(t, m.ends...)
	same(t, m.near, m.far)
}

func TestWhatRaftNeverBroughtIsSentInTheNextSession(t *testing.T) {
	m := newTwoMembers(t)
	m.connect()
	save(t, m.box, crdt.ClassRecords, 2)
	m.apply(m.near)
	hangUp(m.ends...)
	m.connect()
	same(t, m.near, m.far)
}

func TestWhatRaftBroughtBetweenSessionsIsNotSent(t *testing.T) {
	const saved = 20_000
	m := newTwoMembers(t)
	m.connect()
	hangUp(m.ends...)
	if _, err := m.box.Save(scope, crdt.ClassRecords, noise(1, saved)); err != nil {
		t.Fatal(err)
	}
	m.apply(m.near)
	m.apply(m.far)
	m.connect()
	same(t, m.near, m.far)
	if sent := m.ends[0].bytes + m.ends[1].bytes; sent > saved/4 {
		t.Errorf("the members send each other %d bytes after a save of %d that both hold", sent, saved)
	}
}

func TestMembersFetchAttachmentsAlthoughTheyNeverHoldTheSame(t *testing.T) {
	m := newTwoMembers(t)
	x, y := resume(t, m.disk, m.near, m.far, func(c *reconcile.Config) { c.SharesRaft = true })
	sought := false
	x.seeking = func() { sought = true }
	for range 20 { // A save reaches one member at every step, and the other lags behind.
		save(t, m.box, crdt.ClassRecords, 1)
		m.apply(m.near)
		for _, step := range steps {
			step(x)
			step(y)
		}
	}
	if x.s.Met() || !sought {
		t.Errorf("the members have met: %v; an attachment is sought: %v; want only the second", x.s.Met(), sought)
	}
}

// A member reads its store again only once a second. While offices keep saving, a waiting receipt is stored right after
// each reading, so the session's view is outdated nearly all the time.
func TestMembersFetchAttachmentsAlthoughTheirViewIsAlwaysOutdated(t *testing.T) {
	m := newTwoMembers(t)
	m.connect()
	far := m.ends[1]
	save(t, m.box, crdt.ClassRecords, 1)
	m.apply(m.near) // Its receipt now waits at the other member.
	m.ends = nil
	m.apply(m.far)

	sought := false
	far.seeking = func() { sought = true }
	far.notice()
	far.s.MoreContent()
	for far.ask() || far.work() || far.write() {
	}
	if !far.dirty || !sought {
		t.Errorf("the receipt is stored: %v; an attachment is sought: %v; want both", far.dirty, sought)
	}
}

func TestAnOlderMemberGetsSavesByRaftAndKeepsTheReceipts(t *testing.T) {
	m := newTwoMembers(t)
	onlyNear := func(c *reconcile.Config) { c.SharesRaft = c.Peer == m.far.Claims.Device }
	for range 2 { // The second time, the older one resumes from its memory.
		x, y := resume(t, m.disk, m.near, m.far, onlyNear)
		settle(t, x, y)
		save(t, m.box, crdt.ClassRecords, 2)
		m.apply(m.near)
		m.apply(m.far)
		settle(t, x, y)
		same(t, m.near, m.far)
		hangUp(x, y)
	}
}

func TestMembersAskWhetherAttachmentsArrivedAlthoughTheirViewIsOutdated(t *testing.T) {
	m := newTwoMembers(t)
	m.connect()
	near, far := m.ends[0], m.ends[1]
	save(t, m.box, crdt.ClassRecords, 1)
	m.apply(m.near) // Its receipt now waits at the other member.
	m.ends = nil
	m.apply(m.far)

	hashes := [][sha256.Size]byte{sha256.Sum256([]byte("a scan"))}
	far.notice()
	far.s.Wonder(hashes)
	for far.ask() || far.work() || far.write() {
	}
	if !far.dirty {
		t.Fatal("the receipt wasn't stored, so the view is current and this test proves nothing")
	}

	var asked [][sha256.Size]byte
	for near.read() || near.work() || near.write() {
		if tell, ok := near.todo.(reconcile.Tell); ok {
			asked = append(asked, tell.Hashes...)
			near.s.Told(nil)
		}
	}
	if !slices.Equal(asked, hashes) {
		t.Errorf("the other member is asked about %x; want %x", asked, hashes)
	}
}
