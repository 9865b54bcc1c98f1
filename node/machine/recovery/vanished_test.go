package recovery_test

import (
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestExpiryKeepsTheLastCopyOfAVanishedScan(t *testing.T) {
	o := newOffice(t)
	o.backUp(1)
	check(t, os.Remove(o.scanFile("first")))
	o.backUp(1)
	o.backUp(1)
	o.wantBackups("[3]", "[]")
	o.restored(0).wantPetitions("first")
}

// wantVanished makes a backup that keeps only itself, and checks how many files it carries forward and leaves out.
func (o *office) wantVanished(carried, leftOut int) {
	o.t.Helper()
	r := o.backUp(1)
	equal(o.t, "carried and left out", []int{len(r.Carried), len(r.LeftOut)}, []int{carried, leftOut})
}

func (o *office) backupsHave(text string) (found bool) {
	set := testkit.Must(backup.Open(o.set, o.recovery))
	defer func() { check(o.t, set.Close()) }()
	note := func(attach.Hash, *backup.Manifest, []byte) error { found = true; return nil }
	check(o.t, recovery.FindCopies(o.t.Context(), set, []attach.Hash{hashOf(text)}, note))
	return found
}

func TestAStoppedNodeCarriesAVanishedFolderForward(t *testing.T) {
	o := newOffice(t)
	o.save("second")
	o.wantVanished(0, 0)
	check(t, os.RemoveAll(o.path(datadir.DirAttachments)))
	running := o.Engine
	o.Engine = nil // The command opens only the store.
	o.wantVanished(2, 0)
	o.Engine = running
	o.restored(0).wantPetitions("first", "second")
}

func TestAScanInNoBackupStopsExpiryUntilItsLossIsAccepted(t *testing.T) {
	o := newOffice(t)
	o.backUp(1)
	o.save("second")
	check(t, os.Remove(o.scanFile("second")))
	o.wantVanished(0, 1)
	o.wantBackups("[1 2]", "[backup/incomplete]")
	index := o.Engine.AttachmentIndex()
	check(t, index.AcceptLosses(testkit.Must(index.OpenLosses(t.Context(), o.Attached.Has))))
	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{}))
	o.start().wantVanished(0, 0)
	o.wantBackups("[3]", "[]")
}

func TestVerifyReportsALackingScanUntilANewerBackupHasIt(t *testing.T) {
	o := newOffice(t)
	scan := testkit.Must(os.ReadFile(o.scanFile("first")))
	check(t, os.Remove(o.scanFile("first")))
	o.backUp(0)
	o.wantBackups("[1]", "[backup/incomplete]")
	check(t, os.WriteFile(o.scanFile("first"), scan, 0o600))
	o.backUp(0)
	o.wantBackups("[1 2]", "[]")
}

func TestACopyIsFoundBehindBackupsThatLackItOrAreDamaged(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	check(t, flip(o.scanFile("first")))
	o.backUp(0)
	o.backUp(0)
	check(t, truncate(manifestFile(o.set, 2)))
	check(t, os.Remove(o.scanFile("first")))
	o.wantVanished(1, 0)
	o.restored(0).wantPetitions("first")
}

func TestAnErasedScanIsNotCarriedForward(t *testing.T) {
	o := newOffice(t)
	vanished, present := o.save("vanished"), o.save("present")
	o.backUp(1)
	check(t, os.Remove(o.scanFile("vanished")))
	o.wantVanished(1, 0)
	o.erase(vanished)
	o.erase(present)
	o.wantVanished(0, 0)
	equal(t, "in the backups", []bool{o.backupsHave("first"), o.backupsHave("vanished"), o.backupsHave("present")},
		"[true false false]")
}

func TestAnOldBackupThatTheDriveCannotReadStopsNoNewOne(t *testing.T) {
	o := newOffice(t)
	for range 3 {
		o.backUp(0)
	}
	unreadable := manifestFile(o.set, 1)
	check(t, os.Remove(unreadable))
	check(t, os.Mkdir(unreadable, 0o700)) // Reading it fails, as with a bad sector.
	o.save("second")
	check(t, os.Remove(o.scanFile("second")))
	o.wantVanished(0, 1)
}
