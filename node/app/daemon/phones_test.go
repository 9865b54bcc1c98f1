//go:build integration

package daemon_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"net/http"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// hamletPhone sends one form about a missing person, with one photo.
type hamletPhone struct {
	t          *testing.T
	site, slip string
	id         string
	photo      []byte
}

func openPublicPort(t *testing.T, dir string) {
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Public = "127.0.0.1:0"
	testkit.Check(t, config.Write(dir))
}

// phoneSite returns the address at which a server answers phones.
func phoneSite(admin *browser) string {
	admin.sees("province/public", "port.serving", "true")
	return "http://" + pluck(admin.ask("GET", "province/public", nil), "port.listen") + "/thon/"
}

// scanSlip switches phones on, and has an office print a slip.
func scanSlip(t *testing.T, admin, officer *browser) hamletPhone {
	admin.ask("PUT", "province/public", object{"address": "tracuu.example.org"})
	admin.ask("PUT", "province/public/phones", object{"on": true})
	officer.ask("POST", "collections/hamlets/records", object{"values": object{"Ten": "Nà Pồng"}})
	officer.sees("hamlet-slips", "phones_on", "true")
	printed := officer.ask("POST", "hamlet-slips", object{"hamlet": "Nà Pồng", "forms": []string{"damage"}})
	phone := hamletPhone{t: t, site: phoneSite(admin)}
	phone.slip = strings.TrimPrefix(pluck(printed, "address"), "https://tracuu.example.org/thon/#")
	phone.sees("GET", "slip", nil, "hamlet forms.0.id", "Nà Pồng | damage")
	return phone
}

func (p hamletPhone) withForm(n int) hamletPhone {
	var file bytes.Buffer
	testkit.Check(p.t, jpeg.Encode(&file, image.NewGray(image.Rect(0, 0, n, 1)), nil))
	p.id, p.photo = fmt.Sprintf("%032x", n), file.Bytes()
	return p
}

// sees repeats a request until parts of its answer are as wanted.
func (p hamletPhone) sees(method, path string, body []byte, paths, want string) {
	p.t.Helper()
	eventually(p.t, path, func() error {
		request := testkit.Must(http.NewRequest(method, p.site+path, bytes.NewReader(body)))
		request.Header.Set("X-Slip", p.slip)
		response := testkit.Must(http.DefaultClient.Do(request))
		var answer object
		err := errors.Join(json.NewDecoder(response.Body).Decode(&answer), response.Body.Close())
		if err == nil && pluck(answer, paths) != want {
			err = fmt.Errorf("got %v, want %s", answer, want)
		}
		return err
	})
}

func (p hamletPhone) send() {
	p.t.Helper()
	hash := fmt.Sprintf("%x", sha256.Sum256(p.photo))
	p.sees("PUT", "forms/"+p.id, testkit.Must(json.Marshal(object{
		"form": "damage", "name": "Lò Văn Mẫu", "photos": []object{{"sha256": hash, "size": len(p.photo)}},
		"answers": []object{{"name": "ChuHo", "value": "Lò Văn Mẫu"}, {"name": "MatTich", "value": "1"}},
	})), "id", p.id)
	p.sees("PUT", "forms/"+p.id+"/photos/"+hash+"?offset=0", p.photo, "offset", fmt.Sprint(len(p.photo)))
}

// reaches waits for the form's state, and for whether the office holds it all.
func (p hamletPhone) reaches(want string) {
	p.t.Helper()
	p.sees("POST", "status", []byte(`{"ids":["`+p.id+`"]}`), "forms.0.state forms.0.held", want)
}

func (p hamletPhone) isHeldBy(office *daemon.Daemon) {
	p.t.Helper()
	p.reaches("office | true")
	file, err := office.Attachments().Open(sha256.Sum256(p.photo))
	testkit.Check(p.t, err)
	testkit.Check(p.t, file.Close())
}

func wantForms(t *testing.T, d *daemon.Daemon, want int) {
	t.Helper()
	count := 0
	testkit.Check(t, d.Engine().EachPlaced("hamlet_forms", func(engine.Placed) error { count++; return nil }))
	if count != want {
		t.Errorf("%s has %d forms, want %d", d.Info().Device, count, want)
	}
}

