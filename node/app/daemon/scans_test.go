//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/s3/s3test"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/objectstore"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

func saveWithScan(t *testing.T, d *daemon.Daemon, content string) (crdt.RecordID, attach.Hash) {
	t.Helper()
	scan := schema.File{Hash: putFile(t, d, content), Size: int64(len(content)), Type: "text/plain", Name: "scan.txt"}
	values := map[string]any{"ChuHoSo": content, "MaTTHC": "1.001193", "TepDinhKem": []string{scan.Item()}}
	ids := testkit.Must(d.Engine().Save(t.Context(), engine.Save{
		Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: "dossiers", Values: values}},
	}))
	return ids[0], scan.Hash
}

func awaitTrue(t *testing.T, what string, ask func(attach.Hash) (bool, error), h attach.Hash) {
	t.Helper()
	patiently(t, what, func() error {
		if yes, err := ask(h); err != nil || yes {
			return err
		}
		return errors.New("not yet")
	})
}

func TestAProvinceKeepsItsScansInABucket(t *testing.T) {
	t.Parallel()
	bucket := s3test.New(t, time.Now)
	provinceDir, boxDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "box")
	testkit.Must(daemon.Found(t.Context(), boxDir, officeRequest(), foundingOptions()))
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	province, stopProvince := stoppable(t, provinceDir)
	box := switchOn(t, boxDir)
	joinProvince(t, province, box.Daemon)
	testkit.Must(province.Scans().Use(t.Context(), bucket.Bucket))

	// During an outage the record and its file reach the server, but the office gets no receipt for the file.
	bucket.Stop()
	_, kept := saveWithScan(t, box.Daemon, "Lò Văn Một")
	awaitTrue(t, "the file on the server", province.Attachments().HasLocal, kept)
	testkit.Equal(t, "the province confirms the file", testkit.Must(province.AtProvince(kept)), false)
	testkit.Equal(t, "the office has a receipt", testkit.Must(box.AtProvince(kept)), false)
	wantTroubles := func(want trouble.Set) {
		patiently(t, "the server's troubles", func() error {
			about := trouble.SetOf(trouble.ObjectStore, trouble.Task, trouble.TaskRetried)
			if got := province.Diagnostics().Troubles(t.Context()) & about; got != want {
				return fmt.Errorf("they are %v", got.Codes())
			}
			return nil
		})
	}
	wantTroubles(trouble.SetOf(trouble.ObjectStore))
	bucket.Start()
	awaitTrue(t, "the receipt", box.AtProvince, kept)
	wantTroubles(0)

	id, erased := saveWithScan(t, box.Daemon, "Lò Văn Hai")
	awaitTrue(t, "the second receipt", box.AtProvince, erased)
	check := func(d *daemon.Daemon) objectstore.CheckResult {
		return testkit.Must(d.Scans().Check(t.Context(), objectstore.CheckRequest{Read: true}))
	}
	testkit.Equal(t, "the check", check(province), objectstore.CheckResult{Checked: 2})
	for _, h := range []attach.Hash{kept, erased} {
		testkit.Check(t, province.Attachments().Evict(h))
	}
	wantSound(t, province)
	key, backups := recoveryKey(t), filepath.Join(t.TempDir(), "backups")
	report := backUp(t, province, backups, key.Recipient().String())
	testkit.Equal(t, "files in the bucket that count as vanished", len(report.LeftOut)+len(report.Carried), 0)

	order := map[string]any{"records": []string{"dossiers/" + id.String()}}
	order["mark"] = box.ask("POST", "erasures/plan", order)["mark"]
	order["reason"], order["password"] = "theo đơn đề nghị", officeRequest().Password
	box.ask("POST", "erasures", order)
	patiently(t, "the erasure", func() error {
		if held := testkit.Must(province.Attachments().Has(erased)); held {
			return errors.New("the province still has the file")
		}
		return province.Scans().DeleteErased(t.Context())
	})
	box.stop()
	stopProvince()

	repaired := testkit.Must(daemon.Repair(t.Context(), provinceDir, recovery.RepairOrder{}, restOptions()))
	testkit.Equal(t, "files that a repair finds lost", len(repaired.AttachedLost), 0)

	// The backup has the key but no files. It is from before the erasure, so it shows that the object is gone.
	restoredDir := filepath.Join(t.TempDir(), "restored")
	testkit.Must(restore(restoredDir, backups, key))
	restored := office(t, restoredDir)
	testkit.Equal(t, "the backup had the file", testkit.Must(restored.Attachments().HasLocal(kept)), false)
	testkit.Equal(t, "the check after the restore", check(restored), objectstore.CheckResult{Checked: 2, Lost: 1})
	file := testkit.Must(restored.Attachments().Open(kept))
	defer file.Close()
	var content strings.Builder
	testkit.Must(io.Copy(&content, file))
	testkit.Equal(t, "the file after the restore", content.String(), "Lò Văn Một")
}
