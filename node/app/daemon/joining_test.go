//go:build integration

package daemon_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/sync/join"
)

// An office whose clock is years behind joins all the same, and hears that it is.
func TestJoiningTellsOfAWrongClock(t *testing.T) {
	t.Parallel()
	dir, stick := t.TempDir(), t.TempDir()
	province, office, passphrase := filepath.Join(dir, "province"), filepath.Join(dir, "office"), "một câu dài của tỉnh"
	opts, behind := foundingOptions(), foundingOptions()
	behind.Now = func() time.Time { return time.Now().AddDate(-5, 0, 0) }
	if _, err := daemon.Found(t.Context(), office, officeRequest(), behind); err != nil {
		t.Fatal(err)
	}
	_, err := daemon.FoundProvince(t.Context(), province, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, opts)
	if err != nil {
		t.Fatal(err)
	}
	hub, err := daemon.OpenSticks(province, opts)
	if err != nil {
		t.Fatal(err)
	}
	defer hub.Close()
	box, err := daemon.OpenSticks(office, behind)
	if err != nil {
		t.Fatal(err)
	}
	defer box.Close()
	desk, err := hub.Province()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := desk.Invite("Lò Thị Mẫu", provincepart.InviteOrder{Communes: []string{"01290"}}); err != nil {
		t.Fatal(err)
	}
	code, err := desk.Code("01290")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := box.JoinBy(t.Context(), provincejoin.Request{Code: code, Stick: stick}); err != nil {
		t.Fatal(err)
	}
	if on, err := hub.InspectStick(t.Context(), stick); err != nil || len(on.Asks) != 1 || on.Asks[0] != "Xã Bảo Lâm" {
		t.Errorf("on the stick there are requests of %v, %v", on.Asks, err)
	}
	if done, err := desk.Certify(provincepart.CertifyOrder{Passphrase: passphrase, Stick: stick}); err != nil || done.Certified != 1 || done.Answers != 1 {
		t.Fatalf("%+v, %v", done, err)
	}
	state, err := box.JoinBy(t.Context(), provincejoin.Request{Stick: stick, Yes: true})
	if err != nil || state.Province != "Tỉnh Cao Bằng" {
		t.Fatalf("%+v, %v", state, err)
	}
	if says, off := state.Clock.Get(); !off || !strings.Contains(says.EN, "Set the clock") {
		t.Errorf("of its clock it says %+v", says)
	}
}

// An office waits for its province to certify it, and the province invites it anew instead. The
// page says so to whoever looks next.
func TestRefusedWhileNobodyLooks(t *testing.T) {
	t.Parallel()
	province, err := foundedProvince(t).Province()
	if err != nil {
		t.Fatal(err)
	}
	invite := func() string {
		if _, err := province.Invite("Lò Thị Mẫu", provincepart.InviteOrder{Communes: []string{"01290"}, Days: 3}); err != nil {
			t.Fatal(err)
		}
		code, err := province.Code("01290")
		if err != nil {
			t.Fatal(err)
		}
		return code
	}
	dir := filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	office := running(t, dir)
	if s, err := office.Join(t.Context(), invite()); err != nil || s.SinceMS == nil {
		t.Fatalf("%+v, %v", s, err)
	}
	newer := invite()
	if err := office.AskProvince(t.Context()); err == nil {
		t.Error("the office isn't refused")
	}
	s, err := office.Joining()
	if why, _ := s.Why.Get(); err != nil || s.SinceMS == nil || !strings.Contains(why.EN, "replaced this invitation") {
		t.Errorf("the page says %+v, %v", s, err)
	}
	last := map[bool]string{true: "3", false: "2"}[strings.HasSuffix(newer, "2")]
	for range 2 * join.Tries { // nobody who mistypes a letter's code ends it
		if _, err := office.Join(t.Context(), newer[:len(newer)-1]+last); node.CodeOf(err) != node.Forbidden {
			t.Fatal(err)
		}
	}
	if s, err := office.Join(t.Context(), "http://"+newer); err != nil || s.SinceMS == nil {
		t.Errorf("with the newer letter: %+v, %v", s, err)
	}
}
