//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/records/engine"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// revokedWhileOff returns a running province, and the directory of an office that it has revoked in its absence.
func revokedWhileOff(t *testing.T) (province *daemon.Daemon, dir string) {
	t.Helper()
	province, dir = foundedProvince(t), filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	var device string
	t.Run("before", func(t *testing.T) { // The office stops at the end of this.
		office := running(t, dir)
		joinProvince(t, province, office)
		device = office.ClaimsOf().Device.String()
		wantTick(t, office, saveText(t, office, "một đơn"), engine.Province)
		said := fmt.Sprint(signIn(t, office).ask("POST", "node/doctor", nil))
		if !strings.Contains(said, "accepts this machine") || !strings.Contains(said, "The clock agrees") {
			t.Errorf("the diagnosis of a healthy office: %s", said)
		}
	})
	if _, err := province.Revoke(t.Context(), "Lò Thị Mẫu",
		provincepart.RevokeOrder{Machine: device, Reason: "mất"}); err != nil {
		t.Fatal(err)
	}
	return province, dir
}

func saysRevoked(t *testing.T, d *daemon.Daemon) error {
	status := d.Diagnostics().Status(t.Context())
	if status.RevokedMS == 0 || !slices.ContainsFunc(status.Checks, func(c doctor.HealthCheck) bool {
		return c.ID == "certificate" && c.Result == doctor.Failed
	}) {
		return fmt.Errorf("%+v", status)
	}
	return nil
}

func TestRevokedMachineLearnsOfItOverTheThinLink(t *testing.T) {
	t.Parallel()
	province, dir := revokedWhileOff(t)
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		t.Fatal(err)
	}
	config.Peers[0].Address, config.Peers[0].Thin = "", province.ThinAddr()
	if err := config.Write(dir); err != nil {
		t.Fatal(err)
	}
	office := running(t, dir)
	eventually(t, "the notice", func() error { return saysRevoked(t, office) })
	if peer := office.Info().Peers[0]; peer.Connected || !peer.Refuses || !strings.Contains(*peer.WhyNot, "đã cắt") {
		t.Errorf("the page shows %+v: %s", peer, *peer.WhyNot)
	}
}
