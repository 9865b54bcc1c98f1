//go:build integration

package daemon_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

const passphrase = "một câu dài của tỉnh"

// foundedProvince runs a province's server.
func foundedProvince(t *testing.T) *daemon.Daemon {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "province")
	_, err := daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions())
	if err != nil {
		t.Fatal(err)
	}
	return running(t, dir)
}

// joinProvince has an office join by the line, certified at once.
func joinProvince(t *testing.T, province, office *daemon.Daemon) {
	t.Helper()
	p, err := province.Province()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.Certify(provincepart.CertifyOrder{Passphrase: passphrase}); err != nil { // opens the key
		t.Fatal(err)
	}
	if _, err := p.Invite("Lò Thị Mẫu", provincepart.InviteOrder{Communes: []string{"01290"}, Days: 3}); err != nil {
		t.Fatal(err)
	}
	if s, err := office.JoinBy(t.Context(), provincejoin.Request{Code: province.Letter("01290"), Yes: true}); err != nil || s.Province == "" {
		t.Fatalf("%+v, %v", s, err)
	}
}

// second has a machine join the office, and runs it.
func second(t *testing.T, first *browser) *daemon.Daemon {
	t.Helper()
	code, address := first.invited()
	n := newcomer(t)
	if _, err := n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}, first.agreeing); err != nil {
		t.Fatal(err)
	}
	return running(t, n.Dir)
}

func says(d *daemon.Daemon, id crdt.RecordID) error {
	_, err := d.Engine().Get(context.Background(), "petitions", id)
	return err
}

// tick is how far a petition has got.
func wantTick(t *testing.T, d *daemon.Daemon, id crdt.RecordID, want engine.Tick) {
	t.Helper()
	eventually(t, "the tick "+want.String(), func() error {
		v, err := d.Engine().Get(t.Context(), "petitions", id)
		if err == nil && v.Tick < want {
			err = fmt.Errorf("it is at %v", v.Tick)
		}
		return err
	})
}

// wantCheapCheckpoints looks at what a thin link carries each time that one machine has saved
// something.
func wantCheapCheckpoints(t *testing.T, province, office *daemon.Daemon) {
	t.Helper()
	var size int
	for range 2 {
		wantTick(t, province, saveText(t, office, "một đơn nữa"), engine.Province)
		last := province.Engine().Authority("c/01290").Hash()
		if err := province.Decide("c/01290"); err != nil {
			t.Fatal(err)
		}
		b, err := province.Checkpoints("c/01290", last)
		if err != nil {
			t.Fatal(err)
		}
		size = len(b)
	}
	if t.Logf("a checkpoint of one log takes %d B", size); size > 256 {
		t.Error("more than 256 B")
	}
}

// wantLost looks at whether people see that a machine was cut off, and can't choose it for a stick.
func wantLost(t *testing.T, d *daemon.Daemon, lost crdt.Device, reason string) {
	t.Helper()
	for _, m := range d.Certified() {
		if is := m.Device == lost.String(); is != (m.Lost != nil) || is && (m.Lost.Reason != reason || m.Lost.AtMS < 2) {
			t.Errorf("at %s, %s: %+v", d.ClaimsOf().Name, m.Name, m.Lost)
		}
	}
	for _, p := range d.Info().Peers {
		if is := p.Device == lost.String(); is != p.Lost || p.Lost && p.Cut {
			t.Errorf("at %s, the line to %s: %+v", d.ClaimsOf().Name, p.Name, p)
		}
	}
	places, err := d.Sticks()
	if err != nil || slices.ContainsFunc(places.Readers, func(r usbdrive.StickReader) bool { return r.Device == lost.String() }) {
		t.Errorf("at %s, sticks are written for %+v, %v", d.ClaimsOf().Name, places.Readers, err)
	}
}

// staysOut has a machine that was cut off try again: as another one by the name of its logs, over
// the line and by a stick.
func staysOut(t *testing.T, lost *daemon.Daemon, from ...*daemon.Daemon) {
	t.Helper()
	heads, err := lost.Engine().Heads("c/01290")
	if err != nil {
		t.Fatal(err)
	}
	for log := range heads {
		if log.Device == lost.ClaimsOf().Device && log.Class == crdt.ClassRecords {
			if begun, err := lost.Engine().GoOnElsewhere(log); err != nil || !begun {
				t.Fatalf("a new incarnation: %v, %v", begun, err)
			}
		}
	}
	anew := saveText(t, lost, "dưới tên khác")
	eventually(t, "its line ends", func() error {
		for _, p := range lost.Info().Peers {
			if p.Connected {
				return fmt.Errorf("%s talks to it", p.Name)
			}
		}
		return nil
	})
	for _, d := range from {
		stick := t.TempDir()
		order := usbdrive.Request{Path: stick, To: []string{d.ClaimsOf().Device.String()}}
		if _, err := lost.ExportStick(t.Context(), order); err != nil {
			t.Logf("for %s: %v", d.ClaimsOf().Name, err)
			continue
		}
		swapped, err := d.ImportStick(t.Context(), usbdrive.Request{Path: stick})
		if err != nil || says(d, anew) == nil {
			t.Errorf("%s takes a stick of who was cut off: %+v, %v", d.ClaimsOf().Name, swapped, err)
		}
	}
}

