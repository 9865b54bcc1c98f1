//go:build integration

package daemon_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestFilesWaitForALowAllowanceAndGoByUSBDriveOrWhenItIsRaised(t *testing.T) {
	t.Parallel()
	province, dir := foundedProvince(t), filepath.Join(t.TempDir(), "main")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Sync = nobodyThere(t) // Without a port, the node would reopen to invite the PC.
	noError(t, config.Write(dir))
	main := runningWith(t, dir, inviting())
	joinProvince(t, province, main)
	office, admin := signIn(t, main), signIn(t, province)
	pc := second(t, office)
	shows := func(b *browser, path, part string, want bool) {
		t.Helper()
		patiently(t, path, func() error {
			if answer := fmt.Sprint(b.ask("GET", path, nil)); strings.Contains(answer, part) != want {
				return fmt.Errorf("%q should be there (%v) in %s", part, want, answer)
			}
			return nil
		})
	}
	office.gets(http.StatusUnprocessableEntity, "PUT", "node/allowance",
		map[string]any{"limit_mb": 1, "renewal_day": 31})
	renewal := (inviting().Now().Day()+13)%28 + 1 // far from today
	office.ask("PUT", "node/allowance", map[string]any{"limit_mb": 1, "renewal_day": renewal})

	const size = 1 << 20
	large := schema.File{Hash: putFile(t, pc, strings.Repeat("x", size)), Size: size, Type: "text/plain", Name: "a.txt"}
	ids := testkit.Must(pc.Engine().Save(t.Context(), engine.Save{
		Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "petitions",
			Values:     map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": []string{large.Item()}},
		}},
	}))
	shows(admin, "province/offices", "files_wait:true", true)
	shows(office, "node/allowance", "uploads:1", true)
	for _, b := range []*browser{office, signIn(t, pc), admin} {
		shows(b, "collections/petitions/records/"+ids[0].String(), "waits:true", true)
	}
	wantTick(t, pc, saveText(t, pc, "không phải chờ"), engine.Province)
	if have := testkit.Must(province.Attachments().Have(large.Hash)); have < size/2 || have > size*9/10 {
		t.Errorf("the file stopped after %d bytes", have)
	}

	drive, to := t.TempDir(), []string{province.ClaimsOf().Device.String()}
	swapped := testkit.Must(main.SwapStick(t.Context(), usbdrive.StickOrder{Path: drive, To: to}))
	testkit.Equal(t, "the files on the drive", swapped.Written[0].Attachments, 1)
	testkit.Must(province.ImportStick(t.Context(), usbdrive.Request{Path: drive}))
	if !testkit.Must(province.Attachments().Has(large.Hash)) {
		t.Fatal("the USB drive has not brought the file")
	}
	awaitTrue(t, "the file by USB drive", pc.AtProvince, attach.Hash(large.Hash))

	_, small := saveWithScan(t, main, "một bản quét")
	wantTick(t, main, saveText(t, main, "sau bản quét"), engine.Province)
	testkit.Equal(t, "the next file at the province", testkit.Must(province.Attachments().Has(small)), false)
	office.ask("PUT", "node/allowance", map[string]any{"limit_mb": 2, "renewal_day": renewal})
	awaitTrue(t, "the next file", main.AtProvince, small)
	shows(admin, "province/offices", "files_wait:true", false)
}
