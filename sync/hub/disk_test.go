package hub

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"

	"github.com/vungxa/vungxa/internal/testsize"
)

// failingDisk passes raft-wal's calls on to the real files, and fails those that it is told to.
type failingDisk struct {
	mu     sync.Mutex // guards all below
	fails  func(call string) bool
	late   bool     // a failing call takes effect first
	failed []string // the calls that have failed
}

func (d *failingDisk) install(c *Config) {
	c.vfs, c.meta, c.LogFileBytes = failingFiles{newFiles(), d}, failingMeta{&metadb.BoltMetaDB{}, d}, 4<<10
}

func (d *failingDisk) set(fails func(call string) bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.fails, d.failed = fails, nil
}

// failOnce fails the next call of that name.
func (d *failingDisk) failOnce(name string) {
	d.set(func(call string) bool { return call == name && len(d.failed) == 0 })
}

func (d *failingDisk) failures() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.failed)
}

func (d *failingDisk) call(name string, do func() error) error {
	d.mu.Lock()
	fails := d.fails != nil && d.fails(name)
	if fails {
		d.failed = append(d.failed, name)
	}
	d.mu.Unlock()
	switch {
	case !fails:
		return do()
	case d.late:
		return errors.Join(do(), syscall.EIO)
	}
	return syscall.EIO
}

type failingMeta struct {
	types.MetaStore
	disk *failingDisk
}

func (m failingMeta) CommitState(s types.PersistentState) error {
	return m.disk.call("note the files", func() error { return m.MetaStore.CommitState(s) })
}

func (m failingMeta) SetStable(key, value []byte) error {
	name := "set "
	if value == nil {
		name = "remove "
	}
	return m.disk.call(name+string(key), func() error { return m.MetaStore.SetStable(key, value) })
}

type failingFiles struct {
	types.VFS
	disk *failingDisk
}

func (v failingFiles) open(name string, open func() (types.WritableFile, error)) (types.WritableFile, error) {
	var f types.WritableFile
	err := v.disk.call(name, func() (err error) { f, err = open(); return err })
	if err != nil && f != nil {
		return nil, errors.Join(err, f.Close())
	}
	return failingFile{f, v.disk}, err
}

func (v failingFiles) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return v.open("create", func() (types.WritableFile, error) { return v.VFS.Create(dir, name, size) })
}

func (v failingFiles) OpenWriter(dir, name string) (types.WritableFile, error) {
	return v.open("open", func() (types.WritableFile, error) { return v.VFS.OpenWriter(dir, name) })
}

func (v failingFiles) Delete(dir, name string) error {
	return v.disk.call("delete", func() error { return v.VFS.Delete(dir, name) })
}

type failingFile struct {
	types.WritableFile
	disk *failingDisk
}

func (f failingFile) Sync() error { return f.disk.call("sync", f.WritableFile.Sync) }

func (f failingFile) WriteAt(b []byte, at int64) (n int, err error) {
	err = f.disk.call("write", func() (err error) { n, err = f.WritableFile.WriteAt(b, at); return err })
	return n, err
}

func (f failingFile) ReadAt(b []byte, at int64) (n int, err error) {
	err = f.disk.call("read", func() (err error) { n, err = f.WritableFile.ReadAt(b, at); return err })
	return n, err
}

func wantDiskFailure(t *testing.T, h *Hub) {
	t.Helper()
	if err := <-h.Fatal(); !errors.Is(err, ErrDisk) || !errors.Is(err, syscall.EIO) || !h.Standing().Stuck {
		t.Fatalf("the hub has failed with %v, and stands at %+v; want ErrDisk and its cause", err, h.Standing())
	}
}

