//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// lonePC is a joined office whose main machine has been off for a quarter of an hour, by its PC's clock.
type lonePC struct {
	*daemon.Daemon
	province *daemon.Daemon
	mainDir  string
}

func newLonePC(t *testing.T, change func(server *datadir.Peer)) lonePC {
	o := lonePC{province: foundedProvince(t), mainDir: filepath.Join(t.TempDir(), "main")}
	testkit.Must(daemon.Found(t.Context(), o.mainDir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(o.mainDir))
	config.Sync = nobodyThere(t)
	noError(t, config.Write(o.mainDir))
	main := testkit.Must(daemon.New(o.mainDir, inviting()))
	stop := serve(t, main)
	joinProvince(t, o.province, main)
	config = testkit.Must(datadir.ReadConfig(o.mainDir))
	change(&config.Peers[0])
	noError(t, config.Write(o.mainDir))

	inviter, n := signIn(t, main), newcomer(t)
	code, address := inviter.invited()
	order := officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}
	testkit.Must(n.Join(t.Context(), order, inviter.agreeing))
	var ahead atomic.Int64
	opts := inviting()
	now := opts.Now
	opts.Now = func() time.Time { return now().Add(time.Duration(ahead.Load())) }
	o.Daemon = runningWith(t, n.Dir, opts)
	wantTick(t, o.Daemon, saveText(t, o.Daemon, "qua máy chính"), engine.Province)
	stop()
	o.wantSending(t, fallback.SendingWaiting)
	ahead.Store(int64(fallback.Delay))
	o.wantArrives(t, saveText(t, o.Daemon, "gửi thẳng"))
	o.wantSending(t, fallback.SendingDirect)
	return o
}

func (o lonePC) wantSending(t *testing.T, want string) {
	t.Helper()
	patiently(t, "how the PC's saves travel", func() error {
		info, got := o.Info(), ""
		if info.MainAway != nil {
			got = info.MainAway.Sending
		}
		calls := slices.ContainsFunc(info.Peers, func(p api.Peer) bool { return p.Role == "province" })
		if got != want || calls != (want == fallback.SendingDirect) {
			return fmt.Errorf("it is %q with the peers %+v", got, info.Peers)
		}
		return nil
	})
}

func (o lonePC) wantArrives(t *testing.T, id crdt.RecordID) {
	t.Helper()
	patiently(t, "a save at the province", func() error { return says(o.province, id) })
	wantTick(t, o.Daemon, id, engine.Province)
}

func TestAMeteredPCSendsRecordsAndLeavesScansToTheMainMachine(t *testing.T) {
	t.Parallel()
	o := newLonePC(t, func(server *datadir.Peer) { server.Terms = &datadir.Terms{KiB: 4096} })
	_, scan := saveWithScan(t, o.Daemon, "một bản quét")
	for range 3 { // Each is a round trip in which the scan could have gone.
		o.wantArrives(t, saveText(t, o.Daemon, "sau bản quét"))
	}
	testkit.Equal(t, "the scan at the province", testkit.Must(o.province.Attachments().Has(scan)), false)

	running(t, o.mainDir)
	o.Redial()
	o.wantSending(t, "")
	awaitTrue(t, "the scan at the province", o.AtProvince, scan)
}

func TestAPCGoesOnWithoutARevokedMainMachineUntilItIsRevokedItself(t *testing.T) {
	t.Parallel()
	o := newLonePC(t, func(*datadir.Peer) {})
	revoke := func(device crdt.Device) {
		order := province.RevokeOrder{Machine: device.String(), Reason: "mất"}
		testkit.Must(o.province.Revoke(t.Context(), "Lò Thị Mẫu", order))
	}
	revoke(testkit.Must(datadir.ReadDevice(o.mainDir)))
	patiently(t, "the revocation at the PC", func() error {
		if peers := o.Info().Peers; !peers[0].Lost {
			return fmt.Errorf("its peers are %+v", peers)
		}
		return nil
	})
	_, scan := saveWithScan(t, o.Daemon, "một bản quét")
	awaitTrue(t, "the scan at the province", o.AtProvince, scan)

	revoke(o.ClaimsOf().Device)
	patiently(t, "the PC to learn of its own revocation, and to stop calling", func() error {
		if info := o.Info(); !info.Lost || len(info.Peers) != 1 {
			return fmt.Errorf("it says %+v", info)
		}
		return nil
	})
}
