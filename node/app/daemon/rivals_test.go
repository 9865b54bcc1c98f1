//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// newAdmittingProvince has an admission key, and has invited some communes.
func newAdmittingProvince(t *testing.T, communes ...string) *snapshotProvince {
	p := newSnapshotProvince(t)
	p.admin.ask("PUT", "province/admission", object{"on": true, "passphrase": passphrase})
	p.admin.ask("POST", "province/invitations", object{"communes": communes, "days": 3})
	return p
}

// applicant founds an office of a commune, and has it ask to join with a letter.
func (p *snapshotProvince) applicant(
	commune, machine string, order provincejoin.Request,
) (*daemon.Daemon, provincejoin.JoiningState) {
	dir, request := filepath.Join(p.t.TempDir(), "office"), officeRequest()
	request.Commune, request.Machine, order.Yes = commune, machine, true
	testkit.Must(daemon.Found(p.t.Context(), dir, request, foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Sync = nobodyThere(p.t) // Otherwise the node reopens when it gets a PC.
	testkit.Check(p.t, config.Write(dir))
	office := running(p.t, dir)
	return office, testkit.Must(office.JoinBy(p.t.Context(), order))
}

func (p *snapshotProvince) seesCommune(code, fields, want string) {
	p.t.Helper()
	prefix := "communes." + indexOfCommune(p, code) + "."
	p.admin.sees("province", prefix+strings.ReplaceAll(fields, " ", " "+prefix), want)
}

func TestServerThatWasPutBackAdmitsNobodyUntilItsNoticeIsClosed(t *testing.T) {
	t.Parallel()
	p, drive := newAdmittingProvince(t, firstCommune, secondCommune, thirdCommune), t.TempDir()
	used, byNetwork, byDrive := p.Letter(firstCommune), p.Letter(secondCommune), p.Letter(thirdCommune)
	putBack := p.snapshot()
	first, _ := p.applicant(firstCommune, "Máy thật", provincejoin.Request{Code: used})
	dossier := saveText(t, first, "hồ sơ thật")
	wantTick(t, first, dossier, engine.Province)
	p.setOnline(false, first)
	putBack()

	rival, state := p.applicant(firstCommune, "Máy lạ", provincejoin.Request{Code: used})
	if state.Province != "" || state.SinceMS == nil {
		t.Fatalf("the used letter has led to %+v; want it to wait", state)
	}
	second, _ := p.applicant(secondCommune, "Máy hai", provincejoin.Request{Code: byNetwork})
	third, _ := p.applicant(thirdCommune, "Máy ba", provincejoin.Request{Code: byDrive, Stick: drive})
	desk := testkit.Must(p.Province())
	held := testkit.Must(desk.Certify(province.CertifyOrder{Stick: drive}))
	if held.Certified+held.Answers != 0 || len(held.Problems) != 3 {
		t.Fatalf("reading the drive gave %+v; want three offices that wait, each with the reason", held)
	}

	p.setOnline(true, first)
	p.admin.sees(handedBack, "offices.0.machine offices.0.rivals.0.name offices.0.rivals.0.waiting",
		"Máy thật | Máy lạ | true")
	verdict := handedBack + "/offices/" + pluck(p.admin.ask("GET", handedBack, nil), "offices.0.id")
	p.admin.ask("PUT", verdict, object{"accept": true, "revoke_rivals": true})
	p.seesCommune(secondCommune, "state", "waits")
	p.admin.ask("POST", "node/rollback/close", object{})

	testkit.Must(second.JoinBy(t.Context(), provincejoin.Request{Refresh: true}))
	wantTick(t, second, saveText(t, second, "sau khi kiểm tra"), engine.Province)
	testkit.Equal(t, "the answers on the drive", testkit.Must(desk.Certify(province.CertifyOrder{Stick: drive})).Answers, 1)
	state = testkit.Must(third.JoinBy(t.Context(), provincejoin.Request{Stick: drive, Yes: true}))
	if state.Province == "" {
		t.Errorf("the drive has brought %+v; want the office admitted", state)
	}
	p.setOnline(false, first)
	p.setOnline(true, first)
	eventually(t, "the real office's dossier", func() error { return says(p.Daemon, dossier) })
	_, err := rival.JoinBy(t.Context(), provincejoin.Request{Code: used, Yes: true})
	if err == nil || !strings.Contains(err.Error(), "has replaced this invitation") || says(rival, dossier) == nil {
		t.Errorf("the rival is told %v; want its letter refused, and no dossier", err)
	}
}

func TestPassphraseDoesNotAdmitTheRivalOfAForgottenOffice(t *testing.T) {
	t.Parallel()
	p := newAdmittingProvince(t, firstCommune, secondCommune, thirdCommune)
	letters := map[string]provincejoin.Request{}
	for _, commune := range []string{firstCommune, secondCommune, thirdCommune} {
		letters[commune] = provincejoin.Request{Code: p.Letter(commune), Yes: true}
	}
	putBack := p.snapshot()
	first, _ := p.applicant(firstCommune, "Máy cũ", letters[firstCommune])
	stolen, _ := p.applicant(thirdCommune, "Máy mất", letters[thirdCommune])
	p.setOnline(false, first, stolen)
	putBack()
	p.applicant(firstCommune, "Máy mới", letters[firstCommune])
	p.applicant(secondCommune, "Máy hai", letters[secondCommune])
	p.setOnline(true, first, stolen)
	p.admin.sees(handedBack, "offices.0.machine offices.1.machine", "Máy cũ | Máy mất")

	desk := testkit.Must(p.Province())
	done := testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	if len(done.Admitted) != 1 || done.Admitted[0].Code != secondCommune || len(done.Problems) != 1 {
		t.Fatalf("the passphrase gave %+v; want only the commune without a forgotten office admitted", done)
	}
	for range 2 {
		id := pluck(p.admin.ask("GET", handedBack, nil), "offices.0.id")
		p.admin.ask("PUT", handedBack+"/offices/"+id, object{"accept": false})
	}
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	p.seesCommune(firstCommune, "state machine", "joined | Máy mới")
	if _, err := stolen.JoinBy(t.Context(), letters[thirdCommune]); err == nil {
		t.Error("the refused machine's letter still works")
	}
}

// addPC adds a machine to an office, and waits until the province has a save of it.
func addPC(t *testing.T, office *daemon.Daemon, name string) *daemon.Daemon {
	page, n := signIn(t, office), newcomer(t)
	code, address := page.invited()
	testkit.Must(n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: name}, page.agreeing))
	pc := running(t, n.Dir)
	wantTick(t, pc, saveText(t, pc, "từ máy thường"), engine.Province)
	return pc
}