func TestHamletsFormsReachTheOfficeOnceOverARestoreAndByUSBDrive(t *testing.T) {
	t.Parallel()
	p := newSnapshotProvince(t)
	office := p.admit(firstCommune, func(c *datadir.Config) { c.Demo = true }) // Otherwise it refuses households.
	phone := scanSlipAfterRestart(p, office)
	putBack := p.snapshot()
	phone.site = phoneSite(p.admin)
	p.setOnline(false, office)
	p.setOnline(true, office)
	delivered := phone.withForm(1)
	delivered.send()
	delivered.isHeldBy(office)
	p.setOnline(false, office)
	waiting := phone.withForm(2)
	waiting.send()
	waiting.reaches("province | false")

	putBack()
	phone.site = phoneSite(p.admin)
	delivered, waiting = phone.withForm(1), phone.withForm(2)
	for _, form := range []hamletPhone{delivered, waiting} {
		form.reaches("unknown | false")
		form.send()
		form.reaches("province | false")
	}
	p.admin.sees("hamlet-dangers", "hamlets.0.hamlet hamlets.0.summary.en", "Nà Pồng | 1 to 2 missing")
	p.admin.sees("province/offices", "offices.0.attention.0.kind offices.0.attention.0.value", "hamlet-danger | 1")
	p.setOnline(true, office)
	delivered.isHeldBy(office)
	waiting.isHeldBy(office)
	p.admin.sees(handedBack, "decisions", "[]")
	hired := signIn(t, office).ask("POST", "office/officers", object{
		"name": "Nông Thị Hoa", "roles": []string{"chuyen-mon"}, "sees_residents": true,
	})
	officer := &browser{t: t, url: office.URL() + "api/v0/"}
	officer.secret = pluck(officer.ask("POST", "session", object{"code": hired["code"]}), "secret")
	idOf := func(form hamletPhone) string {
		return crdt.RefByKey(downlink.ScopeOf(firstCommune), "hamlet_forms", form.id).ID().String()
	}
	officer.ask("POST", "hamlet-forms/"+idOf(waiting)+"/return", object{"reason": "duplicate"})
	officer.ask("POST", "hamlet-forms/"+idOf(delivered)+"/entry", object{})
	waiting.reaches("returned | true")
	delivered.reaches("entered | true")
	p.admin.sees("hamlet-dangers", "hamlets.0.summary.en hamlets.0.waiting", "1 missing | false")

	p.setOnline(false, office)
	carried, drive := phone.withForm(3), usbdrive.StickOrder{Path: t.TempDir()}
	carried.send()
	swap := func() {
		testkit.Must(office.SwapStick(t.Context(), drive))
		testkit.Must(p.SwapStick(t.Context(), drive))
	}
	swap()
	carried.reaches("province | false")
	testkit.Must(office.SwapStick(t.Context(), drive))
	eventually(t, "the office's acknowledgement", func() error {
		return office.Engine().EachPlaced("hamlet_forms", func(form engine.Placed) error {
			if form.Values["XaNhan"] != int64(2) {
				return fmt.Errorf("a form has %v", form.Values["XaNhan"])
			}
			return nil
		})
	})
	swap()
	carried.isHeldBy(office)
	wantForms(t, office, 3)
	wantForms(t, p.Daemon, 3)
}

func scanSlipAfterRestart(p *snapshotProvince, office *daemon.Daemon) hamletPhone {
	p.stop()
	openPublicPort(p.t, p.dir)
	p.start()
	p.setOnline(false, office)
	p.setOnline(true, office)
	return scanSlip(p.t, p.admin, signIn(p.t, office))
}

func TestEveryMemberTakesAHamletsForm(t *testing.T) {
	t.Parallel()
	dirs, ctx := []string{t.TempDir(), t.TempDir(), t.TempDir()}, t.Context()
	testkit.Must(daemon.FoundProvince(ctx, dirs[0], founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: adminPassword, Passphrase: passphrase, Listen: ownAddress(),
		Practice: true,
	}, restOptions()))
	first, stop := runMember(t, dirs[0])
	invited := testkit.Must(first.Admin().Invite(ctx, members.ChangeRequest{Passphrase: passphrase}))
	joining := members.NewMember{Code: invited.Code, Machine: "Máy hai", Listen: ownAddress()}
	noError(t, members.Join(ctx, dirs[1], joining, restOptions().Rand))
	openPublicPort(t, dirs[1])
	second, _ := runMember(t, dirs[1])
	whole(t, second)
	stop()
	openPublicPort(t, dirs[0])
	first, _ = runMember(t, dirs[0])
	whole(t, first)
	desk := testkit.Must(first.Province())
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	testkit.Must(desk.Invite("Lò Thị Mẫu", province.InviteOrder{Communes: []string{firstCommune}, Days: 3}))
	testkit.Must(daemon.Found(ctx, dirs[2], officeRequest(), restOptions()))
	office, _ := runMember(t, dirs[2])
	testkit.Must(office.JoinBy(ctx, provincejoin.Request{Code: first.Letter(firstCommune), Yes: true}))

	here := scanSlip(t, signIn(t, first), signIn(t, office))
	there := here
	there.site = phoneSite(signIn(t, second))
	here.withForm(1).send()
	there.withForm(2).send()
	here.withForm(3).send()
	there.withForm(3).send()
	for n := 1; n <= 3; n++ {
		here.withForm(n).isHeldBy(office)
		there.withForm(n).isHeldBy(office)
	}
	wantForms(t, office, 3)
}
