//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// virtualMachine is a node whose disk can be put back.
type virtualMachine struct {
	*daemon.Daemon
	t    *testing.T
	dir  string
	stop func()

	positionalIDs bool // from its next start on
}

func (m *virtualMachine) start() {
	m.Daemon = testkit.Must(daemon.New(m.dir, inviting().WithPositionalIDs(m.positionalIDs)))
	ctx, cancel := context.WithCancel(context.Background())
	d, ended := m.Daemon, make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	m.stop = sync.OnceFunc(func() {
		cancel()
		testkit.Check(m.t, <-ended)
	})
	m.t.Cleanup(m.stop)
}

// snapshot returns a function that stops the node and puts its disk back. The file by which a node recognises a copy of
// its directory stays, as it does in an image.
func (m *virtualMachine) snapshot() (putBack func()) {
	const marker = "store.made"
	m.stop()
	image := m.t.TempDir()
	testkit.Check(m.t, errors.Join(os.CopyFS(image, os.DirFS(m.dir)), os.Remove(filepath.Join(image, marker))))
	m.start()
	return func() {
		m.stop()
		for _, file := range testkit.Must(os.ReadDir(m.dir)) {
			if file.Name() != marker {
				testkit.Check(m.t, os.RemoveAll(filepath.Join(m.dir, file.Name())))
			}
		}
		testkit.Check(m.t, os.CopyFS(m.dir, os.DirFS(image)))
	}
}

func (m *virtualMachine) rollbackChecks() (text string) {
	for _, check := range m.Diagnostics().Status(m.t.Context()).Checks {
		if check.ID == "rollback" {
			text += check.Finding.EN + "\n"
		}
	}
	return text
}

func (m *virtualMachine) awaitStatus(words string) {
	m.t.Helper()
	eventually(m.t, "the status "+words, func() error {
		if text := m.rollbackChecks(); !strings.Contains(text, words) {
			return fmt.Errorf("it says %q", text)
		}
		return nil
	})
}

// certify saves a certified copy, and returns it with its number.
func (m *virtualMachine) certify() (crdt.RecordID, string) {
	id := testkit.Must(m.Engine().Save(m.t.Context(), engine.Save{
		Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: "copies", Values: map[string]any{
			"NgayChungThuc": testkit.Start.UnixMilli(), "NguoiYeuCau": "Lò Thị Mai", "GiayTo": "Học bạ", "SoBan": int64(1),
		}}},
	}))[0]
	return id, testkit.Must(m.Engine().Get(m.t.Context(), "copies", id)).Values["SoChungThuc"].(string)
}

func (m *virtualMachine) flush() {
	wantTick(m.t, m.Daemon, saveText(m.t, m.Daemon, "gửi"), engine.Province)
}

func joinedMachines(t *testing.T) (province, office *virtualMachine) {
	province = &virtualMachine{t: t, dir: filepath.Join(t.TempDir(), "province")}
	office = &virtualMachine{t: t, dir: filepath.Join(t.TempDir(), "office")}
	testkit.Must(daemon.FoundProvince(t.Context(), province.dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), office.dir, officeRequest(), foundingOptions()))
	province.start()
	office.start()
	joinProvince(t, province.Daemon, office.Daemon)
	office.flush()
	return province, office
}

func TestAnOfficeWhoseImageWasPutBackGoesOnByItself(t *testing.T) {
	t.Parallel()
	province, office := joinedMachines(t)
	putBack := office.snapshot()
	_, forgotten := office.certify()
	office.flush()
	testkit.Equal(t, "the status after an ordinary restart", office.rollbackChecks(), "")

	province.stop()
	putBack()
	office.start()
	page := signIn(t, office.Daemon)
	if _, number := office.certify(); number != forgotten {
		t.Fatalf("it gave %s and %s, so this test proves nothing", forgotten, number)
	}
	province.start()
	office.awaitStatus("It has synced since")
	eventually(t, "the end of the session", func() error {
		request := testkit.Must(http.NewRequest("GET", page.url+"node/rollback", nil))
		request.Header.Set("X-Vungxa-Session", page.secret)
		request.AddCookie(page.cookie)
		response := testkit.Must(http.DefaultClient.Do(request))
		if response.Body.Close(); response.StatusCode != http.StatusUnauthorized {
			return errors.New(response.Status)
		}
		return nil
	})
	eventually(t, "a fresh digit", func() error {
		if next := testkit.Must(office.Engine().NextNumber("copies")); next == "" || strings.Contains(next, "-1/") {
			return fmt.Errorf("the next number is %q", next)
		}
		return nil
	})
	testkit.Equal(t, "records with one number", testkit.Must(office.Engine().Waiting(10)).Numbers, 2)
	testkit.Equal(t, "the province's status", province.rollbackChecks(), "")

	signIn(t, office.Daemon).ask("POST", "node/rollback/close", map[string]any{})
	testkit.Equal(t, "the status after it was closed", office.rollbackChecks(), "")
}