// playOnFailingDisk has a single member start twice, fill several files and scrub them. Like a node, it opens the hub
// again after a failure, and proposes again what wasn't acknowledged.
func playOnFailingDisk(t *testing.T, disk *failingDisk) {
	dir, log := t.TempDir(), newTestLog(1)
	log.size = 1500
	var n *node
	reopen := func() {
		if n != nil {
			if err := n.CheckReopen(); err != nil {
				t.Fatal(err)
			}
			n.close()
		}
		var err error
		if n, err = open(t, dir, disk.install); err != nil && strings.Contains(err.Error(), syscall.EIO.Error()) {
			n, err = open(t, dir, disk.install)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	step := func(do func() error) {
		hadLeft := n.disk.err() != nil
		err := errors.Join(n.Ready(t.Context()), do())
		if err == nil && hadLeft {
			t.Fatal("a member that has left Raft has answered")
		}
		if err != nil {
			wantDiskFailure(t, n.Hub)
			reopen()
			err = errors.Join(n.Ready(t.Context()), do())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for round := range 2 {
		reopen()
		for i := range 4 {
			segments := log.take(t, 1)
			step(func() error { _, err := n.Propose(t.Context(), segments); return err })
			n.holds(4*round + i + 1)
			if round == 1 && i == 2 {
				step(func() error { return n.Scrub(t.Context()) })
			}
		}
	}
	n.close()
	start(t, dir, nil).holds(8)
}

func TestSingleMemberRecoversFromEachFailedCall(t *testing.T) {
	t.Parallel()
	counts := map[string]int{}
	playOnFailingDisk(t, &failingDisk{fails: func(call string) bool { counts[call]++; return false }})
	for _, call := range []string{
		"set CurrentTerm", "set LastVoteTerm", "set LastVoteCand", "remove LastVoteCand", "set " + keyEpoch,
		"note the files", "create", "open", "write", "sync", "read", "delete",
	} {
		if counts[call] == 0 {
			t.Errorf("there is no call %q", call)
		}
		for nth := counts[call]; nth > counts[call]-testsize.Of(counts[call]); nth-- {
			for _, late := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s %d, with effect %v", call, nth, late), func(t *testing.T) {
					calls := map[string]int{}
					playOnFailingDisk(t, &failingDisk{late: late, fails: func(c string) bool {
						calls[c]++
						return c == call && calls[c] == nth
					}})
				})
			}
		}
	}
}

func TestHubIsNotReopenedWhileItsDiskStillFails(t *testing.T) {
	t.Parallel()
	disk, dir, log := &failingDisk{}, t.TempDir(), newTestLog(1)
	n := start(t, dir, disk.install)
	last := n.propose(log.next(t))
	disk.set(func(call string) bool { return call == "sync" || call == "write" && len(disk.failed) > 0 })
	if _, err := n.Propose(t.Context(), log.take(t, 1)); !errors.Is(err, ErrReadOnly) {
		t.Fatalf("a proposal: %v; want ErrReadOnly", err)
	}
	wantDiskFailure(t, n.Hub)
	for _, failing := range []string{"write", "sync", "set " + keyEpoch, "create", "delete"} {
		disk.set(func(call string) bool { return call == failing })
		if err := n.CheckReopen(); !errors.Is(err, syscall.EIO) {
			t.Errorf("while %q fails: %v; want that error", failing, err)
		}
	}
	disk.set(nil)
	if err := n.CheckReopen(); err != nil {
		t.Fatal(err)
	}
	n.close()
	// The append was written but never synced, so it may be only in the system's memory.
	if n = start(t, dir, nil); n.Index() != last {
		t.Errorf("the failed append has come back: the index is %d, want %d", n.Index(), last)
	}
}

// newFailingGroup starts three members on disks that can be made to fail.
func newFailingGroup(t *testing.T) (*threeMembers, *[3]failingDisk) {
	disks := new([3]failingDisk)
	return newThreeMembers(t, func(i int, c *Config) { disks[i].install(c) }), disks
}

func (g *threeMembers) reopen(i int) *Hub {
	g.t.Helper()
	g.check(g.hubs[i].CheckReopen(), g.hubs[i].Close())
	return g.join(i)
}

// wantAllProposals waits until every member has caught up, and checks that each holds all that was proposed.
func (g *threeMembers) wantAllProposals() {
	g.t.Helper()
	for i, h := range g.hubs {
		g.check(h.Ready(g.t.Context()))
		if held, _ := g.configs[i].Store.(*fileStore).counted(); uint64(held) != g.log.head.Seq {
			g.t.Fatalf("member %d holds %d of %d segments", i, held, g.log.head.Seq)
		}
	}
}

func TestGroupGoesOnWithoutAMemberWhoseLogFails(t *testing.T) {
	t.Parallel()
	for role, victim := range map[string]int{"leader": 0, "follower": 2} {
		for _, call := range []string{"write", "sync", "note the files", "create"} {
			t.Run(role+" "+call, func(t *testing.T) {
				t.Parallel()
				g, disks := newFailingGroup(t)
				g.log.size = 1500
				disks[victim].failOnce(call)
				for len(disks[victim].failures()) == 0 {
					g.check(g.propose(g.hubs[1]))
				}
				wantDiskFailure(t, g.hubs[victim])
				left := g.hubs[victim].Index()
				g.check(g.propose(g.hubs[1]))
				if g.hubs[victim].Leads() || g.hubs[victim].Index() != left {
					t.Error("the member still takes part")
				}
				g.reopen(victim)
				g.wantAllProposals()
			})
		}
	}
}

// askVote sends a member a candidate's request as after a hand-over, which it considers even while it has a leader.
func (g *threeMembers) askVote(from, to int, term, lastLogTerm uint64) (granted bool, err error) {
	name, answer := []byte(g.configs[from].Member), raft.RequestVoteResponse{}
	err = g.hubs[from].transport.RequestVote("", raft.ServerAddress(g.configs[to].Member), &raft.RequestVoteRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: name, Addr: name},
		Term:      term, LastLogTerm: lastLogTerm, LastLogIndex: 1 << 20, LeadershipTransfer: true,
	}, &answer)
	return answer.Granted, err
}

func (g *threeMembers) sendHeartbeat(from, to int, term uint64) error {
	name := []byte(g.configs[from].Member)
	return g.hubs[from].transport.AppendEntries("", raft.ServerAddress(g.configs[to].Member), &raft.AppendEntriesRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: name, Addr: name}, Term: term,
	}, &raft.AppendEntriesResponse{})
}

