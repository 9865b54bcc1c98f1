//go:build integration

package daemon_test

import (
	"os"
	"path/filepath"
	"testing"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/testkit"
)

// loseScansOfBackup removes the parts that hold only attachments, and that no other backup than this one needs.
func loseScansOfBackup(t *testing.T, dir string, key age.Identity, number uint64) {
	for _, part := range testkit.Must(filepath.Glob(filepath.Join(dir, "parts", "*", "*"))) {
		content, needed := testkit.Must(os.ReadFile(part)), false
		testkit.Check(t, os.Remove(part))
		set := testkit.Must(backup.Open(dir, key))
		testkit.Must(set.CheckAll(t.Context(), func(p backup.Problem) {
			needed = needed || !p.OnlyAttachments || p.Number != number
		}))
		testkit.Check(t, set.Close())
		if needed {
			testkit.Check(t, os.WriteFile(part, content, 0o600))
		}
	}
}

func TestScansThatABackupHasLostComeFromAnOlderOneOrFromAPeer(t *testing.T) {
	t.Parallel()
	for _, broken := range []string{"office", "province"} {
		t.Run(broken, func(t *testing.T) {
			t.Parallel()
			provinceDir, boxDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "box")
			testkit.Must(daemon.Found(t.Context(), boxDir, officeRequest(), foundingOptions()))
			testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
				Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
				HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
			}, foundingOptions()))
			province, stopProvince := stoppable(t, provinceDir)
			box := switchOn(t, boxDir)
			joinProvince(t, province, box.Daemon)
			old, stop := box.Daemon, box.stop
			if broken == "province" {
				old, stop = province, stopProvince
			}

			backups, key := filepath.Join(t.TempDir(), "backups"), recoveryKey(t)
			_, older := saveWithScan(t, box.Daemon, "Lò Văn Một")
			awaitTrue(t, "the first receipt", box.AtProvince, older)
			backUp(t, old, backups, key.Recipient().String())
			id, newer := saveWithScan(t, box.Daemon, "Lò Văn Hai")
			awaitTrue(t, "the second receipt", box.AtProvince, newer)
			backUp(t, old, backups)
			stop()
			loseScansOfBackup(t, backups, key, 2)

			dir := filepath.Join(t.TempDir(), "restored")
			if r := testkit.Must(restore(dir, backups, key)); r.DamagedParts != 1 || r.MissingFiles != 1 {
				t.Errorf("%d parts are damaged and %d scans missing, want 1 and 1", r.DamagedParts, r.MissingFiles)
			}
			stopped := testkit.Must(daemon.OpenStored(dir, restOptions()))
			losses := testkit.Must(stopped.Engine().AttachmentIndex().OpenLosses(t.Context(), stopped.Attachments().Has))
			if len(losses) != 1 || losses[0].Hash != newer || losses[0].Record != id {
				t.Errorf("the losses are %+v, want the newer scan with its dossier", losses)
			}
			if !testkit.Must(stopped.Attachments().Has(older)) {
				t.Error("the scan that the older backup has wasn't restored")
			}
			closed(t, stopped)

			restored, _ := stoppable(t, dir)
			awaitTrue(t, "the scan from the peer", restored.Attachments().Has, newer)
		})
	}
}