func TestUploadFromAPageLeftOpenDoesNotLandOnTheRecordThatHasItsIDNow(t *testing.T) {
	t.Parallel()
	province, office := joinedMachines(t)
	office.positionalIDs = true
	putBack := office.snapshot()
	first := saveText(t, office.Daemon, "của người thứ nhất")
	office.flush()
	province.stop()
	putBack()
	office.start()
	second := saveText(t, office.Daemon, "của người thứ hai")
	testkit.Equal(t, "the id that is given twice", second, first)
	path := "collections/petitions/records/" + second.String()
	stale := pluck(signIn(t, office.Daemon).ask("GET", path, nil), "version")

	province.start()
	office.awaitStatus("It has synced since")
	// No record has the id after the second has given way, and before the first has come back.
	eventually(t, "the first record", func() error {
		view, err := office.Engine().Get(t.Context(), "petitions", first)
		if err == nil && view.Values["NoiDung"] != "của người thứ nhất" {
			err = errors.New("the second still has its id")
		}
		return err
	})
	page := signIn(t, office.Daemon)
	page.sees(path, "values.NoiDung", "của người thứ nhất")
	page.isRefused(http.StatusConflict, path+"/files?name=don.txt&version="+stale, "đơn")
	page.sees(path, "files", "[]")
	fresh := pluck(page.ask("GET", path, nil), "version")
	page.gets(http.StatusCreated, "POST", path+"/files?name=don.txt&version="+fresh, "đơn")
}

func TestAProvinceWhoseImageWasPutBackLearnsItFromAnOffice(t *testing.T) {
	t.Parallel()
	province, office := joinedMachines(t)
	putBack := province.snapshot()
	office.flush()
	testkit.Check(t, province.Decide("c/01290"))
	wantTick(t, office.Daemon, saveText(t, office.Daemon, "sau ảnh đĩa"), engine.Province)
	eventually(t, "the checkpoint at the office", func() error {
		if office.Engine().Authority("c/01290").Newest != province.Engine().Authority("c/01290").Newest {
			return errors.New("it has an older one")
		}
		return nil
	})
	testkit.Equal(t, "the status after an ordinary restart", province.rollbackChecks(), "")
	putBack()
	province.start()
	province.awaitStatus("old disk image")
	province.awaitStatus("1 of 1 communes")
}

func TestACopiedProvinceCallsNoCoverageCompleteUntilItsOfficeCalls(t *testing.T) {
	t.Parallel()
	province, office := joinedMachines(t)
	office.stop()
	province.stop()
	copied := filepath.Join(t.TempDir(), "copy")
	testkit.Check(t, os.CopyFS(copied, os.DirFS(province.dir)))
	province.dir = copied

	stopped := testkit.Must(daemon.OpenToDiagnose(copied, inviting()))
	if text := (&virtualMachine{Daemon: stopped, t: t}).rollbackChecks(); !strings.Contains(text, "are a copy") {
		t.Errorf("the stopped node's status is %q", text)
	}
	closed(t, stopped)
	province.start()
	province.awaitStatus("0 of 1 communes")
	page := signIn(t, province.Daemon)
	testkit.Equal(t, "incomplete", page.ask("GET", "node/rollback", nil)["incomplete"], true)

	office.start()
	province.awaitStatus("1 of 1 communes")
	testkit.Equal(t, "incomplete", page.ask("GET", "node/rollback", nil)["incomplete"], false)
}