// The server's whole disk is put back, so nothing tells it until the office that it has forgotten calls.
func TestRivalAdmittedAfterAnUnnoticedSnapshotGetsNoRecordsOfTheRealOffice(t *testing.T) {
	t.Parallel()
	p := newAdmittingProvince(t, firstCommune)
	letter := provincejoin.Request{Code: p.Letter(firstCommune)}
	vm := &virtualMachine{t: t, dir: p.dir, stop: p.stop}
	putBack := vm.snapshot()
	vm.stop()
	p.start()
	office, _ := p.applicant(firstCommune, "Máy thật", letter)
	before := saveText(t, office, "hồ sơ thật")
	wantTick(t, office, before, engine.Province)
	testkit.Check(t, p.Decide("c/01290"))
	p.setOnline(false, office)
	p.stop()
	putBack()
	p.start()

	rival, _ := p.applicant(firstCommune, "Máy lạ", letter)
	own := saveText(t, rival, "hồ sơ của máy lạ")
	wantTick(t, rival, own, engine.Province)
	pc := addPC(t, rival, "Máy lạ thứ hai")
	testkit.Check(t, p.Decide("c/01290"))

	p.setOnline(true, office)
	eventually(t, "the notice", func() error {
		if testkit.Must(testkit.Must(p.Province()).Communes()).Held == nil {
			return errors.New("the server still admits")
		}
		return nil
	})
	p.admin = signIn(t, p.Daemon) // The notice ends all sessions.
	p.admin.sees(handedBack,
		"offices.0.needs_passphrase offices.0.rivals.0.name offices.0.rivals.0.main offices.0.rivals.1.name",
		"true | Máy lạ | true | Máy lạ thứ hai")
	p.admin.sees(handedBack, "offices.0.device", office.ClaimsOf().Device.String())
	verdict := handedBack + "/offices/" + pluck(p.admin.ask("GET", handedBack, nil), "offices.0.id")
	p.admin.gets(http.StatusConflict, "PUT", verdict, object{"accept": true, "passphrase": passphrase})
	p.admin.gets(http.StatusUnprocessableEntity, "PUT", verdict, object{"accept": true, "revoke_rivals": true})
	p.admin.gets(http.StatusForbidden, "PUT", verdict,
		object{"accept": true, "revoke_rivals": true, "passphrase": "sai rồi"})
	p.admin.isRefused(http.StatusConflict, "node/rollback/close", object{})
	wantTick(t, rival, saveText(t, rival, "chưa bị cắt"), engine.Province)
	if says(p.Daemon, before) == nil {
		t.Fatal("the server has the forgotten office's dossier before the choice")
	}

	p.admin.ask("PUT", verdict, object{
		"accept": true, "revoke_rivals": true, "passphrase": passphrase,
		"keep": []string{rival.ClaimsOf().Device.String()}, // A main machine can't be kept.
	})
	p.setOnline(false, office)
	p.setOnline(true, office)
	after := saveText(t, office, "sau khi được nhận lại")
	wantTick(t, office, after, engine.Province)
	eventually(t, "the earlier dossier", func() error { return says(p.Daemon, before) })
	eventually(t, "what the rival had sent", func() error { return says(office, own) })
	testkit.Check(t, p.Decide("c/01290"))
	for _, machine := range []*daemon.Daemon{rival, pc} {
		log := crdt.LogID{Device: machine.ClaimsOf().Device, Scope: "c/01290"}
		for _, at := range []*daemon.Daemon{p.Daemon, office} {
			eventually(t, "the revocation", func() error {
				if _, revoked := at.Engine().Authority(log.Scope).Cut(log); !revoked {
					return fmt.Errorf("%s doesn't know that %s is revoked", at.ClaimsOf().Name, machine.ClaimsOf().Name)
				}
				return nil
			})
		}
		if says(machine, before) == nil || says(machine, after) == nil {
			t.Errorf("%s has a dossier of the real office", machine.ClaimsOf().Name)
		}
	}
}

