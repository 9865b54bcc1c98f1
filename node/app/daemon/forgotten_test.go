//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// The province loses its disk after a revocation. The office is offline until the restored province has signed a
// checkpoint, which makes the one with the revocation void.
func TestRestoredProvinceGetsItsRevocationBackFromTheOffice(t *testing.T) {
	t.Parallel()
	const scope = "c/01290"
	dir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	province := testkit.Must(daemon.New(dir, inviting()))
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(province.Run(ctx), province.Close()) }()

	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(officeDir))
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	testkit.Check(t, config.Write(officeDir))
	office := running(t, officeDir)
	laptop := second(t, signIn(t, office))
	stolen, hub := laptop.ClaimsOf().Device, province.ClaimsOf().Device.String()
	joinProvince(t, province, office)
	wantTick(t, laptop, saveText(t, laptop, "trước khi sao lưu"), engine.Province)
	backups, key := filepath.Join(t.TempDir(), "backups"), recoveryKey(t)
	backUp(t, province, backups, key.Recipient().String())

	beforeTheft := saveText(t, laptop, "sau khi sao lưu")
	wantTick(t, laptop, beforeTheft, engine.Province)
	testkit.Must(province.Revoke(t.Context(), "Mẫu", provincepart.RevokeOrder{Machine: stolen.String(), Reason: "mất"}))
	revokedIn := func(d *daemon.Daemon, afterEpoch uint64) func() error {
		return func() error {
			if at := d.Engine().Authority(scope).CutSince(stolen); at.Index == 0 || at.Epoch < afterEpoch {
				return fmt.Errorf("the revocation is at %+v", at)
			}
			return nil
		}
	}
	eventually(t, "the revocation at the office", revokedIn(office, 0))
	testkit.Check(t, office.Cut(hub, true))
	stop()
	testkit.Check(t, <-ended)

	dir = filepath.Join(t.TempDir(), "restored")
	testkit.Must(restore(dir, backups, key))
	restored := running(t, dir)
	eventually(t, "a checkpoint of the restored province", func() error { return restored.Decide(scope) })
	epoch := restored.Engine().Authority(scope).Newest.Epoch
	if epoch <= office.Engine().Authority(scope).Newest.Epoch || revokedIn(restored, 0)() == nil {
		t.Fatal("the restored province hasn't made the revocation void, so this test proves nothing")
	}
	page := signIn(t, restored)
	unheard := func() string { return fmt.Sprint(page.ask("GET", "province/offices", nil)["needs"]) }
	if unheard() == "<nil>" {
		t.Error("the office isn't listed as unheard since the restore")
	}

	testkit.Check(t, office.Cut(hub, false))
	eventually(t, "the repeated revocation", revokedIn(restored, epoch))
	eventually(t, "the repeated revocation at the office", revokedIn(office, epoch))
	eventually(t, "the laptop's last honest save", func() error { return says(restored, beforeTheft) })
	testkit.Check(t, says(office, beforeTheft))
	testkit.Equal(t, "what needs attention", unheard(), "<nil>")

	later := saveText(t, office, "sau khi khôi phục")
	wantTick(t, office, later, engine.Province)
	testkit.Check(t, restored.Decide(scope))
	wantTick(t, office, later, engine.Covered)
}
