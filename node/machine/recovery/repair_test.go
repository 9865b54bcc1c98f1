package recovery_test

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRepairJoinsTheBackupWithWhatWasSavedLater(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.save("second")
	check(t, o.Store.Update(func(tx *store.Tx) error { return tx.PutLocal("draft", "hoa", []byte("unsent")) }))
	check(t, flip(o.scanFile("first")))
	check(t, os.WriteFile(filepath.Join(o.path(datadir.DirAttachments), "notes.txt"), nil, 0o600))
	equal(t, "the number of findings", len(o.findings()), 2)

	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	equal(t, "backup, mended, lost, unused",
		[]any{r.Backup, r.Attached, r.AttachedLost, r.Lost, r.Unused}, "[1 1 [] [] []]")
	equal(t, "the old store is kept", store.There(r.Was), true)
	o.start().wantPetitions("first", "second")
	equal(t, "the findings", o.findings(), "[attachments/foreign]")
	check(t, o.Store.View(func(tx *store.Tx) error {
		equal(t, "the draft", string(testkit.Must(tx.Local("draft", "hoa"))), "unsent")
		return nil
	}))
}

func TestRepairOfAVanishedStoreNeedsASource(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.save("second")
	for log, head := range testkit.Must(o.Engine.Heads(testkit.CommuneScope)) {
		testkit.Must(o.Engine.Segment(log, 0, head.Seq)) // This seals the entries, as syncing does.
	}
	o.stop()
	twin := copyOf(t, o.Dir)
	vanish := func() {
		o.stop()
		check(t, os.RemoveAll(o.path(datadir.DirStore)))
	}
	vanish()
	_, err := o.repair(t.Context(), recovery.RepairOrder{})
	wantError(t, err, node.NotFound, "perhaps its disk isn't mounted")
	equal(t, "an empty store was made", store.There(o.path(datadir.DirStore)), false)

	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{Empty: true}))
	o.start().wantPetitions()

	vanish()
	check(t, os.Remove(o.scanFile("first")))
	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	o.start().wantPetitions("first")

	vanish()
	check(t, flip(o.scanFile("second")))
	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: twin}))
	o.start().wantPetitions("first", "second")
}

func TestAFailedRepairLeavesTheStoreInPlace(t *testing.T) {
	o, other := newOffice(t), newOffice(t)
	o.backUp(0)
	other.backUp(0)
	o.save("second")
	damaged := copyOf(t, o.set)
	_, records := o.partsOfScans()
	check(t, flip(filepath.Join(damaged, testkit.Must(filepath.Rel(o.set, records)))))

	_, err := o.repair(t.Context(), recovery.RepairOrder{From: damaged})
	wantError(t, err, node.Damaged, "of backup 1 is damaged")
	_, err = o.repair(t.Context(), recovery.RepairOrder{From: other.set})
	wantError(t, err, node.Damaged, "this key does not open")
	_, err = o.repair(t.Context(), recovery.RepairOrder{From: other.set, Who: []age.Identity{other.recovery}})
	wantError(t, err, node.Invalid, "belongs to another device")
	_, err = o.repair(t.Context(), recovery.RepairOrder{From: filepath.Join(t.TempDir(), "unplugged")})
	equal(t, "the drive is reported as missing", errors.Is(err, fs.ErrNotExist), true)
	equal(t, "the stores set aside", testkit.Must(store.Aside(o.path(datadir.DirStore))), "[]")
	o.start().wantPetitions("first", "second")
}

func TestAnInterruptedRepairLosesNothing(t *testing.T) {
	o := newOffice(t)
	interrupt(t, func(ctx context.Context) error {
		_, err := o.repair(ctx, recovery.RepairOrder{})
		return err
	}, func() { equal(t, "the stores set aside", testkit.Must(store.Aside(o.path(datadir.DirStore))), "[]") })
	o.start().wantPetitions("first")
	equal(t, "the findings", o.findings(), "[]")
}

func TestRepairFromABackupDoesNotBringBackWhatWasErased(t *testing.T) {
	o := newOffice(t)
	id := o.save("to be erased")
	o.backUp(0)
	earlier := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{})).Was
	o.start().erase(id)
	equal(t, "the findings", o.findings(), "[erasure/aside]")

	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	equal(t, "the orders", r.Orders, 1)
	equal(t, "the earlier store is left", store.There(earlier), false)
	o.start().wantPetitions("first")
	equal(t, "the erased scan is there", testkit.Must(o.Attached.Has(hashOf("to be erased"))), false)
}