func TestTakingBackAReplacementCanKeepTheOfficesPCs(t *testing.T) {
	t.Parallel()
	p := newSnapshotProvince(t)
	admit := func(machine string) *daemon.Daemon {
		p.admin.ask("POST", "province/certify", object{"passphrase": passphrase})
		p.admin.ask("POST", "province/invitations", object{"communes": []string{firstCommune}, "days": 3})
		office, _ := p.applicant(firstCommune, machine, provincejoin.Request{Code: p.Letter(firstCommune)})
		return office
	}
	lost := admit("Máy cũ")
	pc := addPC(t, lost, "Máy thường")
	putBack := p.snapshot()
	replacement := admit("Máy mới")
	p.setOnline(false, replacement)
	putBack()
	p.setOnline(true, replacement)
	p.admin.sees(handedBack, "offices.0.rivals.0.main offices.0.rivals.1.name", "true | Máy thường")
	id := pluck(p.admin.ask("GET", handedBack, nil), "offices.0.id")
	p.admin.ask("PUT", handedBack+"/offices/"+id,
		object{"accept": true, "revoke_rivals": true, "keep": []string{pc.ClaimsOf().Device.String()}})
	for machine, want := range map[*daemon.Daemon]bool{lost: true, pc: false, replacement: false} {
		log := crdt.LogID{Device: machine.ClaimsOf().Device, Scope: "c/01290"}
		_, revoked := p.Engine().Authority(log.Scope).Cut(log)
		testkit.Equal(t, "whether "+machine.ClaimsOf().Name+" is revoked", revoked, want)
	}
}
