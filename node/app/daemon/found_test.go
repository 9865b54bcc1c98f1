//go:build integration

package daemon_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

func officeRequest() founding.OfficeRequest {
	return founding.OfficeRequest{
		Commune: "01290", Officer: "Nông Thị Hoa", Password: "một mật khẩu", HTTP: "127.0.0.1:0", Practice: true,
	}
}

func foundingOptions() daemon.Options {
	return daemon.Options{Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
}

// call asks a page for something, as a browser does.
func call(t *testing.T, method, url, secret string, body any) (status int, answer map[string]any) {
	t.Helper()
	b, err := json.Marshal(body)
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Vungxa-Setup", secret)
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	b, err = io.ReadAll(resp.Body)
	if err = errors.Join(err, resp.Body.Close(), json.Unmarshal(b, &answer)); err != nil {
		t.Fatalf("%s %s: %v: %s", method, url, err, b)
	}
	return resp.StatusCode, answer
}

// Where nothing is, the page founds the office, and the node goes on at the same address:
// its first officer signs in with the password.
func TestAPracticeOfficeIsFoundedOnThePage(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	dir := filepath.Join(t.TempDir(), "office")
	opts := foundingOptions()
	opts.Practice = true
	setup, err := daemon.NewSetup(dir, opts)
	if err != nil {
		t.Fatal(err)
	}
	page, secret, _ := strings.Cut(setup.URL(), "#setup=")
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		d, err := setup.Run(ctx)
		if err == nil {
			err = errors.Join(d.Run(ctx), d.Close())
		}
		ended <- err
	}()
	if _, err := os.Stat(dir); err == nil {
		t.Error("something was written before anybody founded an office")
	}
	officer := map[string]any{"name": "Nông Thị Hoa", "password": "ngắn"}
	order := map[string]any{"commune": "01290", "machine": "Máy một cửa", "officer": officer}
	if status, _ := call(t, "POST", page+"api/v0/setup", secret, order); status != 422 || datadir.MayFound(dir) != nil {
		t.Errorf("a short password: status %d, and the directory isn't as before", status)
	}
	officer["password"] = "một mật khẩu"
	status, founded := call(t, "POST", page+"api/v0/setup", secret, order)
	if status != 200 || founded["officer"] != "nong-thi-hoa" {
		t.Fatalf("founded with status %d: %v", status, founded)
	}
	eventually(t, "the office's node", func() error { // the page of the founding may answer once more
		if _, now := call(t, "GET", page+"api/v0/setup", "", nil); now["needed"] != false || now["practice"] != true {
			return fmt.Errorf("after the founding: %v", now)
		}
		return nil
	})
	status, in := call(t, "POST", page+"api/v0/session", "", map[string]any{"officer": "nong-thi-hoa", "password": "một mật khẩu"})
	if status != 200 || in["password_set"] != true {
		t.Errorf("signing in: status %d, %v", status, in)
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

// What a founding left that was cut short is no node, and the next one takes it away; what is
// somebody's it leaves alone.
func TestFoundingIsWholeOrNothing(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); node.CodeOf(err) != node.Conflict || datadir.MayFound(dir) == nil {
		t.Errorf("founded where an office is: %v", err)
	}
	if err := errors.Join(os.Remove(filepath.Join(dir, "node.json")), os.WriteFile(filepath.Join(dir, "founding.begun"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if _, err := datadir.ReadConfig(dir); node.CodeOf(err) != node.NotFound || datadir.MayFound(dir) != nil {
		t.Errorf("half an office is taken for one: %v", err)
	}
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Errorf("founded where a founding was cut short: %v", err)
	}
	other := t.TempDir()
	if err := os.WriteFile(filepath.Join(other, "thư.txt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := daemon.Found(t.Context(), other, officeRequest(), foundingOptions()); node.CodeOf(err) != node.Conflict || datadir.MayFound(other) == nil {
		t.Errorf("founded over somebody's file: %v", err)
	}
}

// The office's key goes where the device's own go. Without it the node goes on, says so, and
// has it back from a backup.
func TestTheOfficesKeyIsKept(t *testing.T) {
	t.Parallel()
	dir, to, recoveryID := filepath.Join(t.TempDir(), "office"), filepath.Join(t.TempDir(), "backups"), recoveryKey(t)
	founded, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
	if err != nil {
		t.Fatal(err)
	}
	has := func(where, dir string) *daemon.Daemon {
		t.Helper()
		d := office(t, dir)
		if !founded.Office.Key.Equal(d.DeviceKeys().Office) {
			t.Errorf("%s the office's key is another", where)
		}
		return d
	}
	d := has("founded,", dir)
	backUp(t, d, to, recoveryID.Recipient().String())
	closed(t, d)
	elsewhere := filepath.Join(t.TempDir(), "new")
	if _, err := restore(elsewhere, to, recoveryID); err != nil {
		t.Fatal(err)
	}
	closed(t, has("restored,", elsewhere))
	if _, err := daemon.Rotate(t.Context(), dir, restOptions(), false, func() {}); err != nil {
		t.Fatal(err)
	}
	closed(t, has("under another data key,", dir))

	if err := os.WriteFile(filepath.Join(dir, "office-key.sealed"), []byte("a bad sector"), 0o600); err != nil {
		t.Fatal(err)
	}
	d = office(t, dir)
	wantFindings(t, d, "certificates damaged office-key.sealed")
	if r, err := d.Backup(t.Context(), recovery.BackupOrder{To: filepath.Join(t.TempDir(), "lacking")}); err != nil || len(r.LeftOut) != 1 {
		t.Errorf("a backup without the key leaves out %v, %v", r.LeftOut, err)
	}
	closed(t, d)
	if _, err := daemon.Rotate(t.Context(), dir, restOptions(), false, func() {}); err == nil {
		t.Error("the data key was changed under a key that can't be read")
	}
	if r, err := daemon.Repair(t.Context(), dir, recovery.RepairOrder{From: to, Who: []age.Identity{recoveryID}}, restOptions()); err != nil || len(r.Certificates) != 1 {
		t.Fatalf("repaired %v, %v", r.Certificates, err)
	}
	d = has("repaired,", dir)
	wantFindings(t, d)
}

func TestTheAddressOfThePageIsChecked(t *testing.T) {
	t.Parallel()
	opts := foundingOptions()
	opts.Listen = "8700"
	if _, err := daemon.NewSetup(t.TempDir(), opts); node.CodeOf(err) != node.Invalid || !strings.Contains(err.Error(), "--listen") {
		t.Errorf("a port without an address: %v; want a sentence that names --listen", err)
	}
}