func TestRepairReportsTheScansThatNoSourceHas(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.save("second")
	check(t, os.Remove(o.scanFile("first")))
	check(t, os.Remove(o.scanFile("second")))
	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	if r.Attached != 1 || len(r.AttachedLost) != 1 || o.path(r.AttachedLost[0].Place) != o.scanFile("second") {
		t.Errorf("%d scans were mended, and these are lost: %+v", r.Attached, r.AttachedLost)
	}
}

func TestMendCertificatesRestoresOnlyWhatIsDamaged(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	order := recovery.RepairOrder{From: o.set}
	equal(t, "mended in a sound node", testkit.Must(o.MendCertificates(t.Context(), order)), "[]")
	for _, name := range []string{datadir.FileCertificate, datadir.FileOfficeKey} {
		for _, harm := range []func(string) error{truncate, os.Remove} {
			check(t, harm(o.path(name)))
			equal(t, "the findings", o.findings(), "[certificates/damaged]")
			equal(t, "mended", testkit.Must(o.MendCertificates(t.Context(), order)), []string{name})
			equal(t, "the findings afterwards", o.findings(), "[]")
		}
	}
}

func TestRepairFindsADamagedScanInAnOlderBackup(t *testing.T) {
	o := newOffice(t)
	o.save("second")
	o.save("third")
	o.backUp(0)
	o.backUp(0)
	o.save("in no backup")
	for _, text := range []string{"first", "third", "in no backup"} {
		check(t, flip(o.scanFile(text)))
	}
	o.backUp(0)
	check(t, flip(manifestFile(o.set, 2)))

	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	if r.Attached != 2 || len(r.AttachedLost) != 1 || o.path(r.AttachedLost[0].Place) != o.scanFile("in no backup") {
		t.Errorf("%d scans were mended, and these are lost: %+v", r.Attached, r.AttachedLost)
	}
}

func TestMendCertificatesTakesNothingFromAnotherDevicesBackup(t *testing.T) {
	o, other := newOffice(t), newOffice(t)
	other.backUp(0)
	check(t, os.Remove(o.path(datadir.FileOfficeKey)))
	_, err := o.MendCertificates(t.Context(), recovery.RepairOrder{From: other.set, Who: []age.Identity{other.recovery}})
	wantError(t, err, node.Invalid, "belongs to another device")
	equal(t, "the other office's key was taken", datadir.IsThere(o.Dir, datadir.FileOfficeKey), false)
}

func TestMendCertificatesGoesOnWithoutAnOfficeKeyInTheBackup(t *testing.T) {
	o := newOffice(t)
	o.Self.Keys.Office = nil
	o.backUp(0)
	check(t, os.Remove(o.path(datadir.FileOfficeKey)))
	check(t, os.Remove(o.path(datadir.FileCertificate)))
	mended := testkit.Must(o.MendCertificates(t.Context(), recovery.RepairOrder{From: o.set}))
	equal(t, "mended", mended, []string{datadir.FileCertificate})
}

func TestRepairOfADamagedStoreNamesTheFilesAndTakesTheBackup(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.stop()
	o.start().stop() // The store moves its journal into tables.
	isNoTable := func(file string) bool { return filepath.Ext(file) != ".sst" }
	tables := slices.DeleteFunc(filesIn(t, o.path(datadir.DirStore)), isNoTable)
	for _, table := range tables {
		check(t, truncate(table))
	}
	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	if len(tables) == 0 || len(r.Damaged) != len(tables) || r.Lost != nil {
		t.Errorf("after damage to %v, the repair reports %+v", tables, r)
	}
	o.start().wantPetitions("first")
	equal(t, "the findings", o.findings(), "[]")
}

func TestRepairKeepsRecordsWhoseEntriesWereCompacted(t *testing.T) {
	o := newOffice(t)
	o.compact(1)
	o.save("second")

	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{}))
	equal(t, "entries, lost, unused, older", []any{r.Entries, r.Lost, r.Unused, r.Older}, "[1 [] [] []]")
	o.start().wantPetitions("first", "second")
}
