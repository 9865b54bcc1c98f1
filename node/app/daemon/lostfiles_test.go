//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVanishedScansComeBackOrAreReported(t *testing.T) {
	t.Parallel()
	provinceDir, boxDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "box")
	testkit.Must(daemon.Found(t.Context(), boxDir, officeRequest(), foundingOptions()))
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	province, _ := stoppable(t, provinceDir)
	box := switchOn(t, boxDir)
	admin := signIn(t, province)
	removeScans := func(dir string) { testkit.Check(t, os.RemoveAll(filepath.Join(dir, "attachments"))) }
	shows := func(b *browser, method, path, text string, want bool) {
		t.Helper()
		patiently(t, path, func() error {
			if got := fmt.Sprint(b.ask(method, path, nil)); strings.Contains(got, text) != want {
				return fmt.Errorf("%q should be shown: %t, in %s", text, want, got)
			}
			return nil
		})
	}

	// One scan comes back from the backup. The other is in none.
	backups := filepath.Join(t.TempDir(), "backups")
	id, backedUp := saveWithScan(t, box.Daemon, "Lò Văn Một")
	backUp(t, box.Daemon, backups)
	lostID, _ := saveWithScan(t, box.Daemon, "Lò Văn Hai")
	removeScans(boxDir)
	shows(box.browser, "GET", "collections/dossiers/records/"+lostID.String(), "loss:lost", true)
	awaitTrue(t, "the scan from the backup", box.Attachments().Has, backedUp)
	joinProvince(t, province, box.Daemon)
	awaitTrue(t, "its receipt", box.AtProvince, backedUp)
	lost := box.ask("POST", "node/lost-files/search", nil)
	shows(box.browser, "GET", "node", "count:0 files:1", true)
	shows(box.browser, "POST", "node/doctor", "id:files result:failed", true)
	shows(admin, "GET", "province/offices", "kind:files", true)
	shows(admin, "POST", "node/doctor", "id:files", false) // The province has never held it.

	box.ask("POST", "node/lost-files/accept", map[string]any{"mark": lost["mark"]})
	shows(box.browser, "GET", "collections/dossiers/records/"+lostID.String(), "loss:accepted", true)
	shows(box.browser, "POST", "node/doctor", "id:files", false)
	shows(admin, "GET", "province/offices", "kind:files", false)

	// A scan that never reached the province is no fault of the province's backup.
	recoveryID := recoveryKey(t)
	backups = filepath.Join(t.TempDir(), "backups")
	testkit.Must(province.Engine().Get(t.Context(), "dossiers", lostID))
	backUp(t, province, backups, recoveryID.Recipient().String())
	set := testkit.Must(backup.Open(backups, recoveryID))
	verified, err := recovery.VerifyBackups(t.Context(), set,
		func(f recovery.Finding) error { return errors.New(f.What.EN) })
	testkit.Check(t, errors.Join(err, set.Close()))
	testkit.Equal(t, "verified backups", verified.Backups, 1)

	// The province fetches a scan again over the connection that has brought it.
	removeScans(provinceDir)
	admin.ask("POST", "node/lost-files/search", nil)
	awaitTrue(t, "the scan from the office", province.Attachments().Has, backedUp)

	// An erasure reaches the province by sync, while its backup still has the scan.
	backups = filepath.Join(t.TempDir(), "backups")
	backUp(t, province, backups)
	order := map[string]any{"records": []string{"dossiers/" + id.String()}}
	order["mark"] = box.ask("POST", "erasures/plan", order)["mark"]
	order["reason"], order["password"] = "theo đơn đề nghị", officeRequest().Password
	box.ask("POST", "erasures", order)
	shows(box.browser, "GET", "erasures", "waiting:[]", true)
	for b, d := range map[*browser]*daemon.Daemon{admin: province, box.browser: box.Daemon} {
		testkit.Equal(t, "losses", b.ask("POST", "node/lost-files/search", nil)["count"], 0)
		testkit.Equal(t, "the erased scan is back", testkit.Must(d.Attachments().Has(backedUp)), false)
	}
	report := backUp(t, province, backups)
	testkit.Equal(t, "carried or left out", len(report.Carried)+len(report.LeftOut), 0)
}
