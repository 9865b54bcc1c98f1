//go:build integration

package daemon_test

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/testkit"
)

const uplinkScope = "c/04"

// admitProvince has the province "04" join this centre, and returns its uplink's device.
func (p *snapshotProvince) admitProvince(province *snapshotProvince) crdt.Device {
	desk := testkit.Must(p.Province())
	testkit.Must(desk.Certify(provincepart.CertifyOrder{Passphrase: passphrase}))
	testkit.Must(desk.Invite("Lò Thị Mẫu", provincepart.InviteOrder{Communes: []string{"04"}, Days: 3}))
	testkit.Must(province.JoinBy(p.t.Context(), provincejoin.Request{Code: p.Letter("04"), Yes: true}))
	uplink := province.UplinkNode()
	eventually(p.t, "a checkpoint at the uplink", func() error {
		if uplink.Engine().Authority(uplinkScope) == nil {
			return errors.New("it has none")
		}
		return nil
	})
	return uplink.ClaimsOf().Device
}

func uplinkRevokedAt(d *daemon.Daemon, device crdt.Device) func() error {
	return func() error {
		if d.Engine().Authority(uplinkScope).CutSince(device) == (crdt.Cite{}) {
			return errors.New("the uplink isn't revoked")
		}
		return nil
	}
}

// The centre has no journal, and signs a checkpoint that makes the revocation void before the province calls. It has
// forgotten both of the province's keys, so it sees no rival that an administrator could revoke.
func TestRestoredCentreGetsItsRevocationBackFromTheProvince(t *testing.T) {
	t.Parallel()
	centre, province := newSnapshotServer(t, places.Country.Code), newSnapshotProvince(t)
	backups, key := filepath.Join(t.TempDir(), "backups"), recoveryKey(t)
	eventually(t, "the first checkpoint", func() error { return centre.Decide(uplinkScope) })
	// It gives the restored centre something to sign.
	centre.admin.ask("POST", "province/rules",
		aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500}))
	backUp(t, centre.Daemon, backups, key.Recipient().String())
	stolen := centre.admitProvince(province)
	testkit.Must(centre.Revoke(t.Context(), "Mẫu", provincepart.RevokeOrder{Machine: stolen.String(), Reason: "mất"}))
	eventually(t, "the notice at the uplink", func() error {
		if _, err := province.JoinBy(t.Context(), provincejoin.Request{}); err == nil {
			return errors.New("it still takes itself for joined")
		}
		return nil
	})
	centre.admitProvince(province)
	eventually(t, "the revocation at the successor", uplinkRevokedAt(province.UplinkNode(), stolen))
	epoch := centre.Engine().Authority(uplinkScope).Newest.Epoch
	province.stop()
	centre.stop()

	centre.dir = filepath.Join(t.TempDir(), "restored")
	testkit.Must(restore(centre.dir, backups, key))
	centre.start()
	province.start()
	centre.admin.sees(handedBack, "offices.0.commune.code offices.0.rival", "04 | false")
	province.stop()
	id := pluck(centre.admin.ask("GET", handedBack, nil), "offices.0.id")
	centre.admin.ask("PUT", handedBack+"/offices/"+id, object{"accept": true})
	eventually(t, "a checkpoint of the restored centre", func() error {
		err := centre.Decide(uplinkScope)
		if centre.Engine().Authority(uplinkScope).Newest.Epoch <= epoch {
			return errors.Join(err, errors.New("it has signed none"))
		}
		return err
	})
	if uplinkRevokedAt(centre.Daemon, stolen)() == nil {
		t.Fatal("the centre hasn't forgotten the revocation, so this test proves nothing")
	}
	province.start()
	eventually(t, "the repeated revocation", uplinkRevokedAt(centre.Daemon, stolen))
}
