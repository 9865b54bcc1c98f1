//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// Three communes of the province "04".
const firstCommune, secondCommune, thirdCommune = "01290", "01294", "01297"

// snapshotProvince is a running province whose directory can be copied and put back. It has no backup's place.
type snapshotProvince struct {
	*daemon.Daemon
	t     *testing.T
	dir   string
	admin *browser
	stop  func()
}

func newSnapshotProvince(t *testing.T) *snapshotProvince { return newSnapshotServer(t, "04") }

func newSnapshotServer(t *testing.T, code string) *snapshotProvince {
	p := &snapshotProvince{t: t, dir: filepath.Join(t.TempDir(), "province")}
	testkit.Must(daemon.FoundProvince(t.Context(), p.dir, founding.ProvinceRequest{
		Province: code, Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	p.start()
	return p
}

func (p *snapshotProvince) start() {
	d := testkit.Must(daemon.New(p.dir, inviting()))
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	p.Daemon, p.stop = d, sync.OnceFunc(func() {
		cancel()
		testkit.Check(p.t, <-ended)
	})
	p.t.Cleanup(p.stop)
	p.admin = signIn(p.t, d)
}

// snapshot copies the directory, and returns a function that runs the copy in the province's place.
func (p *snapshotProvince) snapshot() (putBack func()) {
	copied := filepath.Join(p.t.TempDir(), "province")
	p.stop()
	testkit.Check(p.t, os.CopyFS(copied, os.DirFS(p.dir)))
	p.start()
	return func() {
		p.stop()
		p.dir = copied
		p.start()
	}
}

// admit founds a commune's office, and has it join.
func (p *snapshotProvince) admit(commune string, adjust ...func(*datadir.Config)) *daemon.Daemon {
	dir, request := filepath.Join(p.t.TempDir(), "office"), officeRequest()
	request.Commune = commune
	testkit.Must(daemon.Found(p.t.Context(), dir, request, foundingOptions()))
	for _, change := range adjust {
		config := testkit.Must(datadir.ReadConfig(dir))
		change(config)
		testkit.Check(p.t, config.Write(dir))
	}
	office, desk := running(p.t, dir), testkit.Must(p.Province())
	if !testkit.Must(desk.Communes()).Admits {
		testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	}
	testkit.Must(desk.Invite("Lò Thị Mẫu", province.InviteOrder{Communes: []string{commune}, Days: 3}))
	testkit.Must(office.JoinBy(p.t.Context(), provincejoin.Request{Code: p.Letter(commune), Yes: true}))
	wantTick(p.t, office, saveText(p.t, office, "đã kết nối"), engine.Province)
	return office
}

// setOnline connects offices at once, or disconnects them.
func (p *snapshotProvince) setOnline(online bool, offices ...*daemon.Daemon) {
	for _, office := range offices {
		testkit.Check(p.t, office.Cut(p.ClaimsOf().Device.String(), !online))
	}
}

const handedBack = "province/handed-back"

// confirmAll confirms every listed decision for all communes that lack it.
func (p *snapshotProvince) confirmAll() {
	for _, listed := range p.admin.ask("GET", handedBack, nil)["decisions"].([]any) {
		communes := []string{}
		for _, commune := range listed.(object)["lacking"].([]any) {
			communes = append(communes, pluck(commune, "code"))
		}
		p.admin.ask("PUT", handedBack+"/decisions/"+pluck(listed, "id"), object{"accept": true, "communes": communes})
	}
}

// sentToOffice returns the IDs of what a province has decided for a commune, as a node holds it.
func sentToOffice(d *daemon.Daemon, commune string) (all []string) {
	for _, collection := range []string{
		"commune_successors", "lookup_address", "province_asks", "province_directives", "province_rules",
		"report_requests", "report_forms",
	} {
		_ = d.Engine().EachPlaced(collection, func(record engine.Placed) error { // An error shows as a missing record.
			if record.Scope == downlink.ScopeOf(commune) && len(record.Values) > 0 {
				all = append(all, collection+" "+record.ID.String())
			}
			return nil
		})
	}
	return all
}

func wantSent(t *testing.T, what string, d *daemon.Daemon, commune string, want []string) {
	t.Helper()
	eventually(t, what, func() error {
		if got := sentToOffice(d, commune); !slices.Equal(got, want) {
			return fmt.Errorf("it has %q, want %q", got, want)
		}
		return nil
	})
}

func TestDecisionsComeBackFromAnOfficeAndGoOnAfterConfirmation(t *testing.T) {
	t.Parallel()
	p := newSnapshotProvince(t)
	online, offline := p.admit(firstCommune), p.admit(secondCommune)
	putBack := p.snapshot()
	p.setOnline(false, online, offline)
	p.setOnline(true, online)
	due := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	p.admin.ask("POST", "mergers", object{"from": due, "into": secondCommune, "merged": []string{firstCommune}, "name": "Xã Mới"})
	p.admin.ask("PUT", "province/public", object{"address": "https://tracuu.example.org"})
	p.admin.ask("POST", "province/asks", object{"kind": "question", "text": "Cầu còn đi được không?", "due": due})
	p.admin.ask("POST", "province/rules", aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500}))
	report := "reports/" + pluck(p.admin.ask("POST", "reports/disaster", object{"began": time.Now().Add(-time.Hour)}), "id")
	p.admin.ask("POST", "directives", object{
		"text": "Giảm hồ sơ quá hạn", "owner": "Văn phòng", "deadline": due, "units": []string{},
		"aims": []object{{"figure": "dossiers.on_time", "target": 95}},
	})
	decided := p.admin.ask("GET", "mergers", nil)
	forOnline, forOffline := sentToOffice(p.Daemon, firstCommune), sentToOffice(p.Daemon, secondCommune)
	wantSent(t, "the office that is online", online, firstCommune, forOnline)
	directive := "directives/" + strings.Fields(forOnline[3])[1]

	p.setOnline(false, online)
	putBack()
	p.setOnline(true, online, offline)
	p.admin.sees(handedBack, "decisions.0.title decisions.0.holders.0.name decisions.5.title decisions.5.lacking.0.code",
		"Xã Mới | Xã Bảo Lâm | Giảm hồ sơ quá hạn | "+secondCommune)
	p.stop() // Every loop makes a pass at the start.
	p.start()
	p.setOnline(false, online, offline)
	p.setOnline(true, online, offline)
	p.admin.sees(report, "communes.0.missing communes.1.missing communes.1.code", "true | true | "+secondCommune)
	p.admin.sees(directive, "copies.1.commune copies.1.record", secondCommune+" | ")
	p.admin.ask("POST", report+"/remind", nil)
	for _, office := range []*daemon.Daemon{online, offline} {
		wantTick(t, office, saveText(t, office, "sau khi khôi phục"), engine.Province)
	}
	wantSent(t, "the server, for the office that has it all", p.Daemon, firstCommune, forOnline)
	wantSent(t, "the server, for the other, before the confirmation", p.Daemon, secondCommune, nil)

	p.confirmAll()
	p.admin.sees(handedBack, "decisions", "[]")
	wantSent(t, "the office that was offline", offline, secondCommune, forOffline)
	wantSent(t, "the office that had it all", online, firstCommune, forOnline)
	p.admin.sees("mergers", "decisions.0.says", pluck(decided, "decisions.0.says"))
	p.admin.sees("province/public", "address", "https://tracuu.example.org")
}

func TestForgottenOfficeIsListedAndTakenBackWithoutALetter(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"the province's key", "an admission key"} {
		t.Run(key, func(t *testing.T) {
			p := newSnapshotProvince(t)
			p.admin.ask("POST", "province/rules", aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500}))
			putBack := p.snapshot()
			if key == "an admission key" {
				p.admin.ask("PUT", "province/admission", object{"on": true, "passphrase": passphrase})
			}
			office, stolen := p.admit(firstCommune), p.admit(secondCommune)
			before := saveText(t, office, "trước khi khôi phục")
			had := sentToOffice(office, firstCommune)
			p.setOnline(false, office, stolen)
			putBack()
			p.admin.ask("POST", "province/rules", aRule("copy_fees", "2021-01-01", object{"TrangDau": 4000, "TrangSau": 2000}))
			p.setOnline(true, office, stolen)
			p.admin.sees(handedBack, "offices.0.commune.name offices.0.rival offices.1.commune.code", "Xã Bảo Lâm | false | "+secondCommune)
			testkit.Equal(t, "what the office has before the click", sentToOffice(office, firstCommune), had)

			listed := p.admin.ask("GET", handedBack, nil)
			p.admin.ask("PUT", handedBack+"/offices/"+pluck(listed, "offices.1.id"), object{"accept": false})
			p.admin.ask("PUT", handedBack+"/offices/"+pluck(listed, "offices.0.id"), object{"accept": true})
			p.admin.sees(handedBack, "offices", "[]")
			p.setOnline(false, office, stolen)
			p.setOnline(true, office, stolen)
			eventually(t, "the office's records", func() error { return says(p.Daemon, before) })
			wantSent(t, "the office", office, firstCommune, sentToOffice(p.Daemon, firstCommune))
			p.admin.sees("province", "communes."+indexOfCommune(p, firstCommune)+".state", "joined")
			testkit.Equal(t, "the rules at the refused machine", len(sentToOffice(stolen, secondCommune)), 1)

			revoked := testkit.Must(p.Revoke(t.Context(), "Mẫu", province.RevokeOrder{Machine: office.ClaimsOf().Device.String(), Reason: "mất"}))
			testkit.Equal(t, "its key is revoked with the main machine", revoked.OfficeKey, true)
		})
	}
}

