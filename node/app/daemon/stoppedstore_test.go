//go:build integration

package daemon_test

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// stopStore has a node's store reopen Badger beside a log that can't be deleted until release is called.
func stopStore(t *testing.T, d *daemon.Daemon) (release func()) {
	dir := filepath.Join(d.DataDir(), datadir.DirStore)
	log := filepath.Join(dir, testkit.Must(store.ReadCurrent(dir)).Directory, "000099.vlog")
	testkit.Check(t, os.MkdirAll(filepath.Join(log, "held"), 0o700))
	_, err := d.Store().Purge()
	testkit.Equal(t, fmt.Sprint("the code of ", err), node.CodeOf(err), node.Unavailable)
	return func() { testkit.Check(t, os.Remove(filepath.Join(log, "held"))) }
}

// runUntilStopped runs a node, which must then end without an error and release its directory.
func runUntilStopped(t *testing.T, d *daemon.Daemon) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	stop = sync.OnceFunc(func() {
		cancel()
		testkit.Check(t, <-ended)
		testkit.Check(t, testkit.Must(datadir.Lock(d.DataDir()))())
	})
	t.Cleanup(stop)
	return stop
}

func awaitPageStatus(t *testing.T, url string, want int) {
	t.Helper()
	eventually(t, fmt.Sprint("the status ", want), func() error {
		if status, answer := call(t, "GET", url+"api/v0/setup", "", nil); status != want {
			return fmt.Errorf("%d, %v", status, answer)
		}
		return nil
	})
}

func TestAProtectedOfficeRecoversFromAStoppedStoreWithoutAPassword(t *testing.T) {
	t.Parallel()
	dir, request := filepath.Join(t.TempDir(), "office"), officeRequest()
	request.Password = "mùa lúa chín vàng"
	request.Sheet = testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	testkit.Must(daemon.Found(t.Context(), dir, request, foundingOptions()))
	locked, opened := testkit.Must(daemon.NewLocked(dir, foundingOptions())), make(chan *daemon.Daemon)
	url := locked.URL()
	go func() { opened <- testkit.Must(locked.Run(t.Context())) }()
	officer := &browser{t: t, url: url + "api/v0/"}
	officer.ask("POST", "unlock", map[string]any{"password": request.Password})
	d := <-opened
	stop := runUntilStopped(t, d)
	session := officer.ask("POST", "session", map[string]any{"officer": "nong-thi-hoa", "password": request.Password})
	officer.secret = session["secret"].(string)
	const petitions = "collections/petitions/records"
	petition := object{"values": object{"NoiDung": "Đường hỏng", "NgayTiepNhan": "2026-11-23T03:00:00Z"}}
	before := officer.ask("POST", petitions, petition)

	release := stopStore(t, d)
	awaitPageStatus(t, url, http.StatusServiceUnavailable)
	release()
	awaitPageStatus(t, url, http.StatusOK)
	officer.ask("GET", fmt.Sprint(petitions, "/", before["id"]), nil)
	officer.ask("POST", petitions, petition)

	stop()
	opts := foundingOptions()
	opts.Secrets = []keyring.Secret{request.Sheet}
	d = testkit.Must(daemon.OpenOffice(dir, opts))
	defer closed(t, d)
	wantSound(t, d)
}

func TestARecoveryFromAStoppedStoreIsNoCrash(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	d := testkit.Must(daemon.New(dir, foundingOptions()))
	url, stop := d.URL(), runUntilStopped(t, d)
	awaitPageStatus(t, url, http.StatusOK)
	release := stopStore(t, d)
	awaitPageStatus(t, url, http.StatusServiceUnavailable)
	release()
	awaitPageStatus(t, url, http.StatusOK)
	stop()

	d = testkit.Must(daemon.OpenOffice(dir, foundingOptions()))
	defer closed(t, d)
	var runs struct {
		CrashesMS []int64 `json:"crashes_ms"`
	}
	testkit.Check(t, d.Store().View(func(tx *store.Tx) error {
		return json.Unmarshal(testkit.Must(tx.Local("runs", "own")), &runs)
	}))
	if len(runs.CrashesMS) > 0 {
		t.Errorf("the crashes are %v, want none", runs.CrashesMS)
	}
}

func TestAServerWithAStoppedStoreRecoversOrEndsWhenAsked(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "province")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mùa lúa chín vàng", Passphrase: "một câu dài của tỉnh",
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, options()))
	for _, recovers := range []bool{true, false} {
		d := testkit.Must(daemon.New(dir, options()))
		stop := runUntilStopped(t, d)
		testkit.Check(t, d.Ready(t.Context()))
		officer := signIn(t, d)
		release := stopStore(t, d)
		awaitPageStatus(t, d.URL(), http.StatusServiceUnavailable)
		if recovers {
			release()
			awaitPageStatus(t, d.URL(), http.StatusOK)
			officer.ask("POST", "province/certify", map[string]any{"passphrase": "một câu dài của tỉnh"})
		}
		stop()
	}
}

func TestAnUplinkRecoversFromAStoppedStore(t *testing.T) {
	t.Parallel()
	centre, province := newSnapshotServer(t, places.Country.Code), newSnapshotProvince(t)
	device := centre.admitProvince(province)
	stopStore(t, province.UplinkNode())()
	eventually(t, "the reopened uplink", func() error { return province.UplinkNode().Store().Tend() })
	testkit.Equal(t, "its device", province.UplinkNode().ClaimsOf().Device, device)
}