func TestMemberAnswersNothingInATermOrWithAVoteThatItCannotStore(t *testing.T) {
	t.Parallel()
	g, disks := newFailingGroup(t)
	g.wantAllProposals()
	vote := func(term uint64) error { _, err := g.askVote(1, 2, term, term); return err }
	for i, c := range []struct {
		call string
		ask  func(term uint64) error
	}{
		{"set CurrentTerm", func(term uint64) error { return g.sendHeartbeat(1, 2, term) }},
		{"set CurrentTerm", vote}, {"remove LastVoteCand", vote}, {"set LastVoteTerm", vote}, {"set LastVoteCand", vote},
	} {
		disks[2].failOnce(c.call)
		for len(disks[2].failures()) == 0 { // A connection to the member's last opening may be tried first.
			if err := c.ask(uint64(100 * (i + 1))); err == nil {
				t.Fatalf("case %d: it has answered although %q was to fail", i, c.call)
			}
		}
		wantDiskFailure(t, g.hubs[2])
		if err := g.sendHeartbeat(1, 2, 1); err == nil {
			t.Errorf("case %d: it answers later", i)
		}
		g.reopen(2)
	}
	g.check(g.propose(g.hubs[2]))
	g.wantAllProposals()
}

func TestHalfStoredVoteIsNoVoteForTheEarlierCandidate(t *testing.T) {
	t.Parallel()
	g, disks := newFailingGroup(t)
	g.wantAllProposals()
	// The candidate is wiped and the leader is gone, so that no real election interferes.
	g.check(g.hubs[0].Close(), g.hubs[1].Close())
	g.configs[1].Dir, g.configs[1].meta = t.TempDir(), nil
	g.newStore(1)
	g.join(1).fsm.filling.Store(false)
	if granted, err := g.askVote(1, 2, 100, 100); !granted {
		t.Fatalf("no first vote: %v", err)
	}
	disks[2].failOnce("set LastVoteCand")
	if granted, _ := g.askVote(1, 2, 200, 200); granted {
		t.Fatal("it has given a vote that isn't stored")
	}
	g.reopen(2)
	granted, err := g.askVote(1, 2, 200, 0)
	if err != nil { // That was the connection to its last opening.
		granted, err = g.askVote(1, 2, 200, 0)
	}
	if granted || err != nil {
		t.Errorf("a candidate whose log is behind: granted %v, %v", granted, err)
	}
}

func TestMemberThatCannotReadACommittedEntryLeavesRaft(t *testing.T) {
	t.Parallel()
	g, disks := newFailingGroup(t)
	g.check(g.propose(g.hubs[2]), g.hubs[0].Close(), g.hubs[1].Close())
	third := g.reopen(2) // It reads its log again once there is a leader.
	disks[2].failOnce("read")
	g.join(0)
	g.join(1)
	wantDiskFailure(t, third)
	g.reopen(2)
	g.wantAllProposals()
}

// A member drops its log once it has been filled. A crash at that moment leaves the same.
func TestFilledMemberThatCouldNotDropItsOldLogCatchesUp(t *testing.T) {
	t.Parallel()
	g, disks := newFailingGroup(t)
	g.check(g.propose(g.hubs[2]), g.hubs[2].Close())
	// It must need filling, whoever leads by then, and even if a request that was read before the snapshot reaches it.
	for range commandsAhead + 1 {
		g.check(g.propose(g.hubs[0]))
	}
	for _, h := range g.hubs[:2] {
		g.check(h.Ready(t.Context()), h.snapshotWithoutTrail())
	}
	disks[2].failOnce("note the files")
	wantDiskFailure(t, g.join(2))
	g.reopen(2)
	g.check(g.propose(g.hubs[0]))
	g.wantAllProposals()
}

func TestFailedSnapshotKeepsTheLogAndAnUnreadableOneIsNamed(t *testing.T) {
	t.Parallel()
	dir, log := t.TempDir(), newTestLog(1)
	n, snapshots := start(t, dir, nil), filepath.Join(dir, "raft", dirSnapshots)
	n.propose(log.next(t))
	if err := errors.Join(os.Remove(snapshots), os.WriteFile(snapshots, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := n.Snapshot(); err == nil || must(n.wal.FirstIndex()) != 1 {
		t.Fatalf("a snapshot without its directory: %v; want an error and the whole log", err)
	}
	n.propose(log.next(t))
	if err := errors.Join(os.Remove(snapshots), n.Snapshot()); err != nil {
		t.Fatal(err)
	}
	n.propose(log.next(t))
	n.close()

	meta := must(filepath.Glob(filepath.Join(snapshots, "*", "meta.json")))[0]
	if err := os.Rename(meta, meta+".away"); err != nil {
		t.Fatal(err)
	}
	if _, err := open(t, dir, nil); !errors.Is(err, ErrSnapshot) {
		t.Errorf("opening: %v; want ErrSnapshot", err)
	}
	if err := os.Rename(meta+".away", meta); err != nil {
		t.Fatal(err)
	}
	start(t, dir, nil).holds(3)
}
