package journal

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

func (s *server) decideWithFile(text, content string) (crdt.RecordID, attach.Hash) {
	h, size, err := s.Attachments.Put(s.t.Context(), strings.NewReader(content))
	check(s.t, err)
	id := s.decide(text)
	file := schema.File{Hash: h, Size: size, Type: "application/pdf", Name: "a.pdf"}
	change := engine.Change{Collection: "petitions", Record: &id}
	change.Values = map[string]any{"TepDinhKem": []string{file.Item()}}
	testkit.Must(s.Engine.Save(s.t.Context(), engine.Save{
		Officer: "mau", Keeper: schema.KeeperFiles, Changes: []engine.Change{change},
	}))
	return id, h
}

func TestDecisionsAreCopiedEncryptedAndAnIdleServerWritesNothing(t *testing.T) {
	s := newServer(t)
	s.decideWithFile("sáp nhập hai xã", "nghị quyết đã ký")
	s.put("watch", "alarms", "trực ban")
	s.revoke(crdt.Device{1})
	s.pass()
	s.pass() // It copies the journal's own key.
	written := s.onDrive()
	for _, text := range []string{"sáp nhập hai xã", "nghị quyết đã ký", "trực ban"} {
		equal(t, "the journal has "+text, s.journalHas(text), "true")
		for path, content := range written {
			if strings.Contains(content, text) {
				t.Errorf("%q is readable in %s", text, path)
			}
		}
	}
	s.pass()
	s.restart()
	s.pass()
	equal(t, "the drive is unchanged", maps.Equal(written, s.onDrive()), "true")
	equal(t, "the rollback", s.Rollback.State(), "<nil>")
}

func TestOnePassOfTheLoopCopiesADecisionAndIsDueWithinAMinute(t *testing.T) {
	s := newServer(t)
	copier := s.journal.Part(s.Server).Loops[0]
	s.decide("chỉ đạo mới")
	s.put("watch", "alarms", "trực ban")
	check(t, copier.Run(t.Context()))
	equal(t, "the journal has both", s.journalHas("chỉ đạo mới") && s.journalHas("trực ban"), "true")
	if wait := copier.Delay + copier.Every + copier.Backoff.Max; copier.Every == 0 || wait > time.Minute {
		t.Errorf("a pass comes every %v, and after a failure within %v", copier.Every, wait)
	}
}

func TestWithheldItemIsCopiedOnlyOnceItIsEmpty(t *testing.T) {
	s := newServer(t)
	s.put("admission", "key", "khóa bí mật")
	s.pass()
	equal(t, "the journal has the key", s.journalHas("khóa bí mật"), "false")
	snapshot := s.snapshot()
	s.put("admission", "key", "")
	s.pass()
	equal(t, "the key", s.start(snapshot, s.connected()).item("admission", "key"), "")
}

func TestJournalCatchesUpAfterTheDriveWasAwayOrUnwritable(t *testing.T) {
	s := newServer(t)
	s.pass()
	snapshot := s.snapshot()
	s.sets = away()
	s.decide("ổ bị rút")
	s.now = s.now.Add(behindAfter)
	s.pass()
	equal(t, "it is behind", s.journal.State().BehindSince.IsZero(), "false")

	s.sets = s.connected()
	s.sets.Own[0].Newest = 2
	obstacle := s.folder().dayDir(2)
	check(t, os.MkdirAll(filepath.Dir(obstacle), 0o700))
	check(t, os.WriteFile(obstacle, nil, 0o600))
	s.decide("ổ không ghi được")
	if err := s.run(); err == nil || !strings.Contains(s.journal.State().Problem.EN, "can't be written") {
		t.Fatalf("the pass gives %v, and the state is %+v", err, s.journal.State())
	}
	check(t, os.Remove(obstacle))
	s.pass()
	equal(t, "the state", s.journal.State(), "{0001-01-01 00:00:00 +0000 UTC <nil>}")
	back := s.start(snapshot, s.connected())
	equal(t, "the decisions", back.decisions(), "[ổ bị rút ổ không ghi được]")
	equal(t, "decisions may be missing", back.Rollback.Open(), "false")
}

func TestCrashBeforeTheMarksAreStoredIsNoRollback(t *testing.T) {
	s := newServer(t)
	s.pass()
	s.decide("trước khi mất điện")
	crashed := s.snapshot()
	s.pass()
	check(t, os.WriteFile(s.batchPaths()[0]+".new-1", []byte("half"), 0o600))
	back := s.start(crashed, s.connected())
	back.pass()
	equal(t, "the rollback", back.Rollback.State(), "<nil>")
	equal(t, "new epochs and reopenings", back.epochs+back.reopenings, "0")
}

func TestJournalThatWasRemovedIsWrittenAgainWhole(t *testing.T) {
	s := newServer(t)
	s.decideWithFile("chỉ đạo", "văn bản")
	s.pass()
	check(t, os.RemoveAll(s.folder().dir))
	s.pass()
	equal(t, "the journal has both", s.journalHas("chỉ đạo") && s.journalHas("văn bản"), "true")
}

func TestDayIsDroppedOnceEveryBackupHoldsIt(t *testing.T) {
	s := newServer(t)
	for day := uint64(1); day <= 4; day++ {
		s.sets.Own[0].Newest = day
		s.decide("việc của một ngày")
		s.now = s.now.Add(24 * time.Hour)
		s.pass()
	}
	s.sets.Own[0].Oldest = 3
	s.pass()
	equal(t, "the days", testkit.Must(s.folder().days()), "[2 3 4]")
	s.sets.Own[0].Oldest, s.sets.Own[0].Newest = 9, 9
	s.pass()
	equal(t, "the days of an idle server", testkit.Must(s.folder().days()), "[4]")
}

func TestErasedWordsAndFilesLeaveTheJournal(t *testing.T) {
	for _, driveIsAway := range []bool{false, true} {
		s := newServer(t)
		s.pass()
		snapshot := s.snapshot()
		id, _ := s.decideWithFile("Nông Văn Mẫu", "ảnh căn cước")
		s.decideWithFile("việc khác", "tệp khác")
		s.pass()
		order := testkit.Must(s.Engine.ErasureOf(t.Context(), "12/QĐ", "petitions", id, "NoiDung", "TepDinhKem"))
		check(t, s.Engine.Erase(order))
		if driveIsAway {
			s.sets = away()
		}
		check(t, s.journal.Purged(t.Context(), s.Server))
		equal(t, "the journal has the name", s.journalHas("Nông Văn Mẫu"), fmt.Sprint(driveIsAway))
		s.sets = s.connected()
		s.pass()
		equal(t, "the journal has what was erased", s.journalHas("Nông Văn Mẫu") || s.journalHas("ảnh căn cước"), "false")
		equal(t, "the journal has the other file", s.journalHas("tệp khác"), "true")
		equal(t, "the decisions", s.start(snapshot, s.connected()).decisions(), "[việc khác]")
	}
}
