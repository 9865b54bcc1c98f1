package journal

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/testkit"
)

var stolen = crdt.Device{9}

// busyDay returns a server that has made each kind of decision since the snapshot.
func busyDay(t *testing.T) (s *server, snapshot string) {
	s = newServer(t)
	s.decide("hôm qua")
	s.put("token", "portal", "còn hiệu lực")
	s.put("watch", "alarms", "cũ")
	s.revoke(crdt.Device{1})
	s.pass()
	s.pass()
	snapshot = s.snapshot()
	s.decide("buổi sáng")
	s.pass()
	s.decide("buổi trưa")
	s.put("watch", "alarms", "mới")
	s.pass()
	s.put("token", "portal", "đã thu hồi")
	s.revoke(stolen)
	s.pass()
	return s, snapshot
}

func TestServerThatWasPutBackTakesEverythingAtItsStart(t *testing.T) {
	s, snapshot := busyDay(t)
	_, file := s.decideWithFile("có tệp", "văn bản")
	s.pass()
	back := s.start(snapshot, s.connected())
	equal(t, "the decisions", back.decisions(), "[buổi sáng buổi trưa có tệp hôm qua]")
	equal(t, "the items", back.item("token", "portal")+", "+back.item("watch", "alarms"), "đã thu hồi, mới")
	equal(t, "the stolen machine is revoked", back.isRevoked(stolen), "true")
	equal(t, "the file is there", testkit.Must(back.Attachments.Has(file)), "true")
	equal(t, "new epochs", back.epochs, "1")
	equal(t, "it writes the old logs", back.Engine.Incarnation() == s.Engine.Incarnation(), "false")
	state := back.Rollback.State()
	equal(t, "the cause", state.Cause, "backup")
	equal(t, "the recovery", *state.Recovery, fmt.Sprintf("{%d 4 2}", s.now.UnixMilli()))
	back.pass()
	equal(t, "reopenings", back.reopenings, "0")
}

func TestAnUnreadableAttachmentDoesNotStopARestore(t *testing.T) {
	s, snapshot := busyDay(t)
	_, h := s.decideWithFile("có tệp", "văn bản")
	s.pass()
	name := testkit.Must(filepath.Glob(filepath.Join(s.set.Dir, "journal-*", "*", s.folder().attachmentName(h))))[0]
	testkit.Check(t, errors.Join(os.Remove(name), os.Symlink(name, name))) // Reading it fails with ELOOP.
	back := s.start(snapshot, away())
	testkit.Must(back.journal.TakeRestored(t.Context(), back.Server, s.set.Dir, s.set.JournalKeys))
	if !slices.Contains(back.decisions(), "có tệp") || testkit.Must(back.Attachments.Has(h)) {
		t.Errorf("the decisions are %v; want the last one too, without its file", back.decisions())
	}
}

func TestJournalThatAppearsLaterReplacesNothingNewer(t *testing.T) {
	s, snapshot := busyDay(t)
	written := s.onDrive()
	back := s.start(snapshot, away())
	back.decide("sau khi quay lui")
	back.put("watch", "alarms", "mới nhất")
	back.pass()
	back.sets = s.connected()
	if err := back.run(); !errors.Is(err, errUnread) || back.reopenings != 1 || len(s.onDrive()) != len(written) {
		t.Fatalf("the pass gives %v after %d reopenings; want one, and no new file", err, back.reopenings)
	}
	back.restart()
	equal(t, "the decisions", back.decisions(), "[buổi sáng buổi trưa hôm qua sau khi quay lui]")
	equal(t, "the items", back.item("token", "portal")+", "+back.item("watch", "alarms"), "đã thu hồi, mới nhất")
	equal(t, "decisions may be missing", back.Rollback.Open(), "false")
}

func TestChangeJustBeforeASnapshotIsOlderThanTheJournal(t *testing.T) {
	s := newServer(t)
	s.put("token", "portal", "còn hiệu lực")
	snapshot := s.snapshot()
	s.put("token", "portal", "đã thu hồi")
	s.pass()
	s.now = s.now.Add(time.Hour)
	back := s.start(snapshot, away())
	back.pass()
	back.sets = s.connected()
	back.restart()
	equal(t, "the token", back.item("token", "portal"), "đã thu hồi")
}

func TestKindThatBackupsLeaveOutIsNotAdded(t *testing.T) {
	s := newServer(t)
	snapshot := s.snapshot()
	s.put("token", "portal", "còn hiệu lực")
	s.put("watch", "alarms", "mới")
	s.pass()
	back := s.start(snapshot, s.connected())
	equal(t, "the items", back.item("token", "portal")+", "+back.item("watch", "alarms"), ", mới")
}

