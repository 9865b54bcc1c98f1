package rollback_test

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// forgetful returns a laptop that was put back by image or by backup, and the box that has the two saves that it made
// afterwards. toMS is the time of the last save that it still has.
func forgetful(t *testing.T, image bool, changes ...func(*rollback.Config)) (
	laptop *machine, box *testkit.Node, log crdt.LogID, toMS int64,
) {
	w := newWorld(t)
	box, laptop = w.Box(testkit.Commune), start(t, w, w.Laptop(testkit.Commune))
	laptop.save()
	copyDisk, log, toMS := laptop.Backup, laptop.Log(), laptop.nowMS()
	if image {
		copyDisk = laptop.Image
	}
	putBack := copyDisk()
	laptop.save()
	laptop.save()
	w.Push(laptop.Node, box)
	w.Advance(time.Hour)
	return start(t, w, putBack(), changes...), box, log, toMS
}

func TestOwnEntriesThatComeBackRevealAnImage(t *testing.T) {
	laptop, box, log, toMS := forgetful(t, true)
	laptop.wantNone()
	laptop.receive(box, log)
	laptop.wantState(rollback.PeerKnowsMore, toMS)
	laptop.receive(box, log)
	equal(t, "saves that came back", laptop.State().CameBack, 2)

	laptop.world.Advance(time.Hour)
	box.Create("petitions", map[string]any{"NoiDung": "Made after the rollback"})
	laptop.receive(box, box.Log())
	laptop.Restart()
	equal(t, "saves that came back, after a restart", start(t, laptop.world, laptop.Node).State().CameBack, 2)
}

func TestSecondRollbackUnderAnOpenNoticeKeepsTheCount(t *testing.T) {
	laptop, box, log, toMS := forgetful(t, true)
	laptop.receive(box, log)
	laptop.save()
	putBack := laptop.Image()
	log.Incarnation = laptop.Incarnation()
	for range 3 {
		laptop.save()
	}
	laptop.world.Push(laptop.Node, box)
	laptop.world.Advance(time.Hour)

	laptop = start(t, laptop.world, putBack())
	laptop.receive(box, log)
	laptop.wantState(rollback.PeerKnowsMore, toMS)
	equal(t, "saves that came back after both rollbacks", laptop.State().CameBack, 2+3)
}

func TestAForkOfItsOwnLogRevealsAnImage(t *testing.T) {
	laptop, box, log, toMS := forgetful(t, true)
	for range 3 { // Its log is now longer than the box's.
		laptop.save()
	}
	check(t, laptop.GivingWay(testkit.Must(box.Segment(log, 0, 0))))
	laptop.wantState(rollback.PeerKnowsMore, toMS)
}

func TestAForkRevealsAnImageAfterTheMachineHasLeftThatLog(t *testing.T) {
	laptop, box, log, toMS := forgetful(t, true)
	laptop.save()
	equal(t, "it has begun new logs", testkit.Must(laptop.GoOnElsewhere(log)), true)
	check(t, laptop.GivingWay(testkit.Must(box.Segment(log, 0, 0))))
	laptop.wantState(rollback.PeerKnowsMore, toMS)
}

func TestAMemberThatIsRefilledIsNoRollback(t *testing.T) {
	member, peer, log, _ := forgetful(t, true, asMember)
	member.receive(peer, log)
	check(t, member.Believing(reconcile.Believe{Checkpoints: []*crdt.Checkpoint{{Scope: scope}}, Hashes: []crdt.Hash{{1}}}))
	check(t, member.CheckPlace(newDirectory(t)))
	check(t, member.CheckPlace(newDirectory(t)))
	member.wantNone()
}

func TestARestoredMemberIsNoRollbackButAServerThatGainsMembersKeepsItsOwn(t *testing.T) {
	w, dir := newWorld(t), newDirectory(t)
	n := w.Province(testkit.Commune)
	check(t, n.Store.Update(func(tx *store.Tx) error { return rollback.RecordRestore(tx, 5000, 6000) }))
	member := start(t, w, n, asMember)
	check(t, member.CheckPlace(dir))
	member.wantNone()

	check(t, start(t, w, n, asServer).Notice(rollback.MemberRecovered, 5000))
	member = start(t, w, n, asMember)
	check(t, member.CheckPlace(dir))
	member.wantState(rollback.MemberRecovered, 5000)
}

func TestOrdinarySyncingIsNoRollback(t *testing.T) {
	w := newWorld(t)
	box, laptop := w.Box(testkit.Commune), start(t, w, w.Laptop(testkit.Commune))
	laptop.save()
	log := laptop.Log()
	box.Create("petitions", map[string]any{"NoiDung": "Đường hỏng"})
	w.Push(laptop.Node, box)
	laptop.receive(box, box.Log())
	laptop.receive(box, log) // It has all of that.

	twin := laptop.Backup()()
	twin.Create("petitions", map[string]any{"NoiDung": "Saved on a copy that runs elsewhere"})
	laptop = start(t, w, laptop.Node)
	laptop.receive(twin, twin.Log())

	testkit.Must(laptop.GoOnElsewhere(log))
	laptop.receive(box, log)
	laptop.wantNone()
}