func indexOfCommune(p *snapshotProvince, code string) string {
	all := testkit.Must(testkit.Must(p.Province()).Communes()).Communes
	return fmt.Sprint(slices.IndexFunc(all, func(c province.ProvinceCommune) bool { return c.Code == code }))
}

func TestForgottenOfficeIsListedFromItsUSBDrive(t *testing.T) {
	t.Parallel()
	p, drive := newSnapshotProvince(t), t.TempDir()
	putBack := p.snapshot()
	office := p.admit(thirdCommune)
	p.setOnline(false, office)
	putBack()
	saved := saveText(t, office, "gửi bằng USB")
	testkit.Must(office.SwapStick(t.Context(), usbdrive.StickOrder{Path: drive}))
	swapped := testkit.Must(p.SwapStick(t.Context(), usbdrive.StickOrder{Path: drive}))
	testkit.Equal(t, "what is written for the office", len(swapped.Written), 0)
	_, err := p.SwapStick(t.Context(), usbdrive.StickOrder{Path: drive, To: []string{office.ClaimsOf().Device.String()}})
	testkit.Refused(t, "writing for it on request", err, node.NotFound)
	p.admin.sees(handedBack, "offices.0.commune.code", thirdCommune)
	testkit.Refused(t, "its save, which a rival would get from the server", says(p.Daemon, saved), node.NotFound)

	p.admin.ask("PUT", handedBack+"/offices/"+pluck(p.admin.ask("GET", handedBack, nil), "offices.0.id"), object{"accept": true})
	for _, d := range []*daemon.Daemon{p.Daemon, office, p.Daemon, office} {
		testkit.Must(d.SwapStick(t.Context(), usbdrive.StickOrder{Path: drive}))
	}
	testkit.Check(t, says(p.Daemon, saved))
	wantTick(t, office, saved, engine.Province)
}