func TestRevocationInAContradictedCheckpointIsSignedAgain(t *testing.T) {
	s, snapshot := busyDay(t)
	back := s.start(snapshot, away())
	back.revoke(crdt.Device{2})
	back.sets = s.connected()
	back.restart()
	back.restart() // It has stopped before it could sign, as the command restore does.
	back.pass()
	back.pass()
	if len(back.revoked) != 1 || back.revoked[0].Subject.Device != stolen || back.revoked[0].Logs[0].Seq != 7 ||
		!back.Rollback.Open() {
		t.Errorf("it repeats %v, in the state %+v", back.revoked, back.Rollback.State())
	}
}

func TestDamagedOrMissingBatchLeavesTheGapOpen(t *testing.T) {
	for name, harm := range map[string]func(path string) error{
		"damaged": func(path string) error { return os.WriteFile(path, []byte("torn"), 0o600) },
		"missing": os.Remove,
	} {
		s, snapshot := busyDay(t)
		paths := s.batchPaths()
		check(t, harm(paths[len(paths)-2]))
		back := s.start(snapshot, s.connected())
		equal(t, name+": the decisions", back.decisions(), "[buổi sáng hôm qua]")
		equal(t, name+": the later revocation", back.isRevoked(stolen), "true")
		equal(t, name+": decisions may be missing", back.Rollback.Open(), "true")
		back.pass()
	}
}

func TestJournalThatHasLostItsBeginningLeavesTheGapOpen(t *testing.T) {
	s := newServer(t)
	snapshot := s.snapshot()
	s.put("watch", "alarms", "mới")
	s.pass()
	s.put("watch", "sites", "mới")
	s.pass()
	check(t, os.Remove(s.batchPaths()[0]))
	equal(t, "decisions may be missing", s.start(snapshot, s.connected()).Rollback.Open(), "true")
}

func TestTwoCopiesOfAServerOverwriteNothing(t *testing.T) {
	old, snapshot := busyDay(t)
	before := old.snapshot()
	back := old.start(snapshot, old.connected())
	written := old.onDrive()
	old.decide("ở máy cũ")
	old.pass()
	back.decide("ở máy mới")
	if err := back.run(); !errors.Is(err, errTwoWriters) || back.reopenings != 0 {
		t.Errorf("the pass gives %v after %d reopenings", err, back.reopenings)
	}
	now := old.onDrive()
	for path, content := range written {
		equal(t, path+" is unchanged", now[path] == content, "true")
	}
	equal(t, "the decisions", old.start(before, old.connected()).decisions(),
		"[buổi sáng buổi trưa hôm qua ở máy cũ ở máy mới]")
}

func TestAnotherSetIsReadOnlyAfterARollback(t *testing.T) {
	s, snapshot := busyDay(t)
	survivor := s.start(snapshot, backups.Sets{Others: func() []string { return []string{s.set.Dir} }})
	survivor.pass()
	equal(t, "the decisions", survivor.decisions(), "[hôm qua]")
	check(t, survivor.Rollback.Notice(rollback.MemberRecovered, 1))
	survivor.pass()
	equal(t, "reopenings", survivor.reopenings, "1")
	survivor.restart()
	equal(t, "the decisions", survivor.decisions(), "[buổi sáng buổi trưa hôm qua]")
	equal(t, "decisions may be missing", survivor.Rollback.Open(), "false")
}

func TestOwnJournalThatKnowsNoMoreClosesOnlyTheGapOfAnExactCopy(t *testing.T) {
	for _, c := range []struct {
		cause        rollback.Cause
		behind, open bool
	}{{rollback.Copied, false, false}, {rollback.Copied, true, true}, {rollback.MemberRecovered, false, true}} {
		s, _ := busyDay(t)
		if c.behind {
			s.decide("khi ổ bị rút")
		}
		check(t, s.Rollback.Notice(c.cause, 1))
		s.restart()
		if s.Rollback.Open() != c.open {
			t.Errorf("%+v: the state is %+v", c, s.Rollback.State())
		}
	}
}

func TestRestoreWithoutAJournalClosesNoGap(t *testing.T) {
	s := newServer(t)
	check(t, s.Rollback.Notice(rollback.Restored, 1))
	equal(t, "the time", testkit.Must(s.journal.TakeRestored(t.Context(), s.Server, s.set.Dir, s.set.JournalKeys)), "0")
	equal(t, "decisions may be missing", s.Rollback.Open(), "true")
}
