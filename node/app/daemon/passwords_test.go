//go:build integration

package daemon_test

import (
	"crypto/rand"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// protectedMachine is switched on as an officer does it, at the page of the locked node.
type protectedMachine struct {
	*daemon.Daemon
	t    *testing.T
	dir  string
	stop func()
}

func drawSheet() keyring.Secret {
	return testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
}

func startWith(t *testing.T, dir string, secret keyring.Secret) *protectedMachine {
	opts := inviting()
	opts.Secrets = []keyring.Secret{secret}
	d := testkit.Must(daemon.New(dir, opts))
	return &protectedMachine{Daemon: d, t: t, dir: dir, stop: serve(t, d)}
}

// restart unlocks the machine with a name and a password, and signs that officer in.
func (m *protectedMachine) restart(name, password string) *tab {
	m.t.Helper()
	m.stop()
	locked := testkit.Must(daemon.NewLocked(m.dir, inviting()))
	opened := make(chan error, 1)
	go func() {
		var err error
		m.Daemon, err = locked.Run(m.t.Context())
		opened <- err
	}()
	newTab(m.t, locked.URL()).want(200, "POST", "unlock", object{"officer": name, "password": password})
	noError(m.t, <-opened)
	m.stop = serve(m.t, m.Daemon)
	return m.signIn(name, password)
}

func (m *protectedMachine) signIn(name, password string) *tab {
	m.t.Helper()
	b := newTab(m.t, m.URL())
	b.signIn(object{"officer": name, "password": password})
	return b
}

func (m *protectedMachine) refuses(name, password string) {
	m.t.Helper()
	newTab(m.t, m.URL()).want(401, "POST", "session", object{"officer": name, "password": password})
}

// awaitUnlocks waits until a password unlocks the machine, or no longer does.
func (m *protectedMachine) awaitUnlocks(handle, password string, want bool) {
	m.t.Helper()
	patiently(m.t, "the key file of "+m.ClaimsOf().Name, func() error {
		if _, err := keyring.ReadOnly(m.dir, keyring.TypedPassword(password).Of(handle)); (err == nil) != want {
			return fmt.Errorf("the password of %s gives %v", handle, err)
		}
		return nil
	})
}

// addPC adds a PC as the office did before it shared its access: with a sheet of its own.
func (m *protectedMachine) addPC(administrator *browser, name string) *protectedMachine {
	code, address := administrator.invited()
	n, sheet := newcomer(m.t), drawSheet()
	n.UseSheet(sheet)
	_, err := n.Join(m.t.Context(), officejoin.Request{Code: code, Address: address, Machine: name}, administrator.agreeing)
	noError(m.t, err)
	pc := startWith(m.t, n.Dir, sheet)
	patiently(m.t, "the officers", func() error { _, err := pc.SignIn(""); return err })
	return pc
}

func TestOfficeOfThreeMachinesMovesToSharedPasswords(t *testing.T) {
	t.Parallel()
	const (
		hoa, lan                 = "Nông Thị Hoa", "Vừ Thị Lan"
		hoaAtMain, hoaShared     = "cây gạo đầu bản nở đỏ", "nương ngô sau núi Pú Đồn"
		first, atOne, atTheOther = "mùa gặt ở bản Lĩnh", "suối Nậm Pồn cạn nước", "đèo Cò Chạy nhiều sương"
	)
	dir, request := filepath.Join(t.TempDir(), "main"), officeRequest()
	request.Sheet, request.Password = drawSheet(), hoaAtMain
	testkit.Must(daemon.Found(t.Context(), dir, request, foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Sync = nobodyThere(t) // The PCs find it there after a restart.
	noError(t, config.Write(dir))
	main := startWith(t, dir, request.Sheet)
	inviter := &browser{t: t, url: main.URL() + "api/v0/"}
	inviter.secret = inviter.ask("POST", "session", object{"officer": hoa, "password": hoaAtMain})["secret"].(string)
	one, other := main.addPC(inviter, "Máy hai"), main.addPC(inviter, "Máy ba")

	administrator, both := main.signIn(hoa, hoaAtMain), object{"officers": []string{"nong-thi-hoa", "vu-thi-lan"}}
	administrator.addOfficer(lan, "mot-cua")
	administrator.want(409, "POST", "office/slips", both)
	sheet := testkit.Must(keyring.NewSheet(rand.Reader))
	administrator.want(200, "PUT", "protection/sheet",
		object{"password": hoaAtMain, "sheet": object{"code": sheet, "typed": sheet}, "shared": true})
	slips := administrator.want(200, "POST", "office/slips", both)["slips"].([]any)
	ofHoa, ofLan := slips[0].(object)["code"].(string), slips[1].(object)["code"].(string)
	administrator.want(403, "POST", "collections/credentials/search", object{})

	// A slip unlocks a PC where she has never been, and her password the next one.
	one.awaitUnlocks("vu-thi-lan", ofLan, true)
	one.restart("vu thi lan", strings.ToLower(ofLan)).want(204, "PUT", "session/password", object{"password": first})
	other.awaitUnlocks("vu-thi-lan", first, true)
	other.restart(lan, first).want(200, "GET", "node", nil)
	other.refuses(lan, ofLan)
	atMain := main.signIn(lan, first)
	main.awaitUnlocks("vu-thi-lan", first, false)

	// The owner of a PC makes herself an administrator, and tries that on the main machine.
	owner := one.signIn(hoa, ofHoa)
	owner.want(204, "PUT", "session/password", object{"password": hoaShared})
	owner.want(409, "POST", "office/slips", both)
	owner.want(409, "POST", "office/officers/vu-thi-lan/code", object{"device": main.ClaimsOf().Device.String()})
	owner.want(200, "PUT", "office/officers/vu-thi-lan", object{"name": lan, "roles": []string{"quan-tri"}})
	patiently(t, "her session at the main machine ends", func() error {
		if status, text := atMain.send("GET", "office/sign-in", nil); status == 200 {
			t.Fatal("a shared password has an administrator's rights on the main machine")
		} else if status != 401 {
			return fmt.Errorf("%d: %s", status, text)
		}
		return nil
	})
	main.refuses(lan, first)
	main.refuses(hoa, hoaShared)
	other.awaitUnlocks("nong-thi-hoa", hoaShared, true)

	// She changes her password on two PCs that are apart.
	main.stop()
	other.stop()
	one.signIn(lan, first).want(204, "PUT", "session/password", object{"password": atOne, "current": first})
	one.awaitUnlocks("vu-thi-lan", atOne, true)
	one.stop()
	other.restart(lan, first).want(204, "PUT", "session/password", object{"password": atTheOther, "current": first})
	administrator = main.restart(hoa, hoaAtMain)
	her := one.restart(lan, atOne)
	one.awaitUnlocks("vu-thi-lan", atTheOther, true)
	other.awaitUnlocks("vu-thi-lan", atOne, true)
	her.wantText("office/passwords", `"passwords":2`, `"behind":[]`)

	// A command takes a shared password while the PC isn't running.
	one.stop()
	opts := restOptions()
	opts.Secrets = []keyring.Secret{keyring.TypedPassword(hoaShared)}
	resting := testkit.Must(daemon.OpenOffice(one.dir, opts))
	admission, err := resting.AdmitAtRest(t.Context(),
		cmdguard.Request{Job: "audit", Credentials: cmdguard.Credentials{Password: hoaShared}})
	noError(t, err)
	testkit.Equal(t, "who runs the command", admission.Operator.Name, hoa)
	closed(t, resting)
	her = one.restart(lan, atTheOther)

	administrator.want(200, "PUT", "office/officers/vu-thi-lan",
		object{"name": lan, "roles": []string{"mot-cua"}, "left": "2020-01-01"})
	one.awaitUnlocks("vu-thi-lan", atTheOther, false)
	her.want(401, "GET", "node", nil)

	marked := other.ClaimsOf().Device.String()
	administrator.want(200, "PUT", "restricted/machines/"+marked, object{"marked": true, "password": hoaAtMain})
	other.awaitUnlocks("nong-thi-hoa", hoaShared, false)
	other.refuses(hoa, hoaShared)
	code := administrator.want(200, "POST", "office/officers/nong-thi-hoa/code", object{"device": marked})["code"]
	enter(t, other.URL(), code, first)
	other.restart(hoa, first)
	if slots := testkit.Must(keyring.Read(other.dir)).Slots; slices.ContainsFunc(slots, isShared) {
		t.Errorf("the marked machine has the slots %v", slots)
	}
}

func isShared(slot keyring.Slot) bool { return slot.Is(keyring.Shared) }
