//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// One session of the administrator lasts through all of it.
func TestAServerSignsThroughALeapAWrongAnswerAndItsCorrection(t *testing.T) {
	t.Parallel()
	const scope, password = "c/01290", "mật khẩu quản trị"
	serverDir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), serverDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: password, Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(officeDir))
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	testkit.Check(t, config.Write(officeDir))

	start := time.Now().Round(0)
	machine, opts := clocktest.New(t, start), inviting()
	opts.Now, opts.Uptime = machine.System, machine.Uptime
	province, office := runningWith(t, serverDir, opts), running(t, officeDir)
	laptop := second(t, signIn(t, office))
	joinProvince(t, province, office)
	page := signIn(t, province)
	wantSignedAt := func(want time.Time) {
		t.Helper()
		id := saveText(t, office, "một đơn nữa")
		wantTick(t, office, id, engine.Province)
		testkit.Check(t, province.Decide(scope))
		wantTick(t, office, id, engine.Covered)
		testkit.Equal(t, "the checkpoint's time", office.Engine().Authority(scope).TimeMS, want.UnixMilli())
	}

	machine.SetSystem(start.AddDate(1, 0, 0))
	machine.Pass(5 * time.Minute)
	held := start.Add(5 * time.Minute)
	wantSignedAt(held)
	page.ask("POST", "province/machines/revoke",
		map[string]any{"machine": "may hai", "reason": "mất", "password": password})
	eventually(t, "the revocation at the office", func() error {
		if at := office.Engine().Authority(scope).CutAtMS(laptop.ClaimsOf().Device); at != held.UnixMilli() {
			return fmt.Errorf("it is dated %v", time.UnixMilli(at))
		}
		return nil
	})

	page.ask("POST", "node/clock", map[string]any{"time_ms": machine.System().UnixMilli()})
	wantSignedAt(machine.System())
	page.ask("POST", "node/clock", map[string]any{"time_ms": held.UnixMilli()})
	wantSignedAt(machine.System()) // Every release refuses a chain whose time goes back.
	for _, d := range testkit.Must(province.Engine().Devices()) {
		if d.LastHeardMS != nil && *d.LastHeardMS > held.UnixMilli() {
			t.Errorf("a contact is dated %v", time.UnixMilli(*d.LastHeardMS))
		}
	}

	page.ask("POST", "province/machines/revoke",
		map[string]any{"machine": office.ClaimsOf().Name, "reason": "mất", "password": password})
	var revokedMS []int64
	for _, m := range province.Certified() {
		if m.Lost != nil {
			revokedMS = append(revokedMS, m.Lost.AtMS)
		}
	}
	testkit.Equal(t, "the revocations' dates", revokedMS, []int64{held.UnixMilli(), held.UnixMilli()})
}

func TestServerThatThreeOfficesContradictAsksAndBlamesNone(t *testing.T) {
	t.Parallel()
	p, opts, began := newSnapshotProvince(t), inviting(), time.Now()
	p.stop()
	opts.Now = func() time.Time { return time.Now().Add(30 * time.Minute) }
	opts.Uptime = func() time.Duration { return time.Since(began) }
	p.Daemon = runningWith(t, p.dir, opts)
	page := signIn(t, p.Daemon)
	wantBlamed := func(want bool) {
		t.Helper()
		eventually(t, "the offices' clocks", func() error {
			needs := fmt.Sprint(page.ask("GET", "province/offices", nil))
			if strings.Contains(needs, "kind:clock") != want {
				return fmt.Errorf("the list has %s", needs)
			}
			return nil
		})
	}
	office := p.admit(firstCommune)
	office.MeasureNow()
	p.admit(secondCommune)
	wantBlamed(true)
	p.admit(thirdCommune)
	page.sees("node/clock", "doubt offices", "differs_from_peer | 3")
	wantBlamed(false)

	saved, before := saveText(t, office, "trong lúc chờ"), opts.Now().UnixMilli()
	wantTick(t, office, saved, engine.Province)
	scope := downlink.ScopeOf(firstCommune)
	testkit.Check(t, p.Decide(scope))
	wantTick(t, office, saved, engine.Covered)
	testkit.Equal(t, "it signs with its own time", office.Engine().Authority(scope).TimeMS >= before, true)

	answered := page.ask("POST", "node/clock", object{"time_ms": time.Now().UnixMilli()})
	testkit.Equal(t, "the doubt after the correction", answered["doubt"], nil)
	wantBlamed(false)
}