func TestOnlyAServerIsBehindWhenItLacksACheckpoint(t *testing.T) {
	w := newWorld(t)
	signed := reconcile.Believe{
		Checkpoints: []*crdt.Checkpoint{{Scope: scope, At: crdt.Cite{Epoch: 1, Index: 9}, TimeMS: 5000}},
		Hashes:      []crdt.Hash{{1}},
	}
	office, server := start(t, w, w.Box(testkit.Commune)), start(t, w, w.Province(testkit.Commune), asServer)
	check(t, office.Believing(signed))
	office.wantNone()
	check(t, server.Believing(signed))
	server.wantState(rollback.PeerKnowsMore, 5000)
}

func TestAForgottenBackupEndsTheOldLogsOnce(t *testing.T) {
	laptop, _, log, toMS := forgetful(t, true)
	check(t, laptop.NoticeBackup(toMS+1))
	laptop.wantState(rollback.BackupKnowsMore, toMS)
	begun := laptop.Incarnation()
	check(t, laptop.NoticeBackup(toMS+1))
	if begun == log.Incarnation || laptop.Incarnation() != begun {
		t.Errorf("the incarnations are %v, %v and %v", log.Incarnation, begun, laptop.Incarnation())
	}
}

var places sync.Map

// newDirectory returns a data directory that differs from all that the test has made before.
func newDirectory(t *testing.T) string {
	for dir := t.TempDir(); ; check(t, os.Rename(filepath.Join(dir, "store.made"), filepath.Join(t.TempDir(), "old"))) {
		check(t, datadir.MarkMade(dir))
		place, _, err := datadir.Elsewhere(dir, nil)
		check(t, err)
		if _, seen := places.LoadOrStore(t.Name()+string(place), true); !seen { // File times are coarse.
			return dir
		}
	}
}

func TestACopiedDirectoryIsNoticedButNotAtItsFirstRun(t *testing.T) {
	w := newWorld(t)
	box, dir := start(t, w, w.Box(testkit.Commune)), newDirectory(t)
	box.save()
	box = start(t, w, box.Node)
	check(t, box.CheckPlace(dir))
	check(t, box.CheckPlace(dir))
	box.wantNone()

	toMS, copied := box.nowMS(), newDirectory(t)
	w.Advance(time.Hour)
	check(t, box.CheckPlace(copied))
	box.wantState(rollback.Copied, toMS)
	check(t, box.settle(true))
	check(t, box.CheckPlace(copied))
	box.wantNone()
}

func TestARestoreIsNotMistakenForAMove(t *testing.T) {
	w := newWorld(t)
	box := start(t, w, w.Box(testkit.Commune))
	check(t, box.CheckPlace(newDirectory(t)))
	check(t, box.Store.Update(func(tx *store.Tx) error { return rollback.RecordRestore(tx, 5000, box.nowMS()) }))
	box = start(t, w, box.Node)
	check(t, box.CheckPlace(newDirectory(t)))
	box.wantState(rollback.Restored, 5000)
}

func TestAPeerDisprovesThatACopyWasOnlyMoved(t *testing.T) {
	for name, closed := range map[string]bool{"while it is open": false, "after it was closed": true} {
		t.Run(name, func(t *testing.T) {
			laptop, box, log, toMS := forgetful(t, false)
			check(t, laptop.Notice(rollback.Copied, toMS))
			if closed {
				check(t, laptop.settle(true))
			}
			laptop.receive(box, log)
			laptop.wantState(rollback.PeerKnowsMore, toMS)
		})
	}
}

func TestLateEvidenceReopensNothingButALaterRollbackDoes(t *testing.T) {
	w := newWorld(t)
	box := start(t, w, w.Box(testkit.Commune))
	box.save()
	box = start(t, w, box.Node)
	check(t, box.Notice(rollback.Restored, 5000))
	check(t, box.NoticeLost(rollback.PeerKnowsMore, 6000))
	box.wantState(rollback.Restored, 5000)
	check(t, box.settle(false))
	check(t, box.NoticeLost(rollback.PeerKnowsMore, 7000))
	box.wantNone()

	w.Advance(time.Hour) // A snapshot of the running machine is put back.
	check(t, box.NoticeLost(rollback.PeerKnowsMore, box.nowMS()))
	box.wantState(rollback.PeerKnowsMore, box.nowMS())
}

func TestASecondRollbackKeepsAGapThatIsStillOpen(t *testing.T) {
	w := newWorld(t)
	server := start(t, w, w.Province(testkit.Commune), asServer)
	check(t, server.Notice(rollback.Restored, 5000))
	check(t, server.Notice(rollback.Copied, 9000))
	server.wantState(rollback.Copied, 5000)
	check(t, server.Recovered(rollback.Recovery{ThroughMS: 9500}))
	equal(t, "decisions may be missing", server.Open(), false)
	check(t, server.Notice(rollback.Restored, 9900))
	server.wantState(rollback.Restored, 9900)
	equal(t, "decisions may be missing again", server.Open(), true)
}
