package recovery_test

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// backups returns the numbers of an office's backups, and the findings of their verification.
func (o *office) backups() (numbers []uint64, findings []string) {
	set := testkit.Must(backup.Open(o.set, o.recovery))
	defer func() { check(o.t, set.Close()) }()
	verified := testkit.Must(recovery.VerifyBackups(o.t.Context(), set, collect(o.t, &findings)))
	equal(o.t, "the number of findings", verified.Findings, len(findings))
	return testkit.Must(set.Manifests()), findings
}

func (o *office) wantBackups(numbers, findings string) {
	o.t.Helper()
	gotNumbers, gotFindings := o.backups()
	equal(o.t, "the backups", gotNumbers, numbers)
	equal(o.t, "the findings in the backups", gotFindings, findings)
}

func TestAnInterruptedBackupKeepsTheOlderOne(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.save("second")
	interrupt(t, func(ctx context.Context) error {
		_, err := o.Backup(ctx, o.backupOrder(1))
		return err
	}, func() {
		if numbers, findings := o.backups(); numbers[0] != 1 || findings != nil {
			t.Fatalf("the backups are %v, with the findings %v", numbers, findings)
		}
	})
	numbers, _ := o.backups()
	equal(t, "the number of backups that are kept", len(numbers), 1)
	o.restored(0).wantPetitions("first", "second")
}

func TestBackupLeavesAnotherNodesSetAlone(t *testing.T) {
	o, other := newOffice(t), newOffice(t)
	other.backUp(0)
	_, err := o.Backup(t.Context(), other.backupOrder(1))
	wantError(t, err, node.Damaged, "another node")
	other.wantBackups("[1]", "[]")
}

func TestBackupReportsWhatItLeavesOut(t *testing.T) {
	o := newOffice(t)
	o.save("second")
	o.stop()
	check(t, flip(o.scanFile("second")))
	check(t, flip(o.path(datadir.FileOfficeKey)))
	o.Node = officeIn(t, o.Dir).start().Node
	var left []string
	for _, finding := range o.backUp(0).LeftOut {
		check(t, collect(t, &left)(finding))
	}
	equal(t, "what is left out", left, "[attachments/damaged certificates/damaged]")
	equal(t, "the restored node's findings", o.restored(0).findings(), "[attachments/missing certificates/damaged]")
}

func TestVerifyBackupsReportsEachBadBackupOnce(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.backUp(0)
	o.wantBackups("[1 2]", "[]")
	check(t, truncate(manifestFile(o.set, 1)))
	o.wantBackups("[1 2]", "[backup/damaged]")
	for _, part := range filesIn(t, filepath.Join(o.set, "parts")) {
		check(t, flip(part))
	}
	o.wantBackups("[1 2]", "[backup/damaged backup/damaged]")

	o.backUp(1) // It rewrites the damaged parts that it needs.
	o.wantBackups("[3]", "[]")
	check(t, truncate(o.path(datadir.FileCertificate)))
	o.backUp(0)
	o.wantBackups("[3 4]", "[backup/incomplete]")
	check(t, os.RemoveAll(o.path(datadir.DirCertificates)))
	o.backUp(1)
	o.wantBackups("[5]", "[backup/incomplete]")
}

func TestBackupPlaceRefusesWhatWouldBeLostWithTheNode(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	_, err := recovery.BackupPlace(dir, "backups")
	wantError(t, err, node.Invalid, "whole path")
	_, err = recovery.BackupPlace(dir, filepath.Join(dir, "backups"))
	wantError(t, err, node.Invalid, "own directory")
	_, err = recovery.BackupPlace(dir, filepath.Join(elsewhere, "usb", "backups"))
	wantError(t, err, node.NotFound, "isn't plugged in")
	_, err = recovery.BackupPlace(dir, filepath.Join(elsewhere, "backups"))
	check(t, err)

	link := filepath.Join(elsewhere, "link")
	if err := os.Symlink(dir, link); err != nil {
		t.Skip("this system makes no symbolic links:", err)
	}
	_, err = recovery.BackupPlace(dir, filepath.Join(link, "backups"))
	wantError(t, err, node.Invalid, "own directory")
}

func TestABackupThatLacksADamagedScanRemovesNoOlderOne(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.save("second")
	check(t, flip(o.scanFile("second")))
	o.wantVanished(0, 1)
	o.wantBackups("[1 2]", "[backup/incomplete]")
}

func TestABackupCarriesTheSoundCopyOfADamagedScanForward(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	check(t, flip(o.scanFile("first")))
	o.wantVanished(1, 0)
	o.wantBackups("[2]", "[]")
	o.restored(0).wantPetitions("first")
}

func TestTheKeyOfAProtectedNodeOpensItsBackupsWithoutTheNode(t *testing.T) {
	o := newOffice(t)
	o.Self.Config.Protected = true
	check(t, o.Self.Config.Write(o.Dir))
	o.backUp(0)
	equal(t, "a key file that opens for everyone was copied", testkit.Must(keyring.Exists(o.set)), false)

	key := testkit.Must(keyring.KeySecret(keyring.KeyFile, testkit.Must(keyring.NewKeyText(rand.Reader))))
	testkit.Must(o.Ring.Add(key, "USB"))
	check(t, o.Ring.Remove(1))
	o.backUp(0)
	request := o.restoreOrder(0)
	request.Who[0] = backup.Own(testkit.Must(keyring.ReadOnly(o.set, key)).Keys())
	equal(t, "the backup is protected", testkit.Must(recovery.IsProtectedBackup(t.Context(), request)), true)
}

func TestReadBackFindsADamagedPart(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	set := testkit.Must(backup.Open(o.set, o.recovery))
	defer func() { check(t, set.Close()) }()
	check(t, recovery.ReadBack(t.Context(), set, 1))
	check(t, flip(filesIn(t, filepath.Join(o.set, "parts"))[0]))
	wantError(t, recovery.ReadBack(t.Context(), set, 1), node.Damaged, "can't be read back")
}