// A laptop is stolen, and the province cuts it off while the office has no line. What the
// thief writes still reaches the office, which hears of the cut later: it is out of the
// records from then on, and a person takes it over. The laptop gets in nowhere, under a new
// incarnation neither.
func TestAStolenLaptopIsCutOff(t *testing.T) {
	t.Parallel()
	province := foundedProvince(t)
	dir := filepath.Join(t.TempDir(), "first")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	c, err := datadir.ReadConfig(dir)
	if err == nil {
		c.Sync = nobodyThere(t) // else the first invitation opens the node anew
		err = c.Write(dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	office := running(t, dir)
	page := signIn(t, office)
	laptop := second(t, page)
	joinProvince(t, province, office)
	before := saveText(t, laptop, "trước khi mất")
	wantTick(t, office, before, engine.Province)

	wantCheapCheckpoints(t, province, office)
	wantTick(t, laptop, before, engine.Covered) // it hears of the province through the office
	hub := province.ClaimsOf().Device.String()
	if err := office.Cut(hub, true); err != nil {
		t.Fatal(err)
	}
	signIn(t, province).ask("POST", "province/machines/revoke", map[string]any{"machine": "may hai", "reason": "mất ở bến xe", "password": "mật khẩu quản trị"})
	after := saveText(t, laptop, "sau khi mất")
	eventually(t, "what the thief wrote, at the office", func() error { return says(office, after) })
	if err := office.Cut(hub, false); err != nil {
		t.Fatal(err)
	}
	eventually(t, "it is out of the records", func() error {
		if says(office, after) == nil {
			return fmt.Errorf("it is shown")
		}
		return nil
	})
	wantTick(t, office, before, engine.Covered)
	listed := fmt.Sprint(page.ask("GET", "inbox?kind=refused", nil))
	if !strings.Contains(listed, "sau khi mất") || strings.Contains(listed, "trước khi mất") {
		t.Errorf("the inbox lists %s", listed)
	}
	again := saveText(t, office, "sau khi mất")
	eventually(t, "what was taken over, at the province", func() error { return says(province, again) })

	eventually(t, "who has heard", func() error {
		all, err := province.Machines()
		said, encoding := json.Marshal(all)
		if err = errors.Join(err, encoding); err == nil && !strings.Contains(string(said), `"reason":"mất ở bến xe","heard":["`+office.ClaimsOf().Name+`"],"waits":[]`) {
			err = fmt.Errorf("%s", said)
		}
		return err
	})
	for d, reason := range map[*daemon.Daemon]string{office: "", province: "mất ở bến xe"} {
		wantLost(t, d, laptop.ClaimsOf().Device, reason)
	}
	staysOut(t, laptop, office, province)
	for _, d := range []*daemon.Daemon{office, province} {
		if _, err := laptop.Visit(t.Context(), d.ClaimsOf().Device.String()); err == nil {
			t.Errorf("the laptop sees the page of %s", d.ClaimsOf().Name)
		}
	}
	if _, err := province.Revoke(t.Context(), "Lò Thị Mẫu", provincepart.RevokeOrder{Machine: "Máy hai", Reason: "mất"}); node.CodeOf(err) != node.Conflict {
		t.Errorf("once more: %v", err)
	}
}

// What the founding, the invitation and the officer's page have done is in the log, and the
// log is as it was written. Nobody edits it as a record.
func TestWhatAdministratorsDoIsNoted(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "first")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	d := running(t, dir)
	page := signIn(t, d)
	page.ask("POST", "office/officers", map[string]any{"name": "Lý Văn Mẫu", "roles": []string{"mot-cua"}})
	if err := d.NoteJob(t.Context(), "dump"); err != nil {
		t.Fatal(err)
	}
	var told []string
	done, err := d.Audit(t.Context(), func(n auditlog.Event) error {
		told = append(told, n.Kind+" "+n.About)
		return nil
	})
	if want := 3; err != nil || done.Acts != want || done.Changed != 0 || len(done.Broken) != 0 {
		t.Errorf("%+v, %v, %q; want %d acts as they were written", done, err, told, want)
	}
	if shown := fmt.Sprint(page.ask("GET", "office/acts", nil)); !strings.Contains(shown, "Lý Văn Mẫu: mot-cua") || !strings.Contains(shown, "vungxa dump") {
		t.Errorf("the page shows %s", shown)
	}
	_, err = d.Engine().Save(t.Context(), engine.Save{Officer: "x", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: "acts", Values: map[string]any{"Viec": "cut"}}}})
	if node.CodeOf(err) != node.Forbidden {
		t.Errorf("an act that somebody writes as a record: %v; want it forbidden", err)
	}
}
