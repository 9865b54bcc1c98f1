//go:build integration

package daemon_test

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// wizardAt serves the wizard of an empty directory. opened delivers the node that it makes, which doesn't run.
func wizardAt(t *testing.T, dir string) (api, secret string, opened <-chan *daemon.Daemon) {
	setup := testkit.Must(daemon.NewSetup(dir, foundingOptions()))
	page, secret, _ := strings.Cut(setup.URL(), "#setup=")
	ctx, stop := context.WithCancel(context.Background())
	nodes, ended := make(chan *daemon.Daemon, 1), make(chan error, 1)
	go func() {
		d, err := setup.Run(ctx)
		nodes <- d
		if <-ctx.Done(); d != nil {
			err = errors.Join(err, d.Close())
		}
		ended <- err
	}()
	t.Cleanup(func() { stop(); testkit.Check(t, <-ended) })
	return page + "api/v0", secret, nodes
}

func TestTheWizardsDraftIsShownOnlyWithItsLink(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	api, secret, _ := wizardAt(t, filepath.Join(t.TempDir(), "office"))
	draft := map[string]any{"values": map[string]any{"sheet": "000014-006697"}}
	if status, _ := call(t, "PUT", api+"/setup/draft", secret, draft); status != http.StatusOK {
		t.Fatalf("keeping the draft: status %d", status)
	}
	if status, answer := call(t, "GET", api+"/setup/draft", "guess", nil); status != http.StatusUnauthorized {
		t.Errorf("without the link: status %d, %v", status, answer)
	}
	_, answer := call(t, "GET", api+"/setup/draft", secret, nil)
	if values, _ := answer["values"].(map[string]any); values["sheet"] != "000014-006697" {
		t.Errorf("after a reload: %v", answer)
	}
}

func TestTheWizardChecksAPlaceForBackupsBeforeFounding(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	api, secret, _ := wizardAt(t, filepath.Join(t.TempDir(), "office"))
	drive := testkit.OtherDisk(t)
	for path, want := range map[string]int{drive: 200, filepath.Join(drive, "ubs"): 404, "usb": 422, t.TempDir(): 422} {
		request := testkit.Must(http.NewRequest("GET", api+"/setup/backup-places?check="+url.QueryEscape(path), nil))
		request.Header.Set("X-Vungxa-Setup", secret)
		response := testkit.Must(http.DefaultClient.Do(request))
		testkit.Check(t, response.Body.Close())
		testkit.Equal(t, "the status for "+path, response.StatusCode, want)
	}
	testkit.Equal(t, "files on the drive", len(testkit.Must(filepath.Glob(filepath.Join(drive, "*")))), 0)
}

func TestTheLetterAndTheBackupsArePartOfFounding(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	dir := filepath.Join(t.TempDir(), "office")
	api, secret, opened := wizardAt(t, dir)
	sheet := testkit.Must(keyring.NewSheet(rand.Reader))
	found := func(letter, backups string) (int, map[string]any) {
		return call(t, "POST", api+"/setup", secret, map[string]any{
			"commune": "01290", "officer": map[string]any{"name": "Nông Thị Hoa", "password": "mùa lúa chín vàng"},
			"sheet": map[string]any{"code": sheet, "typed": sheet}, "letter": letter, "backups": backups,
		})
	}
	const letter = "127.0.0.1:1/D6JD-ZNFC-R6XK-A824-RGGG"
	for _, wrong := range [][2]string{{"127.0.0.1/D6JD", ""}, {letter, t.TempDir()}} {
		if status, answer := found(wrong[0], wrong[1]); status != 422 || datadir.MayFound(dir) != nil {
			t.Fatalf("with %q: status %d, %v; or the directory isn't empty again", wrong, status, answer)
		}
	}
	drive := testkit.OtherDisk(t)
	if status, answer := found(letter, drive); status != http.StatusOK {
		t.Fatalf("status %d: %v", status, answer)
	}
	d := <-opened
	if state := testkit.Must(d.Joining()); state.SinceMS == nil {
		t.Errorf("the office doesn't ask to join: %+v", state)
	}
	if markers := testkit.Must(filepath.Glob(filepath.Join(drive, "vungxa-daily", "*.txt"))); len(markers) != 1 {
		t.Errorf("the drive isn't a place for backups: %v", markers)
	}
}

func TestTheWizardsProvinceHasTheSecretsOfItsDocument(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	api, secret, opened := wizardAt(t, filepath.Join(t.TempDir(), "server"))
	_, document := call(t, "POST", api+"/setup/safe-document", secret, map[string]any{"province": "04"})
	status, answer := call(t, "POST", api+"/setup/province", secret, map[string]any{
		"province": "04", "officer": map[string]any{"name": "Lò Thị Mẫu", "password": "mùa lúa chín vàng"},
		"sheet": map[string]any{"code": document["code"], "typed": document["code"]},
	})
	if status != http.StatusOK {
		t.Fatalf("status %d: %v", status, answer)
	}
	d := <-opened
	desk := testkit.Must(d.Province())
	_, rest, _ := strings.Cut(document["html"].(string), `id="passphrase">`)
	passphrase, _, _ := strings.Cut(rest, "<")
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	if passphrase == "" || !d.Protected() || !testkit.Must(desk.Communes()).Admits {
		t.Error("the server isn't protected, or has no admission key")
	}
}

func TestTheWizardRefusesAGuessablePasswordAndMakesTheFirstBackup(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	places := map[string][2]string{"/setup": {"commune", "01290"}, "/setup/province": {"province", "04"}}
	for path, place := range places {
		t.Run(place[0], func(t *testing.T) {
			dir, drive := filepath.Join(t.TempDir(), "node"), testkit.OtherDisk(t)
			api, secret, opened := wizardAt(t, dir)
			_, document := call(t, "POST", api+"/setup/safe-document", secret, map[string]any{"province": "04"})
			found := func(password string) (int, map[string]any) {
				return call(t, "POST", api+path, secret, map[string]any{
					place[0]: place[1], "officer": map[string]any{"name": "Lò Thị Mẫu", "password": password},
					"sheet": map[string]any{"code": document["code"], "typed": document["code"]}, "backups": drive,
				})
			}
			for _, password := range []string{"1234567890", "caobang@2027", "lo-thi-mau"} {
				status, answer := found(password)
				detail, _ := answer["detail"].(string)
				if !strings.Contains(detail, "dễ đoán") || datadir.MayFound(dir) != nil {
					t.Fatalf("with %q: status %d, %v; or the directory isn't empty again", password, status, answer)
				}
			}
			if status, answer := found("mùa lúa chín vàng"); status != http.StatusOK {
				t.Fatalf("status %d: %v", status, answer)
			}
			d := <-opened
			for _, l := range d.Loops() {
				if l.Name == "backups.daily" && l.Delay == 0 {
					testkit.Check(t, l.Run(t.Context()))
				}
			}
			if d.Diagnostics().Status(t.Context()).BackupMS == 0 {
				t.Error("the node makes no backup as it starts")
			}
		})
	}
}
